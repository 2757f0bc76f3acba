import { setTimeout as sleep } from "node:timers/promises";
import { FencegateError, InDoubtError, UnreachableError } from "./errors.js";
import type { Pool, Words } from "./pool.js";

/** How long the proxy holds a waiting command. A short time shows a silent proxy. */
export const BLOCK_MS = 2000;

const ATTEMPT_MIN_MS = 50;
const TRANSIENT = ["UNREACHABLE", "IN_DOUBT", "RECOVERING", "NOT_OWNER", "SUPERSEDED", "TOO_MANY_CONNECTIONS"];

/** The monotonic clock, in milliseconds. */
export const now = (): number => performance.now();

/** Repeats commands until they have a verdict, or the deadline has passed. */
export class Exchange {
  sentAt = 0;
  wasRepeated = false;
  isInDoubt = false;

  constructor(
    private readonly pool: Pool,
    public deadline: number,
    private readonly attemptMs: number,
    private readonly signal?: AbortSignal,
  ) {}

  static within(pool: Pool, timeoutMs: number, signal?: AbortSignal): Exchange {
    return new Exchange(pool, now() + timeoutMs, timeoutMs / 3, signal);
  }

  async send<Reply>(words: Words, blockMs = 0): Promise<Reply> {
    let warnAt = now() + 3 * this.attemptMs;
    for (let pauseMs = 0; ; pauseMs = Math.min(Math.max(2 * pauseMs, 20), 1000, this.attemptMs)) {
      this.sentAt = now();
      const timeoutMs = Math.min(this.attemptMs + blockMs, this.deadline - this.sentAt);
      // A repeat would wait for slow commits again. Time for one attempt at the next proxy always remains.
      const extensionMs = Math.min(this.attemptMs, this.deadline - this.sentAt - timeoutMs - this.attemptMs);
      try {
        return (await this.pool.call(words, Math.max(timeoutMs, ATTEMPT_MIN_MS), extensionMs, this.signal)) as Reply;
      } catch (error) {
        if (!(error instanceof FencegateError && TRANSIENT.includes(error.verdict))) {
          throw error;
        }
        this.wasRepeated = true;
        this.isInDoubt ||= error instanceof InDoubtError;
        if (now() + pauseMs >= this.deadline) {
          throw new UnreachableError("UNREACHABLE", error.detail);
        }
        if (now() >= warnAt) {
          warnAt = now() + 60_000;
          warn(`${words[0]} is still being repeated: ${error.message}`);
        }
      }
      // The next attempt throws the signal's own reason.
      await sleep(pauseMs * (0.5 + Math.random() / 2), undefined, { signal: this.signal }).catch(() => undefined);
    }
  }
}

export function warn(message: string): void {
  process.emitWarning(message, "FencegateWarning");
}
