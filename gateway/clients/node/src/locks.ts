import { randomUUID } from "node:crypto";
import { FencegateError, LockTakenError, UnreachableError } from "./errors.js";
import { BLOCK_MS, Exchange, now } from "./exchange.js";
import { HeldLock, type Lease, renew } from "./held.js";
import type { Pool } from "./pool.js";
import { DAY_MS, type Settings } from "./url.js";

export interface LockOptions {
  /** How long a holder that has died keeps the lock. The default is the URL's `ttl`. */
  ttlMs?: number;
  /** The longest wait, which may be 0. Without one, the call also waits through outages. */
  timeoutMs?: number;
  /** It cancels the wait, and has no effect on a lock that is held. */
  signal?: AbortSignal;
}

type Request = ["ID", string, "SERIAL", number];
type Grant = [ticket: Buffer, token: Buffer, nextOffset: number];

/** How long a timed acquire awaits the verdict after its time has passed. */
const GRACE_MS = 1000;
const STARTS_AGAIN = ["LEASE_LOST", "STALE_TOKEN", "WAIT_CANCELLED", "REQUEST_TOO_OLD"];
const STARTS_MAX = 3;

/**
 * Lends request IDs. The sequencer tracks a limited number, and gives one lease to all acquires of a name with one. So
 * an ID is reused, but for the same name only after the end of that lease and of its commands is certain.
 */
class Ids {
  readonly #prefix = randomUUID();
  readonly #lent = new Map<string, Set<number>>();

  take(name: string): [id: string, giveBack: () => void] {
    const lent = this.#lent.get(name) ?? new Set();
    let index = 0;
    while (lent.has(index)) {
      index++;
    }
    this.#lent.set(name, lent.add(index));
    const giveBack = (): void => {
      if (lent.delete(index) && lent.size === 0) {
        this.#lent.delete(name);
      }
    };
    return [`${this.#prefix}-${index}`, giveBack];
  }
}

/** Acquires the locks of one gate, and ends them when it closes. */
export class Locks {
  #ids = new Ids();
  readonly #held = new Set<HeldLock>();
  readonly #unfinished = new Set<Promise<unknown>>();
  #serial = 0;
  #outageUntil = 0;

  constructor(
    private readonly pool: Pool,
    private readonly settings: Settings,
  ) {}

  /** The signal must abort before {@link close}. */
  acquire(name: string, options: LockOptions, signal: AbortSignal): Promise<HeldLock> {
    return this.#track(this.#acquire(name, options, signal));
  }

  async close(): Promise<void> {
    while (this.#unfinished.size > 0) {
      await Promise.allSettled(this.#unfinished);
    }
    await Promise.allSettled(
      [...this.#held].map((held) => {
        held.lose("LEASE_LOST", "the gate was closed");
        return held.release();
      }),
    );
  }

  #track<T>(work: Promise<T>): Promise<T> {
    this.#unfinished.add(work);
    return work.finally(() => this.#unfinished.delete(work));
  }

  async #acquire(name: string, options: LockOptions, signal: AbortSignal): Promise<HeldLock> {
    const { ttlMs = this.settings.ttlMs, timeoutMs = Infinity } = options;
    if (!(ttlMs >= 50 && ttlMs <= DAY_MS && timeoutMs >= 0)) {
      throw new RangeError(`ttlMs must be 50 to ${DAY_MS}, and timeoutMs not negative: ${ttlMs}, ${timeoutMs}`);
    }
    signal.throwIfAborted();
    const end = now() + timeoutMs;
    const deadline = end + (timeoutMs === 0 ? this.settings.timeoutMs : GRACE_MS);
    const exchange = new Exchange(this.pool, deadline, this.settings.timeoutMs / 3, signal);
    const ids = this.#ids;
    const [id, giveBack] = ids.take(name);
    for (let failures = 0; ;) {
      const request: Request = ["ID", id, "SERIAL", this.#serial++];
      const startedAt = now();
      const waitMs = Math.ceil(Math.min(Math.max(end - startedAt, 0), DAY_MS));
      try {
        const lease = await this.#awaitGrant(exchange, name, Math.round(ttlMs), waitMs, request);
        signal.throwIfAborted();
        if (lease) {
          return this.#keep(lease, giveBack);
        }
        if (waitMs < DAY_MS) {
          throw new LockTakenError(timeoutMs ? "WAIT_TIMED_OUT" : "DENIED", `The lock is taken: resource=${name}`);
        }
      } catch (error) {
        if (error instanceof LockTakenError && now() < deadline && failures === 0) {
          giveBack();
          throw error;
        }
        // Only failures in quick succession count, so that a standby outlasts any number of outages.
        failures = now() - startedAt < this.settings.timeoutMs ? failures + 1 : 1;
        if (!(error instanceof FencegateError && STARTS_AGAIN.includes(error.verdict)) || failures === STARTS_MAX) {
          void this.#track(this.#cancel(name, request, giveBack));
          throw error;
        }
      } finally {
        // A delayed copy of an acquire is harmless only until later commands of its ID evict its response.
        if (exchange.isInDoubt && ids === this.#ids) {
          this.#ids = new Ids();
        }
      }
    }
  }

  async #awaitGrant(
    exchange: Exchange,
    name: string,
    ttlMs: number,
    waitMs: number,
    request: Request,
  ): Promise<Lease | null> {
    // A number is the position in the queue.
    let reply: Grant | number | null = 0;
    while (typeof reply === "number" && now() < exchange.deadline) {
      reply = await exchange.send<Grant | number | null>(
        ["FG.ACQUIRE", name, ttlMs, "WAIT", waitMs, ...request, "BLOCK", BLOCK_MS],
        waitMs ? BLOCK_MS : 0,
      );
    }
    if (!Array.isArray(reply)) {
      return null;
    }
    const [ticket, token, nextOffset] = reply;
    const lease = { name, ttlMs, ticket, token: BigInt(token.toString()), nextOffset, sentAt: exchange.sentAt };
    if (now() >= lease.sentAt + ttlMs / 3) {
      await renew(lease, exchange);
    }
    return lease;
  }

  #keep(lease: Lease, giveBack: () => void): HeldLock {
    const held = new HeldLock(lease, this.pool, this.settings.timeoutMs, (hasEnded) => {
      this.#held.delete(held);
      if (hasEnded) {
        giveBack();
      }
    });
    this.#held.add(held);
    return held;
  }

  async #cancel(name: string, request: Request, giveBack: () => void): Promise<void> {
    const exchange = Exchange.within(this.pool, this.settings.timeoutMs);
    // In an outage each attempt would use up an ID. A lease that nobody cancels expires.
    if (now() >= this.#outageUntil) {
      await exchange.send(["FG.CANCEL", name, ...request]).catch((error: unknown) => {
        if (error instanceof UnreachableError) {
          this.#outageUntil = now() + this.settings.timeoutMs;
        }
      });
    }
    // A delayed copy of the cancellation could release a later lease.
    if (!exchange.wasRepeated) {
      giveBack();
    }
  }
}
