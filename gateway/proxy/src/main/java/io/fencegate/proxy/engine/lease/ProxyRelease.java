package io.fencegate.proxy.engine.lease;

import io.fencegate.client.session.lease.CommandKind;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseResponse;
import io.fencegate.core.grant.Grant;
import io.fencegate.proxy.engine.call.Callbacks;
import io.fencegate.proxy.engine.call.CommandCall;
import io.fencegate.proxy.engine.ids.ClientIds;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * Proxies release a ticket with a request ID that follows from its token. When any proxy repeats that command, the
 * sequencer's cache responds with {@code RELEASED} only if a proxy's release ended the lease. So a resent release
 * succeeds, and the proxy that issued a ticket can learn that no healer has released it.
 */
final class ProxyRelease {
    /** Odd, so that no ID is 0. It spreads the IDs, because the sequencer refuses one just below an evicted one. */
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    private ProxyRelease() {}

    /** Returns the commands of one release, for a {@link CommandCall}. */
    static LongFunction<LeaseCommand> commandsOf(final Grant grant) {
        // The sequencer refuses the ID if it has just evicted that response. The repeat then needs a new one.
        final Deque<LeaseCommand> first =
                new ArrayDeque<>(List.of(LeaseCommand.release(grant.token() * SPREAD, grant)));
        return requestId -> first.isEmpty() ? LeaseCommand.release(requestId, grant) : first.remove();
    }

    /** Asks the sequencer how a lease has ended, and reports that to the principal's client IDs. */
    static void askHowEnded(final Leases leases, final ClientIds.Id id, final Grant ended) {
        new CommandCall<LeaseResponse>(
                        leases.session.background,
                        CommandKind.RELEASE,
                        ended.resource(),
                        commandsOf(ended),
                        Function.identity(),
                        new Callbacks<>(
                                response ->
                                        leases.ids.onEndKnown(id, ended.resource(), response.verdict(), response.end()),
                                failure -> leases.ids.retire(id)))
                .start();
    }
}
