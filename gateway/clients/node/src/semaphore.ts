import { checkName, checkOptions, checkRange, checkType } from "./arguments.js";
import { Cancellation } from "./cancellation.js";
import { type Permit, runJob } from "./held.js";
import type { LockOptions } from "./locks.js";
import { DAY_MS } from "./runtime.js";
import { PERMITS_MAX, type Slots, SlotsCall } from "./slots.js";
import { TTL_MIN_MS } from "./url.js";
import { Wait } from "./wait.js";

const NAME_LENGTH_MAX = 120;

export type WaitOptions = Pick<LockOptions, "timeoutMs" | "signal">;

/** A number of permits that clients in all languages share. */
export class Semaphore {
  readonly #slots: Slots;
  readonly #closing: AbortSignal;

  /** @internal */
  constructor(slots: Slots, closing: AbortSignal) {
    const { name, permits, ttlMs } = slots;
    checkName(name);
    checkRange("The name's length in bytes", Buffer.byteLength(name), 1, NAME_LENGTH_MAX);
    checkRange("permits", permits, 1, PERMITS_MAX);
    if (!Number.isInteger(permits)) {
      throw new RangeError(`permits must be a whole number, but is ${permits}`);
    }
    checkRange("ttlMs", ttlMs, TTL_MIN_MS, DAY_MS);
    this.#slots = slots;
    this.#closing = closing;
  }

  get name(): string {
    return this.#slots.name;
  }

  get permits(): number {
    return this.#slots.permits;
  }

  /**
   * Waits behind earlier callers for whichever slot is free first, and fences its earlier holders. It fails with
   * `LockTakenError` in time, and with `PermitsMismatchError` if the semaphore has another number of permits.
   */
  async acquire(options?: WaitOptions): Promise<Permit> {
    return this.#acquire(options, false);
  }

  /** Runs a job with a permit, and releases it. The job's failure comes before that of the release. */
  async withPermit<T>(job: (permit: Permit) => T | Promise<T>, options?: WaitOptions): Promise<T> {
    checkType("The job", job, "function");
    return runJob(await this.#acquire(options, true), job);
  }

  /**
   * Stores this object's number of permits as the semaphore's. Waiters and objects that have been used follow an
   * increase. Others with another number get `PermitsMismatchError`.
   * A reduction waits for the holders of the removed slots. If that ends with `LockTakenError`, call it again.
   */
  async changePermits(options?: WaitOptions): Promise<void> {
    await new SlotsCall(this.#slots, ...this.#limitsOf(options)).changePermits();
  }

  #acquire(options: WaitOptions | undefined, isForJob: boolean): Promise<Permit> {
    const [wait, cancellation] = this.#limitsOf(options);
    const { locks, name, current } = this.#slots;
    const names = Array.from({ length: current }, (_, slot) => `${name}/${slot}`);
    const limited = wait.end === Infinity ? locks.limitIfOwn(names, cancellation) : cancellation;
    return new SlotsCall(this.#slots, wait, limited, isForJob).acquire();
  }

  #limitsOf(options: WaitOptions = {}): [Wait, Cancellation] {
    checkOptions(options, "timeoutMs", "signal");
    return [new Wait(options.timeoutMs), new Cancellation(options.signal, this.#closing)];
  }
}
