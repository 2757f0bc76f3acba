import type { Grant } from "./acquire.js";
import { LockLostError } from "./errors.js";
import { Exchange } from "./exchange.js";
import type { Pool } from "./pool.js";
import { now, warn } from "./runtime.js";

/**
 * Releases a lease, and leaves the rest of its minimum hold time to the sequencer. Returns the loss if the lease had
 * ended before. It calls `onEnded` once the end is certain, which may be never.
 */
export async function release(pool: Pool, grant: Grant, onEnded: () => void): Promise<LockLostError | undefined> {
  const { name, lease, holdUntil } = grant;
  const exchange = new Exchange(pool, { timeoutMs: Math.min(pool.timeoutMs, Math.max(lease.ttlMs, 1000)) });
  const restMs = Math.ceil(holdUntil - now());
  try {
    await exchange.send(["FG.RELEASE", lease.ticket, ...(restMs > 0 ? ["AFTER", restMs] : [])]);
    onEnded();
  } catch (error) {
    if (error instanceof LockLostError) {
      onEnded();
      return exchange.wasRepeated ? undefined : error;
    }
    warn(`A lock was not released, and is left to expire: resource=${name} cause=${String(error)}`);
  }
  return undefined;
}
