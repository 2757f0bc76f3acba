import { randomUUID } from "node:crypto";
import { setTimeout } from "node:timers";
import { Acquire, type Grant, type RequestId, type Terms } from "./acquire.js";
import { checkRange, checkType } from "./arguments.js";
import type { Cancellation } from "./cancellation.js";
import { hasVerdict, LockLostError, UnreachableError } from "./errors.js";
import { Exchange } from "./exchange.js";
import { HeldLock } from "./held.js";
import { enclosingLocks } from "./nesting.js";
import type { Pool } from "./pool.js";
import { release } from "./release.js";
import { DAY_MS, now, waitAtMost } from "./runtime.js";
import { Limiter } from "./limiter.js";
import { standby } from "./standby.js";
import { TTL_MIN_MS } from "./url.js";

export interface LockOptions {
  /** How long a holder that has died keeps the lock. The default is the URL's `ttl`. */
  ttlMs?: number;
  /** The longest wait, which may be 0. Without one, the call also waits through outages. */
  timeoutMs?: number;
  /** How long after the grant the lock stays taken, even if it is released earlier. `lead` does not take it. */
  minimumHoldMs?: number;
  /** With false, the lock is lost after its TTL, unless `extend` is called. `lead` does not take it. */
  renew?: boolean;
  /** It cancels the wait, and has no effect on a lock that is held. */
  signal?: AbortSignal;
}

/** @internal */
export interface AcquireOptions extends LockOptions {
  /** Until when a timeout of 0 waits for a server, instead of the URL's `timeout`. */
  tryDeadline?: number;
}

const STARTS_AGAIN = ["LEASE_LOST", "STALE_TOKEN", "WAIT_CANCELLED", "REQUEST_TOO_OLD"];
const STARTS_MAX = 3;
/** Concurrent acquires of one name need an ID each, so any more wait in the gate. */
export const ACQUIRES_PER_NAME = 32;
/** With more acquires in progress, a new one goes through its lane's window before it blocks. */
const BURST_SIZE = 32;
/** How long closing waits for writes and jobs, and then again for releases. */
const CLOSE_STEP_MS = 3000;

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

/**
 * Acquires the locks of one gate, and ends them when it closes.
 * @internal
 */
export class Locks {
  /** When the waiting calls of each semaphore joined its queue. */
  readonly queued = new Map<string, number[]>();
  #ids = new Ids();
  readonly #held = new Set<HeldLock>();
  readonly #unfinished = new Set<Promise<unknown>>();
  readonly #turns = new Map<string, Limiter>();
  /** The latest release of each name that is running in the background. */
  readonly #unawaited = new Map<string, Promise<unknown>>();
  #acquiring = 0;
  #serial = 0;
  /** The highest token that was released as settled. */
  #settledToken = 0n;
  #outageUntil = 0;

  constructor(
    private readonly pool: Pool,
    readonly defaultTtlMs: number,
  ) {}

  /** It must be cancelled before {@link close}. A job's lease outlasts the gate, until the job has returned. */
  acquire(name: string, options: AcquireOptions, cancellation: Cancellation, isForJob: boolean): Promise<HeldLock> {
    const terms = this.#termsOf(options);
    const limited = terms.timeoutMs === Infinity ? this.limitIfOwn([name], cancellation) : cancellation;
    return this.#track(this.#acquireInTurn(new Acquire(this.pool, name, terms, limited), isForJob));
  }

  /**
   * Limits a wait for any of these locks if the caller's own jobs hold them all. It does not fail at once, because a
   * job may start an acquire without awaiting it.
   */
  limitIfOwn(names: string[], cancellation: Cancellation): Cancellation {
    const own = enclosingLocks().filter((held) => this.#held.has(held) && names.includes(held.name));
    if (own.length < names.length) {
      return cancellation;
    }
    const aborter = new AbortController();
    const abortIfKept = (): void => {
      if (own.every((held) => held.isKept)) {
        const advice =
          "Locks are not reentrant; pass on the HeldLock, or set timeoutMs if the job does not await this.";
        aborter.abort(new Error(`The call is waiting for its own job's lock: resource=${names.join()}. ${advice}`));
      }
    };
    setTimeout(abortIfKept, this.pool.timeoutMs).unref();
    return cancellation.or(aborter.signal);
  }

  /** Ends the locks, and then closes the pool. What takes too long continues in the background. */
  async close(): Promise<void> {
    const stopped = Promise.all([...this.#held].map((held) => held.close(CLOSE_STEP_MS)));
    void stopped.then(() => this.#closePool());
    await waitAtMost(stopped, CLOSE_STEP_MS);
    await waitAtMost(this.#awaitUnfinished(), CLOSE_STEP_MS);
  }

  /** Releases continue for as long as they get verdicts. In an outage, they must not keep the process alive. */
  async #closePool(): Promise<void> {
    let since;
    do {
      since = now();
      await waitAtMost(this.#awaitUnfinished(), 2 * CLOSE_STEP_MS);
    } while (this.#unfinished.size > 0 && this.pool.lanes.release.verdictAt > since);
    standby.forgetPool(this.pool);
    this.pool.close();
  }

  #termsOf(options: AcquireOptions): Terms {
    const { ttlMs = this.defaultTtlMs, timeoutMs = Infinity, minimumHoldMs = 0, renew = true, tryDeadline } = options;
    checkRange("ttlMs", ttlMs, TTL_MIN_MS, DAY_MS);
    checkRange("timeoutMs", timeoutMs, 0, Infinity);
    checkRange("minimumHoldMs", minimumHoldMs, 0, DAY_MS);
    checkType("renew", renew, "boolean");
    return { ttlMs: Math.round(ttlMs), timeoutMs, minimumHoldMs: Math.ceil(minimumHoldMs), renew, tryDeadline };
  }

  #track<T>(work: Promise<T>): Promise<T> {
    this.#unfinished.add(work);
    return work.finally(() => this.#unfinished.delete(work));
  }

  async #awaitUnfinished(): Promise<void> {
    while (this.#unfinished.size > 0) {
      await Promise.allSettled(this.#unfinished);
    }
  }

  #turnsOf(key: string): Limiter {
    const turns = this.#turns.get(key) ?? new Limiter(ACQUIRES_PER_NAME, () => this.#turns.delete(key));
    this.#turns.set(key, turns);
    return turns;
  }

  async #acquireInTurn(acquire: Acquire, isForJob: boolean): Promise<HeldLock> {
    const releasing = this.#unawaited.get(acquire.name);
    // A try that overtook the release would find the lock taken. Any other acquire may share its commit.
    if (acquire.isTry && releasing) {
      await acquire.cancellation.race(waitAtMost(releasing, Math.max(acquire.exchange.deadline - now(), 0)));
    }
    const turns = await acquire.awaitTurn((kind) => this.#turnsOf(`${kind} ${acquire.name}`));
    this.#acquiring++;
    try {
      return await this.#acquire(acquire, isForJob);
    } finally {
      this.#acquiring--;
      turns.give();
    }
  }

  async #acquire(acquire: Acquire, isForJob: boolean): Promise<HeldLock> {
    const { name, exchange } = acquire;
    const ids = this.#ids;
    const [id, giveBack] = ids.take(name);
    const nextId = (): RequestId => ["ID", id, "SERIAL", this.#serial++];
    let tokenFloor = this.#settledToken;
    for (let failures = 0; ;) {
      const request = nextId();
      const startedAt = now();
      const { waitMs } = acquire;
      let hasEnded = false;
      try {
        const grant = await acquire.request(request, waitMs, this.#acquiring > BURST_SIZE, nextId);
        acquire.cancellation.throwIfAborted();
        if (grant && grant.token <= tokenFloor) {
          // The sequencer may have lost its settled release, and a successor may rely on that.
          tokenFloor = grant.token;
          await exchange.send(["FG.RELEASE", grant.lease.ticket]);
          throw new LockLostError("LEASE_LOST", `The sequencer has repeated an old token: resource=${name}`);
        }
        if (grant) {
          return this.#keep(grant, { isRenewed: acquire.terms.renew, isForJob }, giveBack);
        }
        if (waitMs < DAY_MS) {
          hasEnded = failures === 0 && now() < exchange.deadline;
          throw acquire.taken();
        }
      } catch (error) {
        // A cancellation needs the same right, and the server would log a second refusal.
        const isForbidden = hasVerdict(error, "NOT_ALLOWED") && !exchange.wasRepeated;
        if (hasEnded || isForbidden || exchange.sentAt === 0) {
          giveBack();
          throw error;
        }
        if (waitMs === DAY_MS && hasVerdict(error, "GRANTS_WITHHELD")) {
          continue;
        }
        // Only failures in quick succession count, so that a candidate outlasts any number of outages.
        failures = now() - startedAt < this.pool.timeoutMs ? failures + 1 : 1;
        if (!hasVerdict(error, ...STARTS_AGAIN) || failures === STARTS_MAX) {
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

  #keep(grant: Grant, use: { isRenewed: boolean; isForJob: boolean }, giveBack: () => void): HeldLock {
    const held: HeldLock = new HeldLock(this.pool, grant, use, ({ isSettled, isAwaited }) => {
      this.#held.delete(held);
      if (isSettled && grant.token > this.#settledToken) {
        this.#settledToken = grant.token;
      }
      const released = this.#track(release(this.pool, grant, isSettled, giveBack));
      if (!isAwaited) {
        void this.#trackUnawaited(grant.name, released);
      }
      return released;
    });
    this.#held.add(held);
    return held;
  }

  async #trackUnawaited(name: string, released: Promise<unknown>): Promise<void> {
    this.#unawaited.set(name, released);
    await released;
    if (this.#unawaited.get(name) === released) {
      this.#unawaited.delete(name);
    }
  }

  async #cancel(name: string, request: RequestId, giveBack: () => void): Promise<void> {
    const exchange = new Exchange(this.pool);
    // In an outage each attempt would use up an ID. A lease that nobody cancels expires.
    if (now() >= this.#outageUntil || this.pool.lanes.acquire.failure === undefined) {
      await exchange.send(["FG.CANCEL", name, ...request]).catch((error: unknown) => {
        if (error instanceof UnreachableError) {
          this.#outageUntil = now() + this.pool.timeoutMs;
        }
      });
    }
    // A delayed copy of the cancellation could release a later lease.
    if (!exchange.wasRepeated) {
      giveBack();
    }
  }
}
