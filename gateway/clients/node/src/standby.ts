import { join } from "node:path";
import { clearTimeout, setTimeout } from "node:timers";
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from "node:worker_threads";
import type { Lease } from "./lease.js";
import type { Pool } from "./pool.js";
import { warn } from "./runtime.js";
import type { Settings } from "./url.js";

export type Request =
  | { kind: "setPool"; poolId: number; settings: Settings }
  | { kind: "forgetPool"; poolId: number }
  | { kind: "keepLease"; leaseId: number; poolId: number; lease: Lease }
  | { kind: "forgetLease"; leaseId: number };

export interface Report {
  leaseId: number;
  lease: Lease;
  loss?: { verdict: string; detail: string };
}

/** How long the thread outlives the last gate, so that a program with a gate per job starts only one. */
const LINGER_MS = 5000;

/**
 * Controls the worker thread that renews leases while the event loop is blocked. All gates share it. It connects only
 * when a renewal is late, and does not keep the process alive.
 */
class Standby {
  readonly #pools = new WeakMap<Pool, { poolId: number; moves?: number }>();
  readonly #dropped = new FinalizationRegistry(this.#removePool.bind(this));
  readonly #poolIds = new Set<number>();
  readonly #listeners = new Map<number, (report: Report) => void>();
  #nextPoolId = 0;
  #thread: { worker: Worker; port: MessagePort } | undefined;
  #linger: NodeJS.Timeout | undefined;
  #hasFailed = false;

  /** Adds a lease, or replaces it after a renewal. */
  keepLease(leaseId: number, pool: Pool, lease: Lease, listener: (report: Report) => void): void {
    const known = this.#pools.get(pool) ?? this.#addPool(pool);
    // The thread's own connection may be the only other one with a login.
    if (known.moves !== pool.moves && !pool.former.connection) {
      known.moves = pool.moves;
      this.#post({ kind: "setPool", poolId: known.poolId, settings: pool.currentSettings() });
    }
    this.#listeners.set(leaseId, listener);
    this.#post({ kind: "keepLease", leaseId, poolId: known.poolId, lease });
  }

  forgetLease(leaseId: number): void {
    if (this.#listeners.delete(leaseId)) {
      this.#post({ kind: "forgetLease", leaseId });
    }
  }

  forgetPool(pool: Pool): void {
    const known = this.#pools.get(pool);
    if (known) {
      this.#removePool(known.poolId);
    }
  }

  /** Delivers the thread's reports, without the event loop. */
  poll(): void {
    let received;
    while (this.#thread && (received = receiveMessageOnPort(this.#thread.port))) {
      const report = received.message as Report;
      this.#listeners.get(report.leaseId)?.(report);
    }
  }

  #addPool(pool: Pool): { poolId: number; moves?: number } {
    const known = { poolId: this.#nextPoolId++ };
    this.#pools.set(pool, known);
    this.#poolIds.add(known.poolId);
    this.#dropped.register(pool, known.poolId);
    clearTimeout(this.#linger);
    if (!this.#thread && !this.#hasFailed) {
      this.#start();
    }
    return known;
  }

  #removePool(poolId: number): void {
    if (!this.#poolIds.delete(poolId)) {
      return;
    }
    this.#post({ kind: "forgetPool", poolId });
    if (this.#poolIds.size === 0) {
      this.#linger = setTimeout(this.#stop.bind(this), LINGER_MS).unref();
    }
  }

  #post(request: Request): void {
    this.#thread?.port.postMessage(request);
  }

  #start(): void {
    try {
      const { port1, port2 } = new MessageChannel();
      // Some of the application's flags, such as --input-type, would keep the file from loading.
      const options = { workerData: port2, transferList: [port2], execArgv: [] };
      const worker = new Worker(join(__dirname, "standby-thread.js"), options);
      worker.on("error", this.#onFailure.bind(this)).unref();
      this.#thread = { worker, port: port1 };
    } catch (error) {
      this.#onFailure(error);
    }
  }

  #stop(): void {
    void this.#thread?.worker.terminate();
    this.#thread = undefined;
  }

  #onFailure(error: unknown): void {
    this.#hasFailed = true;
    this.#stop();
    warn(
      "The renewal thread is not running, so a blocked event loop can lose a lock. " +
        `If you use a bundler, mark the package fencegate as external: cause=${String(error)}`,
    );
  }
}

export const standby = new Standby();
