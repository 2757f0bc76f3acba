package io.fencegate.sequencer.ingress;

import io.fencegate.codecs.wire.ChangeJournalsDecoder;
import io.fencegate.codecs.wire.DescribeJournalsDecoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.lease.command.Label;
import io.fencegate.core.registry.JournalChange;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.RegistryAction;
import org.agrona.DirectBuffer;

/**
 * Decodes the commands for the registry of journals, whose blocks have been checked.
 *
 * <p>Runs on the service thread.
 */
final class RegistryCommandAdapter {
    private final ChangeJournalsDecoder change = new ChangeJournalsDecoder();
    private final DescribeJournalsDecoder describe = new DescribeJournalsDecoder();
    private final MessageHeaderDecoder header;
    private final LeaseCommandHandler handler;

    RegistryCommandAdapter(final MessageHeaderDecoder header, final LeaseCommandHandler handler) {
        this.header = header;
        this.handler = handler;
    }

    /** {@code locationLength} is negative if the location is truncated or too long. */
    void onChange(final DirectBuffer buffer, final int block, final int locationLength, final int end) {
        change.wrap(buffer, block, header.blockLength(), header.version());
        final int location = block + header.blockLength() + ChangeJournalsDecoder.locationHeaderLength();
        final RegistryAction action = RegistryAction.ofCode(change.action());
        if (locationLength < 0
                || location + locationLength != end
                || !Label.isValid(buffer, location, locationLength)
                || action == null
                || change.floor() < 0
                || change.partitionIndex() >= change.partitionCount()
                || change.partitionCount() > Partition.COUNT_MAX) {
            handler.onMalformed(change.clientId(), change.requestId());
            return;
        }
        final JournalEntry journal = new JournalEntry(
                new Partition(change.partitionIndex(), change.partitionCount()),
                change.journalId(),
                change.floor(),
                change.members(),
                change.location());
        handler.onChangeJournals(change.clientId(), change.requestId(), new JournalChange(action, journal));
    }

    void onDescribe(final DirectBuffer buffer, final int block) {
        describe.wrap(buffer, block, header.blockLength(), header.version());
        handler.onDescribeJournals(describe.clientId(), describe.requestId(), describe.from());
    }
}
