package io.fencegate.client.sequencer;

import io.fencegate.client.session.lease.CommandKind;
import io.fencegate.client.session.lease.LeaseResponse;
import io.fencegate.client.session.lease.LeaseSession;
import io.fencegate.codecs.wire.JournalsDecoder;
import io.fencegate.codecs.wire.StandingDecoder;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.Progress;
import io.fencegate.core.registry.RegistryOutcome;
import io.fencegate.core.registry.RegistryPage;
import io.fencegate.core.registry.Report;
import io.fencegate.core.registry.Stamp;
import io.fencegate.core.registry.Standing;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/** Decodes the responses of the registry of journals, and ignores malformed ones. Used on the client's thread. */
final class RegistryAdapter {
    private final JournalsDecoder journals = new JournalsDecoder();
    private final StandingDecoder standing = new StandingDecoder();
    private final LeaseSession session;
    private final NameBounds bounds;

    RegistryAdapter(final LeaseSession session, final NameBounds bounds) {
        this.session = session;
        this.bounds = bounds;
    }

    void onJournals(final DirectBuffer body, final int blockLength, final int version) {
        if (blockLength < JournalsDecoder.BLOCK_LENGTH
                || !bounds.hasWholePage(body, blockLength, JournalsDecoder.JournalDecoder.sbeBlockLength(), 1, 0)) {
            return;
        }
        journals.wrap(body, 0, blockLength, version);
        final RegistryOutcome outcome = RegistryOutcome.ofCode(journals.outcome());
        final List<JournalEntry> entries = readEntries();
        if (outcome == null || entries == null) {
            return;
        }
        final LeaseResponse changed =
                session.due(CommandKind.CHANGE_JOURNALS, journals.clientId(), journals.requestId());
        final LeaseResponse response = changed != null
                ? changed
                : session.due(CommandKind.DESCRIBE_JOURNALS, journals.clientId(), journals.requestId());
        if (response != null) {
            response.onJournals(new RegistryPage(
                    outcome, journals.revision(), journals.complete() == 1, entries, journals.more() == 1));
        }
    }

    void onStanding(final DirectBuffer body, final int blockLength, final int version) {
        if (blockLength < StandingDecoder.BLOCK_LENGTH || !bounds.hasWholeName(body, blockLength)) {
            return;
        }
        standing.wrap(body, 0, blockLength, version);
        final Standing read = readStanding();
        final LeaseResponse response =
                read == null ? null : session.due(CommandKind.CHECK_IN, standing.clientId(), standing.requestId());
        if (response != null) {
            response.onStanding(read);
        }
    }

    /** Returns null if the outcome or the entry is invalid. */
    private Standing readStanding() {
        final RegistryOutcome outcome = RegistryOutcome.ofCode(standing.outcome());
        if (outcome == null) {
            return null;
        }
        final List<Report> reports = new ArrayList<>();
        for (int member = 0; member < Progress.MEMBERS_MAX; member++) {
            final Stamp stamp = new Stamp(standing.counts(member), standing.nonces(member));
            reports.add(
                    new Report(stamp, standing.places(member), standing.positions(member), standing.seenMs(member)));
        }
        try {
            final JournalEntry known = standing.partitionCount() == 0
                    ? null
                    : new JournalEntry(
                            new Partition(standing.partitionIndex(), standing.partitionCount()),
                            standing.journalId(),
                            standing.floor(),
                            standing.members(),
                            standing.location());
            final Progress progress = new Progress(reports, standing.tokenHighest());
            return new Standing(
                    outcome, known, progress, standing.token(), standing.nowMs(), standing.forgotten() == 1);
        } catch (final IllegalArgumentException invalid) {
            return null;
        }
    }

    /** Returns null if an entry is invalid. */
    private List<JournalEntry> readEntries() {
        final List<JournalEntry> entries = new ArrayList<>();
        try {
            for (final JournalsDecoder.JournalDecoder entry : journals.journal()) {
                entries.add(new JournalEntry(
                        new Partition(entry.partitionIndex(), entry.partitionCount()),
                        entry.journalId(),
                        entry.floor(),
                        entry.members(),
                        entry.location()));
            }
        } catch (final IllegalArgumentException invalid) {
            return null;
        }
        return entries;
    }
}
