import type { Grant } from "./acquire.js";
import { hasVerdict, LockLostError } from "./errors.js";
import { Exchange } from "./exchange.js";
import type { Pool } from "./pool.js";
import { now, timerAt, warn } from "./runtime.js";

/**
 * Releases a lease, and leaves the rest of its minimum hold time to the sequencer. Returns the loss if the lease had
 * ended before. It calls `onEnded` once the end is certain, which may be later or never.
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
    if (restMs > 0 && hasVerdict(error, "MALFORMED")) {
      // Older servers cannot delay a release. If the gate or the process ends first, the lease expires.
      timerAt(holdUntil, () => {
        new Exchange(pool).send(["FG.RELEASE", lease.ticket]).then(onEnded, (failure: unknown) => {
          if (failure instanceof LockLostError) {
            onEnded();
          }
        });
      }).unref();
    } else {
      warn(`A lock was not released, and is left to expire: resource=${name} cause=${String(error)}`);
    }
  }
  return undefined;
}
