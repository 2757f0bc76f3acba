package io.fencegate.app.request;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.LeaseLostException;
import io.fencegate.client.session.lease.LeaseState;
import io.fencegate.core.grant.LeaseEnd;

/** Finds out whether a restore has ended a lease of which the sequencer has no record. */
final class UnknownLease {
    private UnknownLease() {}

    /** Returns the error to throw. A sequencer that still withholds grants has made none, so the lease is an earlier one's. */
    static RuntimeException explain(final LeaseLostException lost, final FencegateClient client) {
        final long withheldMs = lost.end() == LeaseEnd.UNKNOWN ? withheldMs(client, lost.resource()) : 0;
        if (withheldMs == 0) {
            return lost;
        }
        return new CommandException(
                ExitCode.REFUSED,
                "LEASE_LOST: the sequencer was restored or rebuilt, which has ended all earlier leases: "
                        + lost.details() + " remainingMs=" + withheldMs
                        + "; stop the work, and acquire a new lease once the grant delay has passed",
                ClientErrors.leaseRefused(lost).details());
    }

    private static long withheldMs(final FencegateClient client, final String resource) {
        try {
            final LeaseState state = client.describe(resource);
            return state.isHeld() ? 0 : state.remainingMs();
        } catch (final FencegateException unknown) {
            // The query needs the right to watch, and only improves the message.
            return 0;
        }
    }
}
