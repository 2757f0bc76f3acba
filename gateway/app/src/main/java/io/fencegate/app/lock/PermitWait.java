package io.fencegate.app.lock;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Json;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.error.PermitsMismatchException;
import io.fencegate.client.error.WaitCancelledException;
import io.fencegate.client.lease.Lease;
import io.fencegate.client.semaphore.Deadline;
import io.fencegate.client.semaphore.SemaphoreNames;
import io.fencegate.client.semaphore.SlotSemaphore;
import io.fencegate.core.grant.LeaseVerdict;
import java.time.Duration;
import tools.jackson.databind.node.ObjectNode;

/** Acquires the slot of {@code fencegate lock --permits}. Runs on the main thread. */
final class PermitWait {
    private final SemaphoreNames names;
    private int slot = -1;

    PermitWait(final SemaphoreNames names) {
        this.names = names;
    }

    /** Returns the slot's lease, which nobody renews yet. A signal or a timeout throws as for an ordinary lease. */
    Lease acquire(final ClientLocks locks, final Duration ttl, final Duration wait) {
        final SlotSemaphore.Slot<ClientLocks.Held> held;
        try {
            held = new SlotSemaphore<>(locks, names, ttl).acquire(Deadline.after(wait));
        } catch (final InterruptedException signalled) {
            throw new WaitCancelledException(names.name());
        } catch (final PermitsMismatchException mismatch) {
            throw new CommandException(
                    ExitCode.REFUSED,
                    "PERMITS_MISMATCH: the semaphore has another number of permits: " + mismatch.details()
                            + "; use that number, or change it with fencegate permits",
                    details("PERMITS_MISMATCH").put("permits", mismatch.permits()));
        } catch (final IllegalStateException notASemaphore) {
            throw new CommandException(ExitCode.REFUSED, notASemaphore.getMessage());
        }
        if (held == null) {
            throw new LeaseRefusedException(
                    wait.isZero() ? LeaseVerdict.DENIED : LeaseVerdict.WAIT_TIMED_OUT, names.name(), 0);
        }
        slot = held.number();
        return held.lock().handOver();
    }

    /** Returns the error for a verdict that says that all permits stayed taken. */
    CommandException allTaken(final LeaseVerdict verdict) {
        return new CommandException(
                ExitCode.REFUSED,
                verdict + ": all permits are taken or awaited: semaphore=" + names.name() + " permits="
                        + names.permits()
                        + "; fencegate leases shows their holders; try again later, or use a longer --wait",
                details(verdict.name()));
    }

    /** Returns the slot's name once there is one, and until then the semaphore's. */
    String name() {
        return slot < 0 ? names.name() : names.slot(slot);
    }

    int slot() {
        return slot;
    }

    private ObjectNode details(final String verdict) {
        return Json.object().put("verdict", verdict).put("resource", names.name());
    }
}
