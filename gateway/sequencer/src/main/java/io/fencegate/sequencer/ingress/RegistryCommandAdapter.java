package io.fencegate.sequencer.ingress;

import io.fencegate.codecs.wire.ChangeJournalsDecoder;
import io.fencegate.codecs.wire.CheckInDecoder;
import io.fencegate.codecs.wire.DescribeJournalsDecoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.NameEncodingDecoder;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.lease.command.Label;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalChange;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.RegistryAction;
import io.fencegate.core.registry.Stamp;
import org.agrona.DirectBuffer;

/**
 * Decodes the commands for the registry of journals, whose blocks have been checked.
 *
 * <p>Runs on the service thread.
 */
final class RegistryCommandAdapter {
    private final ChangeJournalsDecoder change = new ChangeJournalsDecoder();
    private final DescribeJournalsDecoder describe = new DescribeJournalsDecoder();
    private final CheckInDecoder checkIn = new CheckInDecoder();
    private final MessageHeaderDecoder header;
    private final LeaseCommandHandler handler;

    RegistryCommandAdapter(final MessageHeaderDecoder header, final LeaseCommandHandler handler) {
        this.header = header;
        this.handler = handler;
    }

    /** {@code locationLength} is negative if the location is truncated or too long. */
    void onChange(final DirectBuffer buffer, final int block, final int locationLength, final int end) {
        change.wrap(buffer, block, header.blockLength(), header.version());
        final RegistryAction action = RegistryAction.ofCode(change.action());
        if (!endsWithLocation(buffer, block, locationLength, end)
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

    /** {@code locationLength} is negative if the location is truncated or too long. */
    void onCheckIn(final DirectBuffer buffer, final int block, final int locationLength, final int end) {
        checkIn.wrap(buffer, block, header.blockLength(), header.version());
        final CheckIn request = endsWithLocation(buffer, block, locationLength, end) ? readCheckIn() : null;
        if (request == null) {
            handler.onMalformedCheckIn(checkIn.clientId(), checkIn.requestId());
        } else {
            handler.onCheckIn(checkIn.clientId(), checkIn.requestId(), request, checkIn.mac());
        }
    }

    /** Returns null if a value is invalid. */
    private CheckIn readCheckIn() {
        final CheckIn.Kind kind = CheckIn.Kind.ofCode(checkIn.kind());
        if (kind == null || checkIn.stopping() > 1) {
            return null;
        }
        try {
            return new CheckIn(
                    kind,
                    new JournalEntry(
                            new Partition(checkIn.partitionIndex(), checkIn.partitionCount()),
                            checkIn.journalId(),
                            checkIn.floor(),
                            checkIn.members(),
                            checkIn.location()),
                    checkIn.member(),
                    new Stamp(checkIn.expectedCount(), checkIn.expectedNonce()),
                    new Stamp(checkIn.nextCount(), checkIn.nextNonce()),
                    checkIn.place(),
                    checkIn.position(),
                    checkIn.tokenHighest(),
                    checkIn.tokenRaise(),
                    checkIn.stopping() == 1);
        } catch (final IllegalArgumentException invalid) {
            return null;
        }
    }

    private boolean endsWithLocation(final DirectBuffer buffer, final int block, final int length, final int end) {
        final int location = block + header.blockLength() + NameEncodingDecoder.varDataEncodingOffset();
        return length >= 0 && location + length == end && Label.isValid(buffer, location, length);
    }
}
