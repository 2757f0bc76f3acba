// A semaphore on ordinary locks. Java and Python follow the same steps, so all three exclude each other.
// A permit is the lock NAME/<slot>. The holder of NAME/queue is the first waiter, and alone watches the slots.
// After a change, the last record of NAME/permits has the number of permits, and of the slots that may still be held.
// Until then each holder claims its number with a lock such as NAME/~008003.
import { randomInt } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type { Cancellation } from "./cancellation.js";
import { InvalidRequestError, LockTakenError, PermitsMismatchError, UnreachableError } from "./errors.js";
import { Exchange } from "./exchange.js";
import type { HeldLock, Permit } from "./held.js";
import { nameOf, readPages, waiterOf } from "./inspection.js";
import { type AcquireOptions, ACQUIRES_PER_NAME, type Locks } from "./locks.js";
import type { Pool } from "./pool.js";
import type { Words } from "./resp.js";
import { now, waitAtMost } from "./runtime.js";
import type { Wait } from "./wait.js";

export const PERMITS_MAX = 1000;
/** For the locks that delay all other callers if their holder dies. */
const BRIEF_TTL_MAX_MS = 10_000;
const SHORT_WAIT_MS = 100;
const FIRST_TRIES = 4;
/** How long a caller that agrees with some holders waits for another number's claim to end. */
const DISPUTE_MS = 1000;
const LOOK_MAX_MS = 10_000;
const LOOK_MS_PER_WAITER = 2;
const RECORD = /^permits=([1-9]\d{0,3}) slots=([1-9]\d{0,3})$/;

type Listed = [queued: number, free: number[]];

interface Counts {
  permits: number;
  slots: number;
}

/** What the calls of one semaphore share. */
export interface Slots {
  readonly pool: Pool;
  readonly locks: Locks;
  readonly name: string;
  readonly permits: number;
  readonly ttlMs: number;
  /** The number that the last check has found, which is higher than `permits` after an increase. */
  current: number;
  isStored: boolean;
  isChecked: boolean;
}

/** One call of a semaphore. */
export class SlotsCall {
  readonly #briefTtlMs: number;
  /** Of a slot that was tried since the latest list. */
  #outage: UnreachableError | undefined;
  /** Until a slot gets it. */
  #claim: HeldLock | undefined;

  constructor(
    private readonly slots: Slots,
    private readonly wait: Wait,
    private readonly cancellation: Cancellation,
    private readonly isForJob = false,
  ) {
    this.#briefTtlMs = Math.min(slots.ttlMs, BRIEF_TTL_MAX_MS);
  }

  async acquire(): Promise<Permit> {
    try {
      return await this.#acquire();
    } finally {
      this.#dropClaim();
    }
  }

  async #acquire(): Promise<Permit> {
    if (!this.slots.isChecked) {
      await this.#check();
    }
    for (;;) {
      const permit = await this.#takeAny();
      let isAdmitted = false;
      try {
        if ((isAdmitted = await this.#admit(permit))) {
          return permit;
        }
      } finally {
        if (!isAdmitted) {
          void discard(permit);
        }
      }
      await this.#check();
    }
  }

  async changePermits(): Promise<void> {
    const { permits, ttlMs } = this.slots;
    const held = await this.#lock("permits", { ttlMs });
    try {
      const known = (await this.#readCounts())?.slots ?? (await this.#slotsUsed());
      const before = Math.max(permits, known, await this.#slotsInUse());
      await this.#writeCounts(held, before);
      // A caller that found no record may have taken a higher slot since.
      const slots = Math.max(before, await this.#slotsInUse());
      for (let slot = permits; slot < slots; slot++) {
        // This waits for the holder of a removed slot, or fences one that has lost it.
        await this.cancellation.race(discard(await this.#lock(slot)));
      }
      if (before > permits) {
        await this.#writeCounts(held, permits);
      }
      await this.cancellation.race(discard(held));
    } finally {
      void discard(held);
    }
  }

  /** Returns a slot for which the number of permits has yet to be checked. */
  async #takeAny(): Promise<Permit> {
    const { name, current } = this.slots;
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
      if (this.slots.current !== current) {
        return this.#takeAny();
      }
    }
    const verdict = this.wait.isTry ? "DENIED" : "WAIT_TIMED_OUT";
    throw new LockTakenError(verdict, `All permits are taken or awaited: semaphore=${name} permits=${current}`);
  }

  async #takeInTurn(): Promise<Permit | undefined> {
    const { name, locks } = this.slots;
    const leaving = new AbortController();
    const turn = this.#lock("queue", {}, false, this.cancellation.or(leaving.signal)).catch(ignoreTaken);
    const queuedAt = now();
    const ownWaiters = locks.queued.get(name) ?? [];
    ownWaiters.push(queuedAt);
    locks.queued.set(name, ownWaiters);
    try {
      const permit = await this.#lookUntil(turn, ownWaiters, queuedAt);
      return permit ?? ((await turn) && (await this.#awaitFirstFree()));
    } finally {
      leaving.abort();
      turn.then((queue) => queue && discard(queue)).catch(() => undefined);
      ownWaiters.splice(ownWaiters.indexOf(queuedAt), 1);
      if (ownWaiters.length === 0) {
        locks.queued.delete(name);
      }
    }
  }

  /** Passing the queue on takes several round trips, so a waiter takes a slot if those ahead can have one too. */
  async #lookUntil(turn: Promise<unknown>, ownWaiters: number[], queuedAt: number): Promise<Permit | undefined> {
    const state = { hasEnded: false };
    const ended = Promise.allSettled([turn]).then(() => (state.hasEnded = true));
    for (let pauseMs = SHORT_WAIT_MS; ;) {
      await waitAtMost(ended, pauseMs);
      if (state.hasEnded) {
        return undefined;
      }
      let ahead = ownWaiters.indexOf(queuedAt);
      pauseMs = Math.min(2 * pauseMs, LOOK_MAX_MS);
      try {
        if (ahead < this.slots.current && !this.wait.isOver()) {
          const [queued, free] = await this.#listFree();
          if (free.length <= 1) {
            await this.#check(); // The first waiter keeps up, unless this caller's number is outdated.
            continue;
          }
          if (ahead < free.length && queued > Math.min(ownWaiters.length, ACQUIRES_PER_NAME)) {
            ahead = Math.max(ahead, await this.#clientsAhead(queued, free.length, queuedAt));
          }
          if (ahead >= free.length && ahead < this.slots.permits && !this.slots.isStored) {
            await this.#agree(randomInt(PERMITS_MAX)); // Later, it would keep a slot idle.
          }
          // The first waiter tries the lowest slot.
          const permit = ahead < free.length && (await this.#tryEach(shuffled(free.slice(1)).slice(0, FIRST_TRIES)));
          if (permit) {
            return permit;
          }
        }
        pauseMs = Math.min(Math.max(ahead * LOOK_MS_PER_WAITER, SHORT_WAIT_MS), LOOK_MAX_MS);
      } catch (error) {
        // The wait for the queue reports an outage that lasts.
        if (!(error instanceof UnreachableError)) {
          throw error;
        }
      }
    }
  }

  /** Counts the queue's holder and the clients that have waited longer, or all if those outnumber the free slots. */
  async #clientsAhead(queued: number, free: number, queuedAt: number): Promise<number> {
    const waiters = await readPages(["FG.WAITERS", `${this.slots.name}/queue`], (words) => this.#send(words), free);
    const waitedMs = now() - queuedAt;
    const older = waiters.filter((fields) => waiterOf(fields).waitedMs > waitedMs).length;
    return older < waiters.length ? 1 + older : queued;
  }

  async #awaitFirstFree(): Promise<Permit | undefined> {
    // The first list does not block: if the number has changed, each waiter in turn learns that without a wait.
    for (let blockMs = 0; ;) {
      const [, free] = await this.#listFree(blockMs);
      const permit = free.length > 0 ? await this.#take(free, true) : undefined;
      if (permit || this.wait.isOver()) {
        return permit;
      }
      // A slot without a lease can be unavailable, as during a grant delay.
      await (free.length > 0 ? this.#pause() : this.#check());
      blockMs = Math.ceil(Math.min(this.slots.pool.nextBlockMs("FG.FREE"), this.wait.restMs));
    }
  }

  #pause(): Promise<void> {
    return this.cancellation.race(sleep(Math.min(SHORT_WAIT_MS, this.wait.restMs), undefined, { ref: false }));
  }

  /** Tries the lowest slot, and then the others in random order, so that concurrent callers spread out. */
  async #take(free: number[], isFirstWaiter: boolean): Promise<Permit | undefined> {
    for (let tries = FIRST_TRIES; ; tries *= 2) {
      const permit = await this.#tryEach([...free.slice(0, 1), ...shuffled(free.slice(1))].slice(0, tries));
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
  async #tryEach(slots: number[]): Promise<Permit | undefined> {
    let outages = 0;
    for (const slot of slots) {
      try {
        return Object.assign(await this.#try(slot, this.isForJob), { slot });
      } catch (error) {
        if (error instanceof UnreachableError) {
          this.#outage = error;
          if (++outages === FIRST_TRIES || (this.wait.isOver() && !this.wait.isTry)) {
            break;
          }
        } else if (!(error instanceof LockTakenError)) {
          throw error;
        }
      }
    }
    return undefined;
  }

  #try(suffix: string | number, isForJob: boolean): Promise<HeldLock> {
    const { deadline } = this.wait;
    const tryDeadline = deadline && Math.min(deadline, now() + this.slots.pool.timeoutMs);
    return this.#lock(suffix, { ttlMs: this.slots.ttlMs, timeoutMs: 0, tryDeadline }, isForJob);
  }

  async #listFree(blockMs = 0): Promise<Listed> {
    const listed = await this.#send<Listed>(["FG.FREE", this.slots.name, this.slots.current], blockMs);
    this.#outage = undefined;
    return listed;
  }

  /** Returns the number after that of the highest slot that is held. */
  async #slotsInUse(): Promise<number> {
    const [, free] = await this.#send<Listed>(["FG.FREE", this.slots.name, PERMITS_MAX]);
    let slots = PERMITS_MAX;
    while (free.pop() === slots - 1) {
      slots--;
    }
    return slots;
  }

  /** Without a stored number, the claims and the logs show which slots an expired holder may still write to. */
  async #slotsUsed(): Promise<number> {
    const prefix = `${this.slots.name}/`;
    const claimed = await this.#claims();
    const logs = new Set((await readPages(["FG.LIST", prefix], (words) => this.#send(words))).map(nameOf));
    let slots = PERMITS_MAX;
    while (slots > 0 && !logs.has(`${prefix}${slots - 1}`)) {
      slots--;
    }
    return Math.max(slots, ...claimed);
  }

  async #check(): Promise<void> {
    const end = now() + DISPUTE_MS;
    while (!(await this.#follow())) {
      const claimed = await this.#claims();
      const other = claimed.find((permits) => permits !== this.slots.permits);
      if (other === undefined) {
        break;
      }
      if (!claimed.includes(this.slots.permits) || now() >= end) {
        throw this.#mismatch(other);
      }
      await this.cancellation.race(sleep(SHORT_WAIT_MS, undefined, { ref: false }));
    }
    this.slots.isChecked = true;
  }

  /** Returns false if a reduction has removed the slot, or another number is claimed. */
  async #admit(permit: Permit): Promise<boolean> {
    const counts = await this.#follow();
    if (permit.slot >= (counts ?? this.slots).permits) {
      return false;
    }
    if (counts) {
      return true;
    }
    await this.#agree(permit.slot);
    if (!this.#claim) {
      return false;
    }
    permit.attach(this.#claim);
    this.#claim = undefined;
    return true;
  }

  /** Takes a claim, and keeps it unless another number is claimed too. If two disagree, one sees the other. */
  async #agree(index: number): Promise<void> {
    if (this.#claim) {
      return;
    }
    this.#claim = await this.#takeClaim(index);
    let isAgreed = false;
    try {
      isAgreed = (await this.#claims()).every((permits) => permits === this.slots.permits);
    } finally {
      if (!isAgreed) {
        this.#dropClaim();
      }
    }
  }

  #dropClaim(): void {
    if (this.#claim) {
      void discard(this.#claim);
      this.#claim = undefined;
    }
  }

  /** The slot's previous holder may still have its claim, and a claim's partition may be down. */
  async #takeClaim(slot: number): Promise<HeldLock> {
    for (let index = slot, outages = 0; ; index += PERMITS_MAX) {
      try {
        return await this.#try(`~${hex(this.slots.permits)}${hex(index)}`, this.isForJob);
      } catch (error) {
        if (error instanceof UnreachableError && (this.wait.isTry ? ++outages < FIRST_TRIES : !this.wait.isOver())) {
          await this.#pause();
        } else if (!(error instanceof LockTakenError)) {
          throw error;
        }
      }
    }
  }

  async #follow(): Promise<Counts | undefined> {
    const counts = await this.#readCounts();
    const { permits } = counts ?? this.slots;
    if (permits < this.slots.permits || (permits > this.slots.permits && !this.slots.isChecked)) {
      throw this.#mismatch(permits);
    }
    this.slots.current = permits;
    this.slots.isStored = counts !== undefined;
    return counts;
  }

  #claims(): Promise<number[]> {
    return this.#send(["FG.CLAIMS", this.slots.name]);
  }

  #mismatch(permits: number): PermitsMismatchError {
    this.slots.isChecked = false;
    return new PermitsMismatchError(
      "PERMITS_MISMATCH",
      `The semaphore has another number of permits: semaphore=${this.slots.name} permits=${permits} ` +
        `requested=${this.slots.permits}. Use that number, or change it with changePermits().`,
    );
  }

  async #readCounts(): Promise<Counts | undefined> {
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

  #lock(
    suffix: string | number,
    options: AcquireOptions = {},
    isForJob = false,
    cancellation = this.cancellation,
  ): Promise<HeldLock> {
    const terms = { ttlMs: this.#briefTtlMs, timeoutMs: this.wait.timeoutMs, ...options };
    return this.slots.locks.acquire(`${this.slots.name}/${suffix}`, terms, cancellation, isForJob);
  }

  #send<Reply>(words: Words, blockMs = 0): Promise<Reply> {
    const options = { deadline: this.wait.deadline, cancellation: this.cancellation };
    return new Exchange(this.slots.pool, options).send(words, blockMs);
  }
}

function shuffled(slots: number[]): number[] {
  const rest = [...slots];
  return slots.flatMap(() => rest.splice(randomInt(rest.length), 1));
}

function hex(value: number): string {
  return (value & 0xfff).toString(16).padStart(3, "0");
}

function discard(held: HeldLock): Promise<void> {
  return held.release().catch(() => undefined);
}

function ignoreTaken(error: unknown): undefined {
  if (!(error instanceof LockTakenError)) {
    throw error;
  }
}
