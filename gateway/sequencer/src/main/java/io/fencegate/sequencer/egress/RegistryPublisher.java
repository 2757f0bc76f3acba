package io.fencegate.sequencer.egress;

import io.aeron.cluster.service.ClientSession;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.JournalsEncoder;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.RegistryPage;

/**
 * Encodes a response of the registry of journals, and offers it to a session without blocking.
 *
 * <p>Runs on the service thread.
 */
public final class RegistryPublisher {
    private static final int ENTRY_LENGTH_MAX =
            JournalsEncoder.JournalEncoder.sbeBlockLength() + Short.BYTES + WireLimits.NAME_LENGTH_MAX;
    private static final int HEAD_LENGTH = WireLimits.HEADER_LENGTH + JournalsEncoder.BLOCK_LENGTH + 2 * Short.BYTES;

    /** The number of maximum-length entries that fit in one fragment. */
    public static final int ENTRIES_PER_PAGE_MAX =
            (WireLimits.SEQUENCER_MESSAGE_LENGTH_MAX - HEAD_LENGTH) / ENTRY_LENGTH_MAX;

    private final EgressBuffer out = new EgressBuffer();
    private final JournalsEncoder encoder = new JournalsEncoder();

    /** Sends {@code Journals}. Returns false if the session is null or did not accept the message. */
    public boolean send(
            final ClientSession session, final long clientId, final long requestId, final RegistryPage page) {
        encoder.wrapAndApplyHeader(out.buffer(), 0, out.header())
                .requestId(requestId)
                .clientId(clientId)
                .revision(page.revision())
                .outcome((short) page.outcome().code())
                .complete((short) (page.isComplete() ? 1 : 0))
                .more((short) (page.hasMore() ? 1 : 0));
        final JournalsEncoder.JournalEncoder group =
                encoder.journalCount(page.journals().size());
        for (final JournalEntry entry : page.journals()) {
            group.next()
                    .journalId(entry.journalId())
                    .floor(entry.floor())
                    .members(entry.members())
                    .partitionIndex(entry.partition().index())
                    .partitionCount(entry.partition().count())
                    .location(entry.location());
        }
        return out.send(session, encoder.encodedLength());
    }
}
