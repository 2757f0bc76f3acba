import { checkName } from "./arguments.js";
import type { Cancellation } from "./cancellation.js";
import { LockTakenError } from "./errors.js";
import type { HeldLock } from "./held.js";
import type { LockOptions, Locks } from "./locks.js";
import { Wait } from "./wait.js";

const NAMES_MAX = 1000;

/** Locks that are held together, and lost together. Writes to different names are not atomic. */
export class LockSet {
  readonly #members = new Map<string, HeldLock>();
  readonly #aborter = new AbortController();
  #release: Promise<void> | undefined;

  /**
   * All clients acquire the names in their byte order, so they cannot deadlock. For the same reason, all start again
   * if one is lost meanwhile.
   * @internal
   */
  static async acquire(
    locks: Locks,
    names: Iterable<string>,
    { ttlMs, timeoutMs }: LockOptions,
    cancellation: Cancellation,
    isForJob: boolean,
  ): Promise<LockSet> {
    const wait = new Wait(timeoutMs);
    const ordered = inOrder(names);
    for (;;) {
      const set = new LockSet();
      const orLost = cancellation.or(set.signal);
      try {
        for (const name of ordered) {
          set.#add(await locks.acquire(name, { ttlMs, timeoutMs: wait.timeoutMs }, orLost, isForJob));
        }
        set.#checkNotLost();
        return set;
      } catch (error) {
        const released = set.release().catch(() => undefined);
        if (error instanceof LockTakenError) {
          await released; // The servers respond, so the caller can rely on the release.
        }
        if (error !== set.signal.reason || wait.isOver()) {
          throw error;
        }
      }
    }
  }

  /** The names, in the order in which they were acquired. */
  get names(): string[] {
    return [...this.#members.keys()];
  }

  /** @internal */
  get members(): HeldLock[] {
    return [...this.#members.values()];
  }

  /** False once any of the locks is released or lost. */
  get isHeld(): boolean {
    return this.members.every((held) => held.isHeld);
  }

  /** It aborts with a `LockLostError` if any of the locks is lost before it is released. */
  get signal(): AbortSignal {
    return this.#aborter.signal;
  }

  /** Returns a name's lock. It fails with `LockLostError` once any of the locks is lost. */
  get(name: string): HeldLock {
    const held = this.#members.get(name);
    if (!held) {
      throw new RangeError(`The set does not have this name: resource=${name}`);
    }
    this.#checkNotLost();
    return held;
  }

  /** Releases all locks. It fails if one was lost, unless a write, `get` or `isHeld` has shown that. */
  release(): Promise<void> {
    const isFirst = this.#release === undefined;
    this.#release ??= this.#releaseAll();
    return isFirst ? this.#release : this.#release.catch(() => undefined);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.release();
  }

  #add(held: HeldLock): void {
    this.#members.set(held.name, held);
    const { signal } = held;
    const onLost = (): void => {
      this.#aborter.abort(signal.reason);
    };
    if (signal.aborted) {
      onLost();
    }
    signal.addEventListener("abort", onLost);
  }

  #checkNotLost(): void {
    for (const held of this.#members.values()) {
      held.checkNotLost();
    }
  }

  /** Starts the releases in reverse order. None waits for another, so an outage delays them only once. */
  async #releaseAll(): Promise<void> {
    const members = this.members.reverse();
    const outcomes = await Promise.allSettled(members.map((held) => held.release()));
    const unsent = members.find((held) => held.sendFailure)?.sendFailure;
    if (unsent) {
      throw unsent;
    }
    const failure = outcomes.find((outcome) => outcome.status === "rejected");
    if (failure && !members.some((held) => held.isLossSeen)) {
      throw failure.reason;
    }
  }
}

function inOrder(names: Iterable<string>): string[] {
  if (typeof names === "string") {
    throw new TypeError("names must be a collection of strings, such as an array");
  }
  const distinct = [...new Set(names)];
  distinct.forEach(checkName);
  if (distinct.length < 1 || distinct.length > NAMES_MAX) {
    throw new RangeError(`There must be 1 to ${NAMES_MAX} names, but there are ${distinct.length}`);
  }
  // JavaScript's own order is that of UTF-16, which differs.
  return distinct.sort((left, right) => Buffer.compare(Buffer.from(left), Buffer.from(right)));
}
