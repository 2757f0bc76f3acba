package io.fencegate.client.sequencer;

import io.fencegate.client.session.lease.CommandKind;
import io.fencegate.client.session.lease.LeaseAnswer;
import io.fencegate.client.session.lease.LeaseSession;
import io.fencegate.codecs.wire.JournalsDecoder;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.RegistryOutcome;
import io.fencegate.core.registry.RegistryPage;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/** Decodes the responses of the registry of journals, and ignores malformed ones. Used on the client's thread. */
final class RegistryAdapter {
    private final JournalsDecoder journals = new JournalsDecoder();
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
        final LeaseAnswer changed = session.due(CommandKind.CHANGE_JOURNALS, journals.clientId(), journals.requestId());
        final LeaseAnswer response = changed != null
                ? changed
                : session.due(CommandKind.DESCRIBE_JOURNALS, journals.clientId(), journals.requestId());
        if (response != null) {
            response.onJournals(new RegistryPage(
                    outcome, journals.revision(), journals.complete() == 1, entries, journals.more() == 1));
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
