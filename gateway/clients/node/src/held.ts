import { bytesOf, checkOptions } from "./arguments.js";
import { FencegateError, InDoubtError, LockLostError, OffsetMismatchError } from "./errors.js";
import { Exchange, now, warn } from "./exchange.js";
import type { Pool } from "./pool.js";

/** A record's content. A string is stored as UTF-8. */
export type Payload = string | Uint8Array;

/** @internal */
export interface Lease {
  name: string;
  ttlMs: number;
  ticket: Buffer;
  token: bigint;
  nextOffset: number;
  /** When the command that last confirmed it was sent. */
  sentAt: number;
}

/** @internal */
export async function renew(lease: Lease, exchange: Exchange): Promise<void> {
  const [remainingMs, ticket] = await exchange.send<[number, Buffer]>(["FG.RENEW", lease.ticket]);
  lease.ticket = ticket;
  lease.sentAt = exchange.sentAt - Math.max(0, lease.ttlMs - remainingMs);
}

/** A lock that is renewed in the background until it is released or lost. */
export class HeldLock {
  readonly #lease: Lease;
  readonly #pool: Pool;
  readonly #timeoutMs: number;
  readonly #onReleased: (hasEnded: boolean) => void;
  #loss: LockLostError | undefined;
  /** It is created at its first use, because that is slow and most locks never need it. */
  #aborter: AbortController | undefined;
  #timer: NodeJS.Timeout | undefined;
  #writes: Promise<unknown> = Promise.resolve();
  #release: Promise<void> | undefined;
  #isRenewed = true;
  #isLossSeen = false;
  #renewalFailure = "none";

  /** @internal */
  constructor(lease: Lease, pool: Pool, timeoutMs: number, onReleased: (hasEnded: boolean) => void) {
    this.#lease = lease;
    this.#pool = pool;
    this.#timeoutMs = timeoutMs;
    this.#onReleased = onReleased;
    this.#renewAt(lease.sentAt + lease.ttlMs / 3);
  }

  get name(): string {
    return this.#lease.name;
  }

  /** The fencing token, which is higher than that of every earlier holder. */
  get token(): bigint {
    return this.#lease.token;
  }

  /** The offset that the next record gets, after the writes that have completed. */
  get nextOffset(): number {
    return this.#lease.nextOffset;
  }

  /** False once the lock is released or lost. It reads the clock, so it is right even after a blocked event loop. */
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
    if (now() >= this.#deadline) {
      this.lose("LEASE_LOST", `no renewal was confirmed in time (last failure: ${this.#renewalFailure})`);
    }
    return this.#loss;
  }

  /**
   * Appends all payloads exactly once, or none, and returns the first one's offset. Writes are stored in call order.
   * It fails with `OffsetMismatchError` unless that offset is `ifNext`, and with `LockLostError` once the lock is lost.
   */
  async write(payloads: Payload | readonly Payload[], options: { ifNext?: number } = {}): Promise<number> {
    checkOptions(options, "ifNext");
    const copies = (Array.isArray(payloads) ? payloads : [payloads]).map(bytesOf);
    if (this.#release) {
      throw this.loss ?? new Error(`The lock is released: resource=${this.name}`);
    }
    const written = this.#writes.then(() => this.#append(copies, options.ifNext));
    this.#writes = written.catch(() => undefined);
    return written;
  }

  /** Awaits the writes, and releases the lock. It fails if that was lost, unless a write or `isHeld` has shown it. */
  release(): Promise<void> {
    const isFirst = this.#release === undefined;
    this.#release ??= this.#writes.then(() => this.#end());
    return isFirst ? this.#release : this.#release.catch(() => undefined);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.release();
  }

  /** @internal */
  lose(verdict: string, reason: string): void {
    if (this.#isRenewed) {
      this.#stopRenewing();
      const detail = `The lock is lost: resource=${this.name} token=${this.token} reason=${reason}`;
      this.#loss = new LockLostError(verdict, detail);
      this.#aborter?.abort(this.#loss);
    }
  }

  get #deadline(): number {
    return this.#lease.sentAt + this.#lease.ttlMs;
  }

  async #append(payloads: Buffer[], ifNext: number | undefined): Promise<number> {
    const offset = this.#lease.nextOffset;
    const loss = this.loss;
    if (loss) {
      this.#isLossSeen = true;
      throw loss;
    }
    // The proxy would take an earlier offset for a repeat, and accept it if the payload were the same.
    if (ifNext !== undefined && ifNext !== offset) {
      throw new OffsetMismatchError("OFFSET_MISMATCH", `resource=${this.name} ifNext=${ifNext} nextOffset=${offset}`);
    }
    const exchange = Exchange.within(this.#pool, this.#timeoutMs);
    try {
      await this.#sendAppend(exchange, offset, payloads);
    } catch (error) {
      throw this.#failureOfAppend(error as Error, exchange.isInDoubt);
    }
    this.#lease.nextOffset = offset + payloads.length;
    return offset;
  }

  /** Giving up a write in doubt loses the lock, so it is repeated while the lock is held, for up to one TTL. */
  async #sendAppend(exchange: Exchange, offset: number, payloads: Buffer[]): Promise<void> {
    const end = now() + this.#lease.ttlMs;
    for (;;) {
      try {
        await exchange.send(["FG.APPEND", this.#lease.ticket, offset, ...payloads]);
        return;
      } catch (error) {
        const isUnresolved = exchange.isInDoubt && error instanceof FencegateError && error.verdict === "UNREACHABLE";
        if (!isUnresolved || this.loss || now() >= end) {
          throw error;
        }
      }
      exchange.deadline = Math.min(now() + this.#timeoutMs, this.#deadline, end);
    }
  }

  #failureOfAppend(cause: Error, isInDoubt: boolean): Error {
    let error = cause;
    // Even STALE_TOKEN proves nothing then, because a successor may have read the record and deleted it.
    if (isInDoubt) {
      error = new InDoubtError("IN_DOUBT", `The write may have been stored: resource=${this.name}. ${cause.message}`);
    } else if (cause instanceof OffsetMismatchError) {
      error = new LockLostError(cause.verdict, cause.detail);
    }
    if (error instanceof InDoubtError || error instanceof LockLostError) {
      this.#isLossSeen = true;
      this.lose(error.verdict, error.detail);
    }
    return error;
  }

  #renewAt(time: number): void {
    clearTimeout(this.#timer);
    if (this.#isRenewed) {
      this.#timer = setTimeout(() => void this.#renew(), Math.max(0, Math.min(time, this.#deadline) - now()));
    }
  }

  async #renew(): Promise<void> {
    if (this.loss) {
      return;
    }
    const { ttlMs } = this.#lease;
    // The exchange ends at the deadline, where the next call of this method finds the lock lost.
    const exchange = new Exchange(this.#pool, this.#deadline, Math.min(this.#timeoutMs, ttlMs) / 3, this.signal);
    try {
      await renew(this.#lease, exchange);
      this.#renewAt(this.#lease.sentAt + ttlMs / 3);
    } catch (error) {
      this.#renewalFailure = (error as Error).message;
      if (error instanceof LockLostError) {
        this.lose(error.verdict, error.detail);
      }
      this.#renewAt(now() + ttlMs / 10);
    }
  }

  #stopRenewing(): void {
    this.#isRenewed = false;
    clearTimeout(this.#timer);
  }

  async #end(): Promise<void> {
    let loss = this.loss;
    this.#stopRenewing();
    const exchange = Exchange.within(this.#pool, Math.min(this.#timeoutMs, Math.max(this.#lease.ttlMs, 1000)));
    let hasEnded = true;
    try {
      await exchange.send(["FG.RELEASE", this.#lease.ticket]);
    } catch (error) {
      if (!(error instanceof LockLostError)) {
        hasEnded = false;
        warn(`A lock was not released, and is left to expire: resource=${this.name} cause=${String(error)}`);
      } else if (!exchange.wasRepeated) {
        loss ??= error;
      }
    }
    this.#onReleased(hasEnded);
    if (loss && !this.#isLossSeen) {
      throw new LockLostError(loss.verdict, `${loss.detail} Writes that have completed are stored.`);
    }
  }
}
