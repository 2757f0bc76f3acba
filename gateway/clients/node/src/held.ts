import type { Grant } from "./acquire.js";
import { bytesOf, checkOffset, checkOptions, checkRange, checkType } from "./arguments.js";
import { Batch, type Outcome } from "./batch.js";
import { InDoubtError, LockLostError, OffsetMismatchError } from "./errors.js";
import { Exchange } from "./exchange.js";
import { Keeper } from "./keeper.js";
import { renew } from "./lease.js";
import { runInside } from "./nesting.js";
import type { Pool } from "./pool.js";
import type { Words } from "./resp.js";
import { DAY_MS, now, waitAtMost, warn } from "./runtime.js";
import { TTL_MIN_MS } from "./url.js";

const SEND_BATCHES_MAX = 4;

type ReleaseLease = (how: { isSettled: boolean; isAwaited: boolean }) => Promise<LockLostError | undefined>;

/** A record's content. A string is stored as UTF-8. */
export type Payload = string | Uint8Array;

/** The lock of a semaphore's slot. Its log continues that of the slot's earlier holders. */
export interface Permit extends HeldLock {
  /** It counts from 0. */
  readonly slot: number;
}

/** A lock that is held until it is released or lost. By default it is renewed in the background. */
export class HeldLock {
  readonly #pool: Pool;
  readonly #grant: Grant;
  readonly #keeper: Keeper;
  readonly #isForJob: boolean;
  readonly #releaseLease: ReleaseLease;
  #loss: LockLostError | undefined;
  /** It is created at its first use, because that is slow and most locks never need it. */
  #aborter: AbortController | undefined;
  #writes: Promise<unknown> = Promise.resolve();
  /** The newest of the writes, if later appends may join it. */
  #newest: { batch: Batch; outcomes: Promise<Outcome[]> } | undefined;
  /** The batches of `send` that have not ended, oldest first. */
  readonly #sending: Promise<unknown>[] = [];
  /** The first failure of those since the last flush. */
  #sendFailure: Error | undefined;
  /** The holder's call of `release`. */
  #release: Promise<void> | undefined;
  /** The release of the lease, by the holder or by the closing gate. */
  #ending: Promise<LockLostError | undefined> | undefined;
  #onEnding: (() => void) | undefined;
  /** That of a semaphore's slot, which ends with it. */
  #claim: HeldLock | undefined;
  #isLossSeen = false;
  #hasDeleted = false;
  #mayHaveDelayedWrite = false;
  /** The writes that are pending, have failed or were repeated. */
  #unsettledWrites = 0;

  /** @internal */
  constructor(pool: Pool, grant: Grant, use: { isRenewed: boolean; isForJob: boolean }, releaseLease: ReleaseLease) {
    this.#pool = pool;
    this.#grant = grant;
    this.#isForJob = use.isForJob;
    this.#releaseLease = releaseLease;
    this.#keeper = new Keeper(pool, grant.lease, (verdict, reason) => {
      this.#reportLoss(verdict, reason);
      if (!use.isRenewed && !use.isForJob) {
        // Such a lock may never be released, and the gate would keep it and its request ID for ever.
        void this.#writes.then(() => this.#end());
      }
    });
    if (use.isRenewed) {
      this.#keeper.startRenewing();
    }
  }

  get name(): string {
    return this.#grant.name;
  }

  /** The fencing token, which is higher than that of every earlier holder. */
  get token(): bigint {
    return this.#grant.token;
  }

  /** The offset that the next record gets, after the writes that have completed. */
  get nextOffset(): number {
    return this.#grant.nextOffset;
  }

  /** False once the lock is released or lost. It reads the clock, so it is right even in a blocked event loop. */
  get isHeld(): boolean {
    const isLost = this.loss !== undefined;
    this.#isLossSeen ||= isLost;
    return !isLost && this.#release === undefined;
  }

  /** It aborts with a `LockLostError` if the lock is lost before it is released. */
  get signal(): AbortSignal {
    this.#aborter ??= new AbortController();
    if (this.#loss) {
      this.#aborter.abort(this.#loss);
    }
    return this.#aborter.signal;
  }

  /** @internal */
  get loss(): LockLostError | undefined {
    this.#keeper.checkExpiry();
    return this.#loss;
  }

  /**
   * Whether only its holder's release will free it.
   * @internal
   */
  get isKept(): boolean {
    return this.#keeper.isRenewing && !this.loss && this.#release === undefined;
  }

  /** @internal */
  get members(): HeldLock[] {
    return [this];
  }

  /** @internal */
  attach(claim: HeldLock): void {
    this.#claim = claim;
  }

  /** @internal */
  get isLossSeen(): boolean {
    return this.#isLossSeen;
  }

  /** @internal */
  get sendFailure(): Error | undefined {
    return this.#sendFailure;
  }

  /** @internal */
  checkNotLost(): void {
    const { loss } = this;
    if (loss) {
      this.#isLossSeen = true;
      throw loss;
    }
  }

  /**
   * Appends all payloads exactly once, or none, and returns the first one's offset. Writes are stored in call order,
   * and those that wait together share a commit.
   *
   * It fails with `OffsetMismatchError` unless that offset is `ifNext`, and with `LockLostError` once the lock is lost.
   */
  async write(payloads: Payload | readonly Payload[], options: { ifNext?: number } = {}): Promise<number> {
    checkOptions(options, "ifNext");
    const { ifNext } = options;
    if (ifNext !== undefined) {
      checkOffset("ifNext", ifNext);
    }
    const copies = copy(payloads);
    if (ifNext === undefined) {
      const { batch, outcomes } = this.#join(copies, false);
      const index = batch.size - 1;
      const outcome = (await outcomes)[index] as Outcome;
      if (typeof outcome !== "number") {
        throw outcome;
      }
      return outcome;
    }
    return this.#enqueue(() => {
      this.#checkWritable();
      // The proxy would take an earlier offset for a repeat, and accept it if the payload were the same.
      if (ifNext !== this.nextOffset) {
        throw this.#mismatch(`ifNext=${ifNext}`);
      }
      return this.#append(copies);
    });
  }

  /**
   * Queues a write, and waits only while about 4,000 records or 4 MiB are pending. After a failure nothing more is
   * stored. `send` and `write` then fail with it, until `flush` has.
   */
  async send(payloads: Payload | readonly Payload[]): Promise<void> {
    const copies = copy(payloads);
    if (this.#sendFailure) {
      throw this.#sendFailure;
    }
    this.checkNotLost();
    this.#join(copies, true);
    await this.#sending.at(-1 - SEND_BATCHES_MAX);
  }

  /** Waits until everything that was sent is stored, or fails with the first failure. A release does so too. */
  async flush(): Promise<void> {
    await this.#sending.at(-1);
    const failure = this.#sendFailure;
    if (failure) {
      // It stays until every write that was queued after the failed one has been dropped.
      await this.#writes;
      this.#sendFailure = undefined;
      throw failure;
    }
  }

  /** Removes the records below an offset, which is at most `nextOffset`. It is ordered, and fails, like a write. */
  async trim(before: number): Promise<void> {
    checkOffset("before", before);
    await this.#enqueue(async () => {
      this.#checkWritable();
      if (before > this.nextOffset) {
        throw this.#mismatch(`before=${before}`);
      }
      await this.#store(["FG.TRIM", this.#grant.lease.ticket, before]);
    });
  }

  /** Deletes all records. The lock stays held, and offsets start at 0 again. It is ordered, and fails, like a write. */
  async delete(): Promise<void> {
    await this.#enqueue(async () => {
      this.#checkWritable();
      if (this.#mayHaveDelayedWrite) {
        // Its offset would become valid again. Only a new token fences it.
        const reason = "a delayed copy of a write could follow the deletion, so acquire it again to delete";
        this.#loseIfFatal(new LockLostError("LEASE_LOST", reason));
        this.checkNotLost();
      }
      // ONCE makes a repeat safe, but would take a second deletion for a repeat of the first.
      const words: Words = ["FG.DELETE", this.#grant.lease.ticket];
      await this.#store(this.#hasDeleted ? words : [...words, "ONCE"], this.#hasDeleted);
      this.#hasDeleted = true;
      this.#grant.nextOffset = 0;
    });
  }

  /**
   * Makes a lock with `renew: false` last for at least this time from now, with the same token. It fails with
   * `LockLostError` if the lease has ended, and with `UnreachableError` if there is no reply.
   */
  async extend(ttlMs: number): Promise<void> {
    checkRange("ttlMs", ttlMs, TTL_MIN_MS, DAY_MS);
    if (this.#keeper.isRenewing) {
      throw new Error(
        `The lock is renewed in the background; to extend it, acquire it with renew: false: resource=${this.name}`,
      );
    }
    this.#checkNotReleased();
    this.checkNotLost();
    try {
      await renew(this.#grant.lease, new Exchange(this.#pool), Math.ceil(ttlMs));
    } catch (error) {
      throw this.#loseIfFatal(error as Error);
    }
    this.checkNotLost();
  }

  /**
   * Awaits the writes, and releases the lock. It fails like `flush`, or else with a loss that no call has shown.
   * With `wait: false` it does not await the sequencer, so it fails only with a loss that is known.
   */
  async release(options: { wait?: boolean } = {}): Promise<void> {
    checkOptions(options, "wait");
    const { wait = true } = options;
    checkType("wait", wait, "boolean");
    const isFirst = this.#release === undefined;
    this.#release ??= this.#writes.then(async () => {
      const ending = this.#end(wait);
      const lossAtRelease = wait ? await ending : undefined;
      await this.#sending.at(-1);
      if (this.#sendFailure) {
        throw this.#sendFailure;
      }
      const loss = this.#loss ?? lossAtRelease;
      if (loss && !this.#isLossSeen) {
        throw new LockLostError(loss.verdict, `${loss.detail} Writes that have completed are stored.`);
      }
    });
    return isFirst ? this.#release : this.#release.catch(() => undefined);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.release();
  }

  /**
   * Gives the pending writes some time, reports the lock as lost, and starts its release.
   * @internal
   */
  async close(writesMs: number): Promise<void> {
    const ending = new Promise<void>((resolve) => (this.#onEnding = resolve));
    this.#writes = waitAtMost(this.#writes, writesMs).then(() => {
      this.#reportLoss("LEASE_LOST", "the gate was closed");
    });
    await this.#writes;
    if (this.#isForJob && !this.#release) {
      // The lease is still renewed, so that no successor starts while the job stops.
      await waitAtMost(ending, Math.max(this.#grant.lease.ttlMs, this.#grant.lease.deadline - now()));
    }
    void this.#end();
  }

  #enqueue<T>(write: () => Promise<T>): Promise<T> {
    this.#checkNotReleased();
    if (this.#sendFailure) {
      this.#checkWritable();
    }
    this.#newest = undefined;
    const written = this.#writes.then(write);
    this.#writes = written.catch(() => undefined);
    return written;
  }

  /** Adds an append to the newest batch, or else to a new one. */
  #join(payloads: Buffer[], isSend: boolean): { batch: Batch; outcomes: Promise<Outcome[]> } {
    this.#checkNotReleased();
    if (this.#newest?.batch.isOfSends === isSend && this.#newest.batch.tryAdd(payloads)) {
      return this.#newest;
    }
    const batch = new Batch(isSend);
    batch.tryAdd(payloads);
    const outcomes = this.#enqueue(() => this.#storeBatch(batch));
    if (isSend) {
      this.#sending.push(outcomes);
    }
    return (this.#newest = { batch, outcomes });
  }

  async #storeBatch(batch: Batch): Promise<Outcome[]> {
    const outcomes = await batch.store(async (payloads) => {
      this.#checkWritable();
      return this.#append(payloads);
    });
    if (batch.isOfSends) {
      void this.#sending.shift();
      const failure = outcomes.find((outcome) => typeof outcome !== "number");
      if (failure && !this.#sendFailure) {
        this.#sendFailure = failure;
        warn(`Records that were sent have failed: resource=${this.name} cause=${failure.message}`);
      }
    }
    return outcomes;
  }

  #checkWritable(): void {
    this.checkNotLost();
    if (this.#sendFailure) {
      // The write would follow a gap.
      throw this.#sendFailure;
    }
  }

  async #append(payloads: Buffer[]): Promise<number> {
    const offset = this.nextOffset;
    await this.#store(["FG.APPEND", this.#grant.lease.ticket, offset, ...payloads]);
    this.#grant.nextOffset = offset + payloads.length;
    return offset;
  }

  /** Giving up a write in doubt loses the lock, so it is repeated while the lock is held, for up to one TTL. */
  async #store(words: Words, isAtMostOnce = false): Promise<void> {
    const { lease } = this.#grant;
    const end = now() + lease.ttlMs;
    const doubtDeadline = (): number => (this.loss ? 0 : Math.min(lease.deadline, end));
    const exchange = new Exchange(this.#pool, { isAtMostOnce, doubtDeadline });
    this.#unsettledWrites++;
    try {
      await exchange.send(words);
    } catch (error) {
      throw this.#loseIfFatal(this.#failureOfWrite(error as Error, exchange.isInDoubt));
    }
    if (!exchange.wasRepeated) {
      this.#unsettledWrites--;
    }
    this.#mayHaveDelayedWrite ||= exchange.isInDoubt && words[0] !== "FG.DELETE";
  }

  #failureOfWrite(cause: Error, isInDoubt: boolean): Error {
    // Even STALE_TOKEN proves nothing then, because a successor may have read the record and deleted it.
    if (isInDoubt) {
      return new InDoubtError("IN_DOUBT", `The write may have been stored: resource=${this.name}. ${cause.message}`);
    }
    return cause instanceof OffsetMismatchError ? new LockLostError(cause.verdict, cause.detail) : cause;
  }

  #mismatch(argument: string): OffsetMismatchError {
    return new OffsetMismatchError(
      "OFFSET_MISMATCH",
      `resource=${this.name} ${argument} nextOffset=${this.nextOffset}`,
    );
  }

  #checkNotReleased(): void {
    if (this.#release) {
      throw this.loss ?? new Error(`The lock is released: resource=${this.name}`);
    }
  }

  #loseIfFatal(error: Error): Error {
    if (error instanceof InDoubtError || error instanceof LockLostError) {
      this.#isLossSeen = true;
      this.#keeper.stop();
      this.#reportLoss(error.verdict, error.detail);
    }
    return error;
  }

  #reportLoss(verdict: string, reason: string): void {
    if (!this.#loss && !this.#ending) {
      const detail = `The lock is lost: resource=${this.name} token=${this.token} reason=${reason}`;
      this.#loss = new LockLostError(verdict, detail);
      this.#aborter?.abort(this.#loss);
    }
  }

  #end(isAwaited = true): Promise<LockLostError | undefined> {
    if (!this.#ending) {
      this.#keeper.checkExpiry();
      this.#keeper.stop();
      if (this.#claim) {
        void this.#claim.#end(isAwaited);
      }
      // The proxy may not know of a deletion, and would tell the next holder that a record keeps the fence.
      const isSettled = this.#unsettledWrites === 0 && !this.#hasDeleted && !this.#loss;
      this.#ending = this.#releaseLease({ isSettled, isAwaited });
      this.#onEnding?.();
    }
    return this.#ending;
  }
}

function copy(payloads: Payload | readonly Payload[]): Buffer[] {
  return Array.from(Array.isArray(payloads) ? payloads : [payloads], bytesOf);
}

/**
 * Runs a job, and then releases what it has held. The job's failure comes before that of the release.
 * @internal
 */
export async function runJob<Held extends Pick<HeldLock, "members" | "release">, T>(
  held: Held,
  job: (held: Held) => T | Promise<T>,
): Promise<T> {
  let result: T;
  try {
    result = await runInside(held.members, () => job(held));
  } catch (error) {
    await held.release().catch(() => undefined);
    throw error;
  }
  await held.release();
  return result;
}
