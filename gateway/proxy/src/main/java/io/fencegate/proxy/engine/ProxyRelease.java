package io.fencegate.proxy.engine;

import io.fencegate.client.session.lease.CommandKind;
import io.fencegate.client.session.lease.LeaseAnswer;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.lease.command.LeaseLimits;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;

/**
 * Lets the proxy that issued a ticket learn that another proxy, and not a healer, has released it. Proxies release
 * each other's tickets with a request ID that follows from the token. The issuer later repeats that command, and the
 * sequencer's cache responds with {@code RELEASED} only if a proxy's release ended the lease.
 */
final class ProxyRelease {
    /** Odd, so that no ID is 0. It spreads the IDs, because the sequencer refuses one just below an evicted one. */
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    private ProxyRelease() {}

    /** Returns the first command of a release of another proxy's ticket, which shows whether the lease is live. */
    static LeaseCommand precheck(final long requestId, final Grant grant) {
        return LeaseCommand.renew(requestId, grant, LeaseLimits.TTL_MIN_MS);
    }

    /**
     * Returns the command that follows a response in a release that began with {@link #precheck}, or null. Without that
     * check, a second release of the ticket would get the cached response of the first.
     */
    static LeaseCommand after(final LeaseCommand command, final Grant grant) {
        return command.answer().verdict() == LeaseVerdict.RENEWED ? commandOf(grant) : null;
    }

    /** Asks the sequencer how a lease has ended, and reports that to the session's client IDs. */
    static void askHowEnded(final Session session, final ClientIds.Id id, final Grant ended) {
        // The sequencer refuses the ID if it has just evicted that response. The repeat then needs a new one.
        final Deque<LeaseCommand> first = new ArrayDeque<>(List.of(commandOf(ended)));
        new CommandCall<LeaseAnswer>(
                        session.background,
                        CommandKind.RELEASE,
                        ended.resource(),
                        requestId -> first.isEmpty() ? LeaseCommand.release(requestId, ended) : first.remove(),
                        Function.identity(),
                        new Callbacks<>(
                                response -> session.ids.onEndKnown(
                                        id, ended.resource(), response.verdict(), response.end()),
                                failure -> session.ids.retire(id)))
                .start();
    }

    private static LeaseCommand commandOf(final Grant grant) {
        return LeaseCommand.release(grant.token() * SPREAD, grant);
    }
}
