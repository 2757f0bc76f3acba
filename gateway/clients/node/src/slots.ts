// A semaphore on ordinary locks. Java and Python follow the same steps, so all three exclude each other.
// A permit is the lock NAME/<slot>. The holder of NAME/queue is the first waiter, and alone watches the slots.
// The last record of NAME/permits has the number of permits, and of the slots that may still be held.
import { randomInt } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type { Cancellation } from "./cancellation.js";
import {
  hasVerdict,
  InDoubtError,
  InvalidRequestError,
  LockLostError,
  LockTakenError,
  PermitsMismatchError,
  UnreachableError,
} from "./errors.js";
import { Exchange } from "./exchange.js";
import type { HeldLock, Permit } from "./held.js";
import type { AcquireOptions, Locks } from "./locks.js";
import type { Pool } from "./pool.js";
import type { Words } from "./resp.js";
import { now } from "./runtime.js";
import type { Wait } from "./wait.js";

export const PERMITS_MAX = 1000;
/** For the locks that delay all other callers if their holder dies. */
const BRIEF_TTL_MAX_MS = 10_000;
const SHORT_WAIT_MS = 100;
const FIRST_TRIES = 4;
const RECORD = /^permits=([1-9]\d{0,3}) slots=([1-9]\d{0,3})$/;
const CREATES_AGAIN = [LockTakenError, LockLostError, InDoubtError, UnreachableError];

type Listed = [queued: number, free: number[]];

/** What the calls of one semaphore share. */
export interface Slots {
  readonly pool: Pool;
  readonly locks: Locks;
  readonly name: string;
  readonly permits: number;
  readonly ttlMs: number;
  isChecked: boolean;
}

/** One call of a semaphore. */
export class SlotsCall {
  readonly #briefTtlMs: number;
  /** Of a slot that was tried since the latest list. */
  #outage: UnreachableError | undefined;

  constructor(
    private readonly slots: Slots,
    private readonly wait: Wait,
    private readonly cancellation: Cancellation,
    private readonly isForJob = false,
  ) {
    this.#briefTtlMs = Math.min(slots.ttlMs, BRIEF_TTL_MAX_MS);
  }

  async acquire(): Promise<Permit> {
    const { name, permits, isChecked } = this.slots;
    if (!isChecked) {
      await this.#check();
    }
    const [queued, free] = await this.#listFree();
    let permit = free.length > queued ? await this.#take(free, false) : undefined;
    if (!permit && !this.wait.isOver()) {
      permit = await this.#takeInTurn();
    }
    if (permit) {
      return permit;
    }
    if (this.#outage) {
      throw this.#outage;
    }
    if (this.wait.isTry) {
      await this.#check(); // The slots may only seem taken, because this caller's number is outdated.
    }
    const verdict = this.wait.isTry ? "DENIED" : "WAIT_TIMED_OUT";
    throw new LockTakenError(verdict, `All permits are taken or awaited: semaphore=${name} permits=${permits}`);
  }

  async changePermits(): Promise<void> {
    const { permits, ttlMs } = this.slots;
    const held = await this.#lock("permits", { ttlMs });
    try {
      const slots = Math.max(permits, (await this.#readCounts())?.slots ?? 0);
      await this.#writeCounts(held, slots);
      for (let slot = permits; slot < slots; slot++) {
        // This waits for the holder of a removed slot, or fences one that has lost it.
        await this.cancellation.race(discard(await this.#lock(slot)));
      }
      if (slots > permits) {
        await this.#writeCounts(held, permits);
      }
      await this.cancellation.race(discard(held));
    } finally {
      void discard(held);
    }
  }

  async #takeInTurn(): Promise<Permit | undefined> {
    const queue = await this.#lock("queue").catch(ignoreTaken);
    if (!queue) {
      return undefined;
    }
    try {
      // The first list does not block: if the number has changed, each waiter in turn learns that without a wait.
      for (let blockMs = 0; ;) {
        const [, free] = await this.#listFree(blockMs);
        const permit = free.length > 0 ? await this.#take(free, true) : undefined;
        if (permit || this.wait.isOver()) {
          return permit;
        }
        if (free.length > 0) {
          // A slot without a lease can be unavailable, as during a grant delay.
          await this.cancellation.race(sleep(Math.min(SHORT_WAIT_MS, this.wait.restMs), undefined, { ref: false }));
        } else {
          await this.#check();
        }
        blockMs = Math.ceil(Math.min(this.slots.pool.nextBlockMs("FG.FREE"), this.wait.restMs));
      }
    } finally {
      void discard(queue);
    }
  }

  /** Tries the lowest slot, and then the others in random order, so that concurrent callers spread out. */
  async #take(free: number[], isFirstWaiter: boolean): Promise<Permit | undefined> {
    for (let tries = FIRST_TRIES; ; tries *= 2) {
      const permit = await this.#tryEach(free, tries);
      if (permit || this.#outage) {
        return permit;
      }
      const [queued, listed] = await this.#listFree();
      if (listed.join() === free.join() || listed.length <= (isFirstWaiter ? 0 : queued)) {
        return undefined;
      }
      free = listed;
    }
  }

  /** Slots may be in different partitions, so the outage of one does not end the round. */
  async #tryEach(free: number[], tries: number): Promise<Permit | undefined> {
    const untried = [...free];
    for (let count = 0, outages = 0; count < Math.min(tries, free.length); count++) {
      const [slot] = untried.splice(count === 0 ? 0 : randomInt(untried.length), 1) as [number];
      const { deadline } = this.wait;
      const tryDeadline = deadline && Math.min(deadline, now() + this.slots.pool.timeoutMs);
      let held;
      try {
        held = await this.#lock(slot, { ttlMs: this.slots.ttlMs, timeoutMs: 0, tryDeadline }, this.isForJob);
      } catch (error) {
        if (error instanceof UnreachableError) {
          this.#outage = error;
          if (++outages === FIRST_TRIES || (this.wait.isOver() && !this.wait.isTry)) {
            break;
          }
        } else if (!(error instanceof LockTakenError)) {
          throw error;
        }
        continue;
      }
      return this.#checked(held, slot);
    }
    return undefined;
  }

  async #checked(held: HeldLock, slot: number): Promise<Permit> {
    try {
      await this.#check(); // A reduction may have removed this slot since the last check.
    } catch (error) {
      void discard(held);
      throw error;
    }
    return Object.assign(held, { slot });
  }

  async #listFree(blockMs = 0): Promise<Listed> {
    const listed = await this.#send<Listed>(["FG.FREE", this.slots.name, this.slots.permits], blockMs);
    this.#outage = undefined;
    return listed;
  }

  async #check(): Promise<void> {
    const { name, permits, pool } = this.slots;
    const end = Math.max(this.wait.end, now() + pool.timeoutMs);
    let counts;
    while (!(counts = await this.#readCounts())) {
      await this.#create().catch((error: unknown) => {
        const isOver = hasVerdict(error, "GRANTS_WITHHELD") ? this.wait.isOver() : now() >= end;
        if (isOver || !CREATES_AGAIN.some((kind) => error instanceof kind)) {
          throw error;
        }
      });
    }
    this.slots.isChecked = counts.permits === permits;
    if (counts.permits !== permits) {
      throw new PermitsMismatchError(
        "PERMITS_MISMATCH",
        `The semaphore has another number of permits: semaphore=${name} permits=${counts.permits} ` +
          `requested=${permits}. Use that number, or change it with changePermits().`,
      );
    }
  }

  /** The wait is short, so that the first callers read the record of one of them, and do not take turns. */
  async #create(): Promise<void> {
    const held = await this.#lock("permits", { timeoutMs: SHORT_WAIT_MS });
    try {
      if (!(await this.#readCounts())) {
        await this.#writeCounts(held, this.slots.permits);
      }
    } finally {
      void discard(held);
    }
  }

  async #readCounts(): Promise<{ permits: number; slots: number } | undefined> {
    const name = `${this.slots.name}/permits`;
    const record = await this.#send<[offset: number, token: Buffer, payload: Buffer] | null>(["FG.GET", name]);
    if (!record) {
      return undefined;
    }
    const match = RECORD.exec(record[2].toString());
    const [permits, slots] = [Number(match?.[1]), Number(match?.[2])];
    if (!(permits <= slots && slots <= PERMITS_MAX)) {
      const detail = `The last record is not that of a semaphore, so use another name: resource=${name}`;
      throw new InvalidRequestError("MALFORMED", detail);
    }
    return { permits, slots };
  }

  async #writeCounts(held: HeldLock, slots: number): Promise<void> {
    await this.cancellation.race(held.trim(0)); // It marks the resource as kept.
    await this.cancellation.race(held.write(`permits=${this.slots.permits} slots=${slots}`));
  }

  #lock(suffix: string | number, options: AcquireOptions = {}, isForJob = false): Promise<HeldLock> {
    const terms = { ttlMs: this.#briefTtlMs, timeoutMs: this.wait.timeoutMs, ...options };
    return this.slots.locks.acquire(`${this.slots.name}/${suffix}`, terms, this.cancellation, isForJob);
  }

  #send<Reply>(words: Words, blockMs = 0): Promise<Reply> {
    const options = { deadline: this.wait.deadline, cancellation: this.cancellation };
    return new Exchange(this.slots.pool, options).send(words, blockMs);
  }
}

function discard(held: HeldLock): Promise<void> {
  return held.release().catch(() => undefined);
}

function ignoreTaken(error: unknown): undefined {
  if (!(error instanceof LockTakenError)) {
    throw error;
  }
}
