package io.fencegate.storage.replay;

import io.fencegate.codecs.RecordFlags;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.packed.FetchedRecords;
import io.fencegate.codecs.wire.FetchedEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.index.ResourceLog;
import io.fencegate.journal.index.segment.IndexPendingException;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.storage.fetch.FetchQuery;
import io.fencegate.storage.fetch.FetchRules;
import io.fencegate.storage.fetch.LogBounds;
import java.io.UncheckedIOException;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Applies the rules of a fetch to the index, and encodes the response. Lengths exclude the message's header.
 *
 * <p>The replay agent's thread; does not allocate.
 */
final class FetchPublisher implements LogBounds {
    private static final int RECORDS = WireLimits.FETCHED_FIXED_LENGTH;

    /** The most bytes that one response reads, which matters if it leaves out the payloads of chunks. */
    private static final int READ_LENGTH_MAX = 1 << 20;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final FetchedEncoder fetched = new FetchedEncoder();
    private final FetchedRecords.Encoder entry = new FetchedRecords.Encoder();
    private final FetchRules rules = new FetchRules();
    private final RecordView record = new RecordView();
    private final ReplaySource source;
    private final ResourceLog log;
    private final FenceState resource;
    private final UnsafeBuffer message;
    private FetchQuery query;
    private int count;
    private int end;
    private int lengthRead;

    FetchPublisher(final ReplaySource source, final UnsafeBuffer message) {
        this.source = source;
        this.message = message;
        log = source.index().log();
        resource = log.resource();
    }

    /** Decides a fetch. The next two methods continue with it. */
    FetchRules.Step decide(final DirectBuffer name, final FetchQuery newQuery) {
        query = newQuery;
        log.select(name).locate();
        return rules.decide(query, this);
    }

    /** Returns the key of the change for which the fetch has to wait. */
    int key() {
        return log.key();
    }

    /** Encodes the response, and returns its length. */
    int response(final long correlationId, final int lengthMax, final boolean omitsChunks) {
        count = 0;
        end = RECORDS;
        try {
            putRecords(RECORDS + Math.min(lengthMax, message.capacity() - RECORDS), omitsChunks);
        } catch (final IndexPendingException | JournalCorruptException | UncheckedIOException e) {
            // The records before it are sent, and the next fetch meets it.
            if (count == 0) {
                throw e;
            }
        }
        // A reader compares this header with the last record that it has read.
        if (rules.verdict() == Verdict.TRIMMED && !query.hasCursor() && tryReadStored(query.offset())) {
            put(0, record.payloadCrc());
        }
        start(correlationId, rules.verdict())
                .incarnation(incarnation())
                .offsetFirst(offsetFirst())
                .offsetNext(offsetNext())
                .recordOffset(rules.offset());
        return finish();
    }

    /** Returns whether the last response has a record. */
    boolean hasRecords() {
        return count > 0;
    }

    /** Returns the payload bytes of the last response's records, including those that it left out. */
    int lengthRead() {
        return lengthRead;
    }

    /** Encodes a response without bounds, and returns its length. */
    int refusal(final long correlationId, final Verdict verdict) {
        count = 0;
        end = RECORDS;
        start(correlationId, verdict)
                .incarnation(0)
                .offsetFirst(0)
                .offsetNext(0)
                .recordOffset(0);
        return finish();
    }

    private void putRecords(final int limit, final boolean omitsChunks) {
        final long offsetEnd = rules.offset() + Math.min(rules.count(), limit / FetchedRecords.HEAD_LENGTH + 1);
        lengthRead = 0;
        for (long offset = rules.offset(); offset < offsetEnd && lengthRead < READ_LENGTH_MAX; offset++) {
            log.read(offset, offsetEnd, record);
            final boolean isOmitted = omitsChunks && (record.flags() & RecordFlags.CHUNK) != 0;
            final int payloadLength = isOmitted ? 0 : record.bytes().capacity();
            if (count > 0 && end + FetchedRecords.HEAD_LENGTH + payloadLength > limit) {
                return;
            }
            put(payloadLength, isOmitted ? 0 : record.payloadCrc());
        }
    }

    private void put(final int payloadLength, final int payloadCrc) {
        end = entry.wrap(message, end)
                .token(record.token())
                .sequence(record.sequence())
                .generation(record.generation())
                .position(record.position())
                .timestampNs(record.timestampNs())
                .batchIndex(record.batchIndex())
                .batchCount(record.batchCount())
                .flags(record.flags())
                .payloadCrc(payloadCrc)
                .payload(record.bytes(), 0, payloadLength);
        lengthRead += record.bytes().capacity();
        count++;
    }

    private FetchedEncoder start(final long correlationId, final Verdict verdict) {
        return fetched.wrapAndApplyHeader(message, 0, header)
                .correlationId(correlationId)
                .journalId(source.identity())
                .generation(source.generation())
                .count(count)
                .verdict((short) verdict.code());
    }

    private int finish() {
        message.putInt(RECORDS - Integer.BYTES, end - RECORDS, ByteOrder.LITTLE_ENDIAN);
        return end - WireLimits.HEADER_LENGTH;
    }

    @Override
    public long incarnation() {
        return resource.incarnation();
    }

    @Override
    public long offsetFirst() {
        return log.offsetFirst();
    }

    @Override
    public long offsetNext() {
        return resource.offsetNext();
    }

    @Override
    public long generationEnd(final long generation) {
        return source.index().generationEnd(generation);
    }

    @Override
    public boolean hasReached(final long generation, final long position) {
        try {
            return log.trimmed().hasReached(generation, position);
        } catch (final JournalCorruptException | UncheckedIOException unreadable) {
            return withoutEvidence(unreadable);
        }
    }

    @Override
    public boolean areChunksFrom(final long offset) {
        try {
            return log.trimmed().areChunksFrom(offset);
        } catch (final JournalCorruptException | UncheckedIOException unreadable) {
            return withoutEvidence(unreadable);
        }
    }

    @Override
    public boolean isRecord(final long offset, final long generation, final long position) {
        if (offset == offsetNext() - 1) {
            return resource.lastGeneration() == generation && resource.lastPosition() == position;
        }
        return tryReadStored(offset) && record.generation() == generation && record.position() == position;
    }

    private boolean tryReadStored(final long offset) {
        try {
            return log.tryReadStored(offset, record);
        } catch (final JournalCorruptException | UncheckedIOException unreadable) {
            if (offset >= offsetFirst()) {
                throw unreadable;
            }
            return withoutEvidence(unreadable);
        }
    }

    /** Damage before the first offset fails no fetch. After any other error, the fetch is tried again. */
    private boolean withoutEvidence(final RuntimeException unreadable) {
        final Verdict verdict = source.verdictOf(unreadable);
        if (verdict == null) {
            throw IndexPendingException.INSTANCE;
        }
        if (verdict != Verdict.CORRUPT_PAYLOAD) {
            throw unreadable;
        }
        return false;
    }
}
