package io.fencegate.sequencer.egress;

import io.aeron.cluster.service.ClientSession;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.JournalsEncoder;
import io.fencegate.codecs.wire.StandingEncoder;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.Progress;
import io.fencegate.core.registry.RegistryPage;
import io.fencegate.core.registry.Report;
import io.fencegate.core.registry.Standing;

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
            (WireLimits.SEQUENCER_RESPONSE_LENGTH_MAX - HEAD_LENGTH) / ENTRY_LENGTH_MAX;

    private static final JournalEntry NO_ENTRY = new JournalEntry(Partition.WHOLE, 0, 0, 0, "");

    private final EgressBuffer out = new EgressBuffer();
    private final JournalsEncoder encoder = new JournalsEncoder();
    private final StandingEncoder standingEncoder = new StandingEncoder();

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

    /** Sends {@code Standing}. Returns false if the session is null or did not accept the message. */
    public boolean send(
            final ClientSession session, final long clientId, final long requestId, final Standing standing) {
        final JournalEntry entry = standing.known() == null ? NO_ENTRY : standing.known();
        final Progress progress = standing.progress();
        standingEncoder
                .wrapAndApplyHeader(out.buffer(), 0, out.header())
                .requestId(requestId)
                .clientId(clientId)
                .token(standing.token())
                .nowMs(standing.nowMs())
                .journalId(entry.journalId())
                .floor(entry.floor())
                .members(entry.members())
                .tokenHighest(progress.tokenHighest())
                .partitionIndex(entry.partition().index())
                .partitionCount(standing.known() == null ? 0 : entry.partition().count())
                .outcome((short) standing.outcome().code())
                .forgotten((short) (standing.hasForgotten() ? 1 : 0))
                .location(entry.location());
        for (int member = 0; member < Progress.MEMBERS_MAX; member++) {
            final Report report = progress.reports().get(member);
            standingEncoder
                    .counts(member, report.stamp().count())
                    .nonces(member, report.stamp().nonce())
                    .places(member, report.place())
                    .positions(member, report.position())
                    .seenMs(member, report.seenMs());
        }
        return out.send(session, standingEncoder.encodedLength());
    }
}
