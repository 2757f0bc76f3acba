import { clearTimeout } from "node:timers";
import { Cancellation } from "./cancellation.js";
import { Exchange } from "./exchange.js";
import type { Pool } from "./pool.js";
import { now, timerAt } from "./runtime.js";

/** What a thread needs to renew a lease. */
export interface Lease {
  ticket: string;
  readonly ttlMs: number;
  /** The TTL of the acquire, which also covers the minimum hold time. */
  readonly grantedTtlMs: number;
  /** The lease lasts at least until then. */
  deadline: number;
}

type Renewed = [remainingMs: number, ticket: Buffer];

export function renewalTime(lease: Lease): number {
  return lease.deadline - (lease.ttlMs * 2) / 3;
}

/** Makes a lease last for a TTL from now, unless it already lasts longer. */
export async function renew(lease: Lease, exchange: Exchange, ttlMs = lease.ttlMs): Promise<void> {
  const option = ttlMs === lease.grantedTtlMs ? [] : ["TTL", ttlMs];
  const [remainingMs, ticket] = await exchange.send<Renewed>(["FG.RENEW", lease.ticket, ...option]);
  lease.ticket = ticket.toString();
  lease.deadline = Math.max(lease.deadline, exchange.sentAt + Math.min(ttlMs, remainingMs));
}

export interface RenewalListener {
  /** It is called before each renewal. */
  hasExpired(): boolean;
  onRenewed(): void;
  onFailure(error: Error): void;
}

/** Renews a lease on this thread, until it is stopped or the lease has expired. */
export class Renewer {
  #timer: NodeJS.Timeout | undefined;
  #running: AbortController | undefined;
  #isStopped = false;

  constructor(
    private readonly pool: Pool,
    private readonly lease: Lease,
    private readonly listener: RenewalListener,
  ) {
    pool.former.addLease();
  }

  startAt(time: number): void {
    this.#timer = timerAt(time, () => void this.#renew());
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#running?.abort();
    if (!this.#isStopped) {
      this.#isStopped = true;
      this.pool.former.removeLease();
    }
  }

  async #renew(): Promise<void> {
    if (this.listener.hasExpired()) {
      this.stop();
      return;
    }
    const { deadline, ttlMs } = this.lease;
    const { signal } = (this.#running = new AbortController());
    const timeoutMs = Math.min(this.pool.timeoutMs, ttlMs);
    try {
      await renew(this.lease, new Exchange(this.pool, { timeoutMs, deadline, cancellation: new Cancellation(signal) }));
      signal.throwIfAborted();
      this.startAt(renewalTime(this.lease));
      this.listener.onRenewed();
    } catch (error) {
      if (!signal.aborted) {
        this.startAt(now() + ttlMs / 10);
        this.listener.onFailure(error as Error);
      }
    }
  }
}
