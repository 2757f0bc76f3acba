// The package imports its clock and timers, because test runners replace the global ones with fakes.
import { performance } from "node:perf_hooks";
import { clearTimeout, setTimeout } from "node:timers";

export const DAY_MS = 86_400_000;

/** The monotonic clock, in milliseconds. All threads of a process share it. */
export const now = (): number => performance.now();

/** Starts a timer for a time of that clock. It may fire a little early, and fires after a day at the latest. */
export function timerAt(time: number, action: () => void): NodeJS.Timeout {
  return setTimeout(action, Math.ceil(Math.min(Math.max(time - now(), 1), DAY_MS)));
}

/** Waits until the work has succeeded or failed, or the time has passed. */
export function waitAtMost(work: Promise<unknown>, limitMs: number): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, limitMs);
    const end = (): void => {
      clearTimeout(timer);
      resolve();
    };
    work.then(end, end);
  });
}

export function warn(message: string): void {
  process.emitWarning(message, "FencegateWarning");
}
