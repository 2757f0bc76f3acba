import type { Cancellation } from "./cancellation.js";
import { hasVerdict, LockTakenError, UnreachableError } from "./errors.js";
import { Exchange } from "./exchange.js";
import { POLL_MS } from "./lanes.js";
import { type Lease, renew, renewalTime } from "./lease.js";
import type { Pool } from "./pool.js";
import { DAY_MS, now } from "./runtime.js";
import type { Limiter } from "./limiter.js";

export type RequestId = ["ID", string, "SERIAL", number];

export interface Terms {
  ttlMs: number;
  timeoutMs: number;
  minimumHoldMs: number;
  renew: boolean;
  tryDeadline: number | undefined;
}

export interface Grant {
  name: string;
  token: bigint;
  nextOffset: number;
  lease: Lease;
  /** When the minimum hold time ends. */
  holdUntil: number;
}

type Granted = [ticket: Buffer, token: Buffer, nextOffset: number];

/** How long a timed acquire awaits the verdict after its time has passed. */
export const GRACE_MS = 1000;

/** One call that waits for a lock. */
export class Acquire {
  readonly exchange: Exchange;
  readonly #calledAt = now();
  readonly #end: number;

  constructor(
    private readonly pool: Pool,
    readonly name: string,
    readonly terms: Terms,
    readonly cancellation: Cancellation,
  ) {
    this.#end = this.#calledAt + terms.timeoutMs;
    const deadline = this.isTry ? terms.tryDeadline : this.#end + GRACE_MS;
    this.exchange = new Exchange(pool, { deadline, cancellation });
  }

  get isTry(): boolean {
    return this.terms.timeoutMs === 0;
  }

  /** The rest of the wait, as far as one request can cover it. */
  get waitMs(): number {
    return Math.ceil(Math.min(Math.max(this.#end - now(), 0), DAY_MS));
  }

  /** Waits behind the gate's other acquires of the name, and returns the limiter that has admitted it. */
  async awaitTurn(turnsOf: (kind: "wait" | "try") => Limiter): Promise<Limiter> {
    if (!this.isTry) {
      const waits = turnsOf("wait");
      if (await waits.take(() => this.#end, this.cancellation)) {
        return waits;
      }
    }
    // A wait that has ended in the gate becomes a try, because only a reply shows that this is no outage.
    const tries = turnsOf("try");
    const lane = this.pool.lanes.acquire;
    const deadline = (): number =>
      this.isTry
        ? (this.terms.tryDeadline ?? Math.max(this.#calledAt, lane.verdictAt) + this.pool.timeoutMs)
        : this.exchange.deadline;
    if (await tries.take(deadline, this.cancellation)) {
      this.exchange.deadline = deadline();
      return tries;
    }
    if (!this.isTry && !lane.failure && lane.verdictAt > this.#end) {
      throw lane.withheld ?? this.taken();
    }
    throw new UnreachableError("UNREACHABLE", lane.failure ?? `Earlier acquires have no reply: resource=${this.name}`);
  }

  /** Returns null if the sequencer has ended the wait. After an error, the request may still be queued or granted. */
  async request(id: RequestId, waitMs: number, isInBurst: boolean, nextId: () => RequestId): Promise<Grant | null> {
    const grantedTtlMs = Math.max(this.terms.ttlMs, this.terms.minimumHoldMs);
    const blockEnd = this.#end + GRACE_MS / 2;
    // A poll goes through the window, and shows an unusable proxy sooner.
    for (let mayBlock = waitMs >= this.pool.timeoutMs && !isInBurst; ; mayBlock = true) {
      const blockMs = mayBlock ? Math.ceil(Math.min(blockEnd - now(), this.pool.nextBlockMs("FG.ACQUIRE"))) : 0;
      const reply = await this.exchange.send<Granted | number | null>(
        ["FG.ACQUIRE", this.name, grantedTtlMs, "WAIT", waitMs, ...id],
        Math.max(blockMs, POLL_MS),
      );
      // A number is the position in the queue.
      if (typeof reply !== "number") {
        return reply && this.#accept(reply, grantedTtlMs);
      }
      if (now() >= blockEnd) {
        await this.#checkGrantDelay(nextId(), grantedTtlMs);
        throw this.taken();
      }
    }
  }

  taken(): LockTakenError {
    return new LockTakenError(this.isTry ? "DENIED" : "WAIT_TIMED_OUT", `The lock is taken: resource=${this.name}`);
  }

  /** A position in the queue shows no holder, so this tries once. Cancelling the wait releases what that gets. */
  async #checkGrantDelay(id: RequestId, ttlMs: number): Promise<void> {
    await this.exchange.send(["FG.ACQUIRE", this.name, ttlMs, "WAIT", 0, ...id]).catch((error: unknown) => {
      if (!hasVerdict(error, "UNREACHABLE")) {
        throw error;
      }
    });
  }

  async #accept([ticket, token, nextOffset]: Granted, grantedTtlMs: number): Promise<Grant> {
    const { ttlMs, minimumHoldMs } = this.terms;
    const holdUntil = now() + minimumHoldMs;
    const lease = { ticket: ticket.toString(), ttlMs, grantedTtlMs, deadline: this.exchange.sentAt + ttlMs };
    this.exchange.deadline = Math.max(this.exchange.deadline, now() + GRACE_MS);
    if (this.isTry && minimumHoldMs > 0) {
      await this.#checkTick(lease);
    }
    // Without renewals, the time in the queue would be missing from the TTL for good.
    if (now() >= (this.terms.renew ? renewalTime(lease) : lease.deadline - ttlMs * 0.99)) {
      await renew(lease, this.exchange);
    }
    return { name: this.name, token: BigInt(token.toString()), nextOffset, lease, holdUntil };
  }

  /** Refuses a grant that is so late that another host may have run this tick's job, and its minimum has passed. */
  async #checkTick(lease: Lease): Promise<void> {
    const { minimumHoldMs } = this.terms;
    const delayMs = now() - this.#calledAt;
    if (delayMs <= minimumHoldMs / 10) {
      return;
    }
    const lastEnd = await this.exchange
      .send<[agoMs: number, isExact: number] | null>(["FG.LASTEND", lease.ticket])
      .catch(() => null);
    this.cancellation.throwIfAborted();
    if (lastEnd && lastEnd[0] >= now() - this.#calledAt) {
      return;
    }
    if (lastEnd?.[1] === 1) {
      throw this.taken();
    }
    if (delayMs > Math.max(minimumHoldMs / 2, lastEnd ? 100 : 1000)) {
      const values = `resource=${this.name} delayMs=${Math.round(delayMs)} minimumHoldMs=${minimumHoldMs}`;
      throw new UnreachableError("UNREACHABLE", `The grant is so late that the job may have run elsewhere: ${values}`);
    }
  }
}
