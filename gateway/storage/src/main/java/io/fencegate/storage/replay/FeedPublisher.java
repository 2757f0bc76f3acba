package io.fencegate.storage.replay;

import io.fencegate.codecs.FeedModes;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.packed.FeedRecords;
import io.fencegate.codecs.wire.FeedFetchedEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.index.FeedScan;
import io.fencegate.journal.index.JournalIndex;
import io.fencegate.journal.index.segment.IndexPendingException;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import java.io.UncheckedIOException;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes the response to a {@code FetchFeed}. Lengths exclude the message's header.
 *
 * <p>The replay agent's thread; does not allocate.
 */
final class FeedPublisher {
    private static final int RECORDS =
            WireLimits.HEADER_LENGTH + FeedFetchedEncoder.BLOCK_LENGTH + FeedFetchedEncoder.recordsHeaderLength();

    private static final DirectBuffer NOTHING = new UnsafeBuffer(new byte[0]);

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final FeedFetchedEncoder fetched = new FeedFetchedEncoder();
    private final FeedRecords.Encoder entry = new FeedRecords.Encoder();
    private final JournalIndex index;
    private final UnsafeBuffer message;
    private int end;

    /** Whether the client has part of a batch, or only the name and principal of a record. */
    private boolean isPartial;

    private boolean hasMore;

    FeedPublisher(final JournalIndex index, final UnsafeBuffer message) {
        this.index = index;
        this.message = message;
    }

    /**
     * Encodes the records of a scan's step, and returns the response's length.
     *
     * @param mayContinue whether the request may get another response
     */
    int response(
            final long correlationId,
            final FeedScan scan,
            final DirectBuffer prefix,
            final int countMax,
            final boolean isContinued,
            final boolean mayContinue) {
        final long positionFrom = scan.position();
        end = RECORDS;
        isPartial = isContinued;
        try {
            // A continuation ends with its batch, so that the client can deliver it.
            int countLeft = isContinued ? 0 : countMax;
            while ((countLeft > 0 || isPartial) && scan.peek(prefix) && tryPut(scan)) {
                scan.pass();
                countLeft--;
            }
        } catch (final IndexPendingException | JournalCorruptException | UncheckedIOException e) {
            // The records before it are sent, and the next fetch meets it.
            if (scan.position() == positionFrom) {
                throw e;
            }
        }
        hasMore = mayContinue && scan.position() < index.position();
        return finish(correlationId, Verdict.FOUND, scan.position(), scan.fingerprint());
    }

    private boolean tryPut(final FeedScan scan) {
        final RecordView record = scan.record();
        final boolean isWriterKnown = isPartial || scan.hasSameWriter();
        final DirectBuffer name = isWriterKnown ? NOTHING : scan.name();
        final DirectBuffer principal = isWriterKnown ? NOTHING : scan.principal();
        final int room = message.capacity() - end - name.capacity() - principal.capacity();
        final int length = FeedRecords.HEAD_LENGTH + record.bytes().capacity();
        // A batch that is unlikely to fit starts the next response.
        if (hasEntries() && length * (isPartial ? 1 : record.batchCount()) > room) {
            return false;
        }
        final boolean fits = length <= room;
        end = entry.wrap(message, end)
                .position(record.position())
                .offset(scan.offset())
                .token(record.token())
                .timestampNs(record.timestampNs())
                .payloadCrc(record.payloadCrc())
                .flags(fits ? flagsOf(record, scan.isSenderKnown()) : FeedRecords.WRITER_ONLY)
                .body(name, principal, fits ? record.bytes() : NOTHING);
        isPartial = !fits || !record.isBatchEnd();
        return fits;
    }

    private static int flagsOf(final RecordView record, final boolean isSenderKnown) {
        return record.flags()
                | (record.isBatchEnd() ? 0 : FeedRecords.BATCH_CONTINUES)
                | (isSenderKnown ? 0 : FeedRecords.SENDER_UNKNOWN);
    }

    /** Returns whether the last response has an entry. */
    boolean hasEntries() {
        return end > RECORDS;
    }

    /** Returns whether the last response ends inside a batch. */
    boolean isPartial() {
        return isPartial;
    }

    /** Returns whether the last response announces another. */
    boolean hasMore() {
        return hasMore;
    }

    int refusal(final long correlationId, final Verdict verdict) {
        end = RECORDS;
        isPartial = false;
        hasMore = false;
        return finish(correlationId, verdict, verdict == Verdict.TRIMMED ? index.positionStart() : 0, 0);
    }

    private int finish(final long correlationId, final Verdict verdict, final long position, final long fingerprint) {
        fetched.wrapAndApplyHeader(message, 0, header)
                .correlationId(correlationId)
                .position(position)
                .fingerprint(fingerprint)
                .positionEnd(verdict == Verdict.FOUND ? index.position() : 0)
                .verdict((short) verdict.code())
                .flags((short) ((isPartial ? FeedModes.PARTIAL : 0) | (hasMore ? FeedModes.MORE : 0)));
        message.putInt(RECORDS - Integer.BYTES, end - RECORDS, ByteOrder.LITTLE_ENDIAN);
        return end - WireLimits.HEADER_LENGTH;
    }
}
