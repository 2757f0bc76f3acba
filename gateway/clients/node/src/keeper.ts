import { clearTimeout } from "node:timers";
import { LockLostError } from "./errors.js";
import { type Lease, type RenewalListener, renewalTime, Renewer } from "./lease.js";
import type { Pool } from "./pool.js";
import { now, timerAt } from "./runtime.js";
import { type Report, standby } from "./standby.js";

let keepers = 0;

/** Reports the end of a lease, and may renew it until then. Its timer keeps the process alive. */
export class Keeper implements RenewalListener {
  readonly #id = keepers++;
  #renewer: Renewer | undefined;
  #timer: NodeJS.Timeout | undefined;
  #failure: string | undefined;
  #isStopped = false;

  constructor(
    private readonly pool: Pool,
    private readonly lease: Lease,
    private readonly onLost: (verdict: string, reason: string) => void,
  ) {
    this.#watchDeadline();
  }

  get isRenewing(): boolean {
    return this.#renewer !== undefined;
  }

  startRenewing(): void {
    this.#renewer = new Renewer(this.pool, this.lease, this);
    this.#renewer.startAt(renewalTime(this.lease));
    this.onRenewed();
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
    this.#renewer?.stop();
    standby.forgetLease(this.#id);
  }

  /** Reads the clock and the standby's reports, so that it is right even while the event loop is blocked. */
  checkExpiry(): void {
    standby.poll();
    if (!this.#isStopped && now() >= this.lease.deadline) {
      const failure = this.#failure ?? this.pool.lanes.renew.failure ?? "none";
      const unconfirmed = `no renewal was confirmed in time (last failure: ${failure})`;
      this.#lose("LEASE_LOST", this.isRenewing ? unconfirmed : "its TTL has passed, and it is not renewed");
    }
  }

  hasExpired(): boolean {
    this.checkExpiry();
    return this.#isStopped;
  }

  onRenewed(): void {
    this.#failure = undefined;
    standby.keepLease(this.#id, this.pool, this.lease, this.#onReport.bind(this));
  }

  onFailure(error: Error): void {
    this.#failure = error.message;
    if (error instanceof LockLostError) {
      this.#lose(error.verdict, error.detail);
    }
  }

  #onReport({ lease, loss }: Report): void {
    if (loss) {
      this.#lose(loss.verdict, loss.detail);
    } else if (lease.deadline > this.lease.deadline) {
      Object.assign(this.lease, lease);
    }
  }

  #watchDeadline(): void {
    this.#timer = timerAt(this.lease.deadline, () => {
      if (!this.hasExpired()) {
        this.#watchDeadline();
      }
    });
  }

  #lose(verdict: string, reason: string): void {
    this.stop();
    this.onLost(verdict, reason);
  }
}
