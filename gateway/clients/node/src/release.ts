import type { Grant } from "./acquire.js";
import { hasVerdict, LockLostError } from "./errors.js";
import { Exchange } from "./exchange.js";
import type { Pool } from "./pool.js";
import { now, warn } from "./runtime.js";

/**
 * Releases a lease, and leaves the rest of its minimum hold time to the sequencer. Returns the loss if the lease had
 * ended before. It calls `onEnded` once the end is certain, which may be never.
 *
 * A settled release lets the next holder skip the open, so nothing may be written under the ticket after it.
 */
export async function release(
  pool: Pool,
  grant: Grant,
  isSettled: boolean,
  onEnded: () => void,
): Promise<LockLostError | undefined> {
  const { name, lease, holdUntil } = grant;
  const exchange = new Exchange(pool, { timeoutMs: Math.min(pool.timeoutMs, Math.max(lease.ttlMs, 1000)) });
  const restMs = Math.ceil(holdUntil - now());
  const send = (...option: (string | number)[]): Promise<unknown> =>
    exchange.send(["FG.RELEASE", lease.ticket, ...option]);
  try {
    if (restMs > 0) {
      await send("AFTER", restMs);
    } else if (isSettled) {
      await send("SETTLED").catch((error: unknown) => {
        // A proxy of 0.5.0 does not know the option.
        if (!hasVerdict(error, "MALFORMED")) {
          throw error;
        }
        return send();
      });
    } else {
      await send();
    }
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
