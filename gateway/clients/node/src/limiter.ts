import { clearTimeout } from "node:timers";
import type { Cancellation } from "./cancellation.js";
import { now, timerAt } from "./runtime.js";

/** Limits how many calls run at once. The others wait in order. */
export class Limiter {
  #taken = 0;
  readonly #waiters = new Set<() => void>();
  /** It is kept, because a new iterator would have to step over all removed waiters. */
  #oldest: Iterator<() => void, undefined> | undefined;

  constructor(
    private readonly limit: number,
    private readonly onUnused?: () => void,
  ) {}

  tryTake(): boolean {
    if (this.#taken >= this.limit) {
      return false;
    }
    this.#taken++;
    return true;
  }

  /** Returns false if the deadline passes first. The deadline may move later during the wait. */
  async take(deadline: () => number, cancellation: Cancellation): Promise<boolean> {
    if (this.tryTake()) {
      return true;
    }
    let timer: NodeJS.Timeout | undefined;
    const { promise: woken, resolve: wake }: PromiseWithResolvers<void> = Promise.withResolvers();
    const checkDeadline = (): void => {
      if (now() < deadline()) {
        timer = timerAt(deadline(), checkDeadline);
      } else {
        wake();
      }
    };
    this.#waiters.add(wake);
    checkDeadline();
    try {
      await cancellation.race(woken);
      // A waiter that has been admitted has also been removed.
      return !this.#remove(wake);
    } catch (reason) {
      if (!this.#remove(wake)) {
        this.give();
      }
      throw reason;
    } finally {
      clearTimeout(timer);
    }
  }

  give(): void {
    if (this.#waiters.size === 0) {
      if (--this.#taken === 0) {
        this.onUnused?.();
      }
      return;
    }
    this.#oldest ??= this.#waiters.values();
    const wake = this.#oldest.next().value as () => void;
    this.#waiters.delete(wake);
    wake();
  }

  #remove(waiter: () => void): boolean {
    const wasWaiting = this.#waiters.delete(waiter);
    if (wasWaiting) {
      // An iterator that does not advance retains every earlier table of its set.
      this.#oldest = undefined;
    }
    return wasWaiting;
  }
}
