// The worker thread that renews leases while the application's event loop is blocked.
import { type MessagePort, workerData } from "node:worker_threads";
import { LockLostError } from "./errors.js";
import { type Lease, Renewer } from "./lease.js";
import { Pool } from "./pool.js";
import { now } from "./runtime.js";
import type { Report, Request } from "./standby.js";
import type { Settings } from "./url.js";

/** How long requests are left to collect. It is a tenth of the shortest TTL. */
const BATCH_MS = 5;

const port = workerData as MessagePort;
const pools = new Map<number, Pool>();
const kept = new Map<number, { poolId: number; lease: Lease; renewer: Renewer }>();
const neverNotified = new Int32Array(new SharedArrayBuffer(4));
let pause: NodeJS.Immediate | undefined;

function setPool(poolId: number, settings: Settings): void {
  forgetPool(poolId);
  pools.set(poolId, new Pool(settings));
  for (const [leaseId, entry] of [...kept]) {
    if (entry.poolId === poolId) {
      keepLease(leaseId, poolId, entry.lease);
    }
  }
}

function forgetPool(poolId: number): void {
  pools.get(poolId)?.close();
  pools.delete(poolId);
}

function keepLease(leaseId: number, poolId: number, given: Lease): void {
  // The application's thread may not have seen this thread's last renewal.
  const own = kept.get(leaseId)?.lease;
  const lease = own && own.deadline > given.deadline ? own : given;
  forgetLease(leaseId);
  const renewer = new Renewer(pools.get(poolId) as Pool, lease, {
    hasExpired: () => now() >= lease.deadline,
    onRenewed() {
      port.postMessage({ leaseId, lease } satisfies Report);
    },
    onFailure(error) {
      if (error instanceof LockLostError) {
        forgetLease(leaseId);
        port.postMessage({ leaseId, lease, loss: { verdict: error.verdict, detail: error.detail } } satisfies Report);
      }
    },
  });
  kept.set(leaseId, { poolId, lease, renewer });
  // The application's thread renews after a third of the TTL, and then replaces this lease.
  renewer.startAt(lease.deadline - lease.ttlMs / 2);
}

function forgetLease(leaseId: number): void {
  kept.get(leaseId)?.renewer.stop();
  kept.delete(leaseId);
}

/** A blocked thread is not woken for each request, which would cost every lock two context switches. */
function collectRequests(): void {
  pause = undefined;
  Atomics.wait(neverNotified, 0, 0, BATCH_MS);
}

port.on("message", (request: Request) => {
  pause ??= setImmediate(collectRequests);
  switch (request.kind) {
    case "setPool":
      setPool(request.poolId, request.settings);
      break;
    case "forgetPool":
      forgetPool(request.poolId);
      break;
    case "keepLease":
      keepLease(request.leaseId, request.poolId, request.lease);
      break;
    case "forgetLease":
      forgetLease(request.leaseId);
      break;
  }
});
