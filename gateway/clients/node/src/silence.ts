import { clearImmediate, clearTimeout, setImmediate } from "node:timers";
import { now, timerAt } from "./runtime.js";

export interface SilenceLimit {
  timeoutMs: number;
  /** The time that is added if the proxy responds to a probe, because the servers may only be slow. */
  extension?: { ms: number; probe: () => Promise<boolean> };
}

/** A timer that fires this late shows that the event loop was blocked. */
const LATE_MS = 250;
const CATCH_UP_MS = 1000;

/** Fires once a connection has made no progress for a time. It does not keep the process alive. */
export class SilenceTimer {
  readonly #startedAt = now();
  #timeoutMs: number;
  #extension: SilenceLimit["extension"];
  #timer: NodeJS.Timeout | undefined;
  #immediate: NodeJS.Immediate | undefined;
  #wasBlocked = false;

  constructor(
    private readonly connection: { readonly progressAt: number; readonly stepMs: number },
    limit: SilenceLimit,
    private readonly onSilence: () => void,
  ) {
    this.#timeoutMs = limit.timeoutMs;
    this.#extension = limit.extension;
    this.#checkAt(this.#nextStepAt);
  }

  stop(): void {
    clearTimeout(this.#timer);
    clearImmediate(this.#immediate);
  }

  /** The time of the probe, and after that the time to fire. */
  get #nextStepAt(): number {
    const { progressAt, stepMs } = this.connection;
    return Math.max(this.#startedAt, progressAt) + 2 * stepMs + this.#timeoutMs - (this.#extension?.ms ?? 0) / 3;
  }

  #checkAt(time: number): void {
    this.#timer = timerAt(time, () => {
      // A reply that has arrived is read before the immediate runs.
      this.#immediate = setImmediate(() => {
        this.#check(now() - time);
      });
    }).unref();
  }

  #check(lateMs: number): void {
    if (this.#extension && now() >= this.#nextStepAt) {
      const { ms, probe } = this.#extension;
      this.#extension = undefined;
      void probe().then((hasResponded) => (this.#timeoutMs += hasResponded ? ms : 0));
    }
    if (now() < this.#nextStepAt) {
      this.#checkAt(this.#nextStepAt);
    } else if (lateMs > LATE_MS && !this.#wasBlocked) {
      // The request may only just have left this process.
      this.#wasBlocked = true;
      this.#checkAt(now() + Math.min(this.#timeoutMs, CATCH_UP_MS));
    } else {
      this.onSilence();
    }
  }
}
