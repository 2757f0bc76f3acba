package io.fencegate.client.lease;

import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalChange;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.RegistryPage;
import io.fencegate.core.registry.Standing;
import java.util.ArrayList;
import java.util.List;

/**
 * Internal: blocking calls for the sequencer's registry of journals. They throw what {@link LimitCalls} throws. The
 * verdict is {@code MALFORMED} below feature level 4, and {@code NOT_ALLOWED} without an operator's rights.
 *
 * <p>Not thread-safe: use it on its client's thread.
 *
 * @hidden
 */
public final class RegistryCalls {
    private final LeaseCalls calls;
    private final long clientId;

    RegistryCalls(final LeaseCalls calls, final long clientId) {
        this.calls = calls;
        this.clientId = clientId;
    }

    /** {@return all entries, as of one revision} */
    public RegistryPage list() {
        final List<JournalEntry> entries = new ArrayList<>();
        long revision = 0;
        while (true) {
            final int from = entries.size();
            final RegistryPage page = calls.query(
                            "", requestId -> LeaseCommand.describeJournals(clientId, requestId, from))
                    .journals();
            if (from > 0 && page.revision() != revision) {
                entries.clear();
                continue;
            }
            revision = page.revision();
            entries.addAll(page.journals());
            if (!page.hasMore()) {
                return new RegistryPage(page.outcome(), revision, page.isComplete(), entries, false);
            }
        }
    }

    /**
     * Registers or forgets a journal.
     *
     * @param change the request, which may be repeated after a timeout
     * @return the outcome, which may be a refusal
     */
    public RegistryPage change(final JournalChange change) {
        return calls.query("", requestId -> LeaseCommand.changeJournals(clientId, requestId, change))
                .journals();
    }

    /**
     * Checks in as a server. The verdict is {@code MALFORMED} below feature level 6. A request that needs authentication
     * gets {@code BAD_SEAL} for a wrong MAC, or from a sequencer without a seal key {@code NOT_ALLOWED} without an
     * operator's rights.
     *
     * @param request the request, which may be repeated after a timeout
     * @param mac the request's MAC under a live seal key, or 0
     * @return what the sequencer knows after the request, whose outcome may be a refusal
     */
    public Standing checkIn(final CheckIn request, final long mac) {
        return calls.query("", requestId -> LeaseCommand.checkIn(clientId, requestId, request, mac))
                .standing();
    }
}
