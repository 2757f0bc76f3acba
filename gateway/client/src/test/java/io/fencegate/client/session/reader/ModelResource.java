package io.fencegate.client.session.reader;

import io.fencegate.client.fetch.FetchedMessage;
import io.fencegate.codecs.FetchModes;
import io.fencegate.codecs.RecordFlags;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.packed.FetchedRecords;
import io.fencegate.codecs.wire.FetchedEncoder;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Verdict;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** One resource at a gateway, as a list. It responds to a cursor with real {@code Fetched} messages. */
public final class ModelResource {
    /** A stored record. */
    public record Stored(long generation, long position, int index, int count, int flags, int crc, byte[] payload) {}

    public final List<Stored> records = new ArrayList<>();
    public long journalId = 7;
    public long generation = 1;
    public long offsetFirst;
    public int countMax = Integer.MAX_VALUE;

    /** Added to the offset of the records in a response, as a faulty gateway would. */
    int offsetError;

    private final UnsafeBuffer list = new UnsafeBuffer(new byte[WireLimits.MESSAGE_LENGTH_MAX]);
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[WireLimits.MESSAGE_LENGTH_MAX]);
    private long position = 100;

    /** Appends one batch. */
    public void append(final String... texts) {
        append(
                RecordFlags.NONE,
                Arrays.stream(texts)
                        .map(text -> text.getBytes(StandardCharsets.UTF_8))
                        .toList());
    }

    public void append(final int flags, final List<byte[]> payloads) {
        for (int i = 0; i < payloads.size(); i++) {
            final byte[] payload = payloads.get(i);
            final int crc = new PayloadCrc().compute(new UnsafeBuffer(payload), 0, payload.length);
            records.add(new Stored(generation, ++position, i, payloads.size(), flags, crc, payload));
        }
    }

    void appendChunk(final int flags, final String text) {
        append(RecordFlags.CHUNK | flags, List.of(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Serves the cursor's next fetch, if it wants one. */
    public void serve(final FetchCursor cursor) {
        if (cursor.wantsFetch()) {
            serve(cursor, verdictFor(cursor));
        }
    }

    /** Returns what {@link FetchCursor#onResponse} returns. */
    boolean serve(final FetchCursor cursor, final Verdict verdict) {
        return cursor.onResponse(respond(cursor, verdict));
    }

    /** Takes the cursor's next fetch, and returns the response without passing it on. */
    FetchResponse respond(final FetchCursor cursor, final Verdict verdict) {
        final int start = (int) startOf(cursor);
        final boolean omitsChunks = (cursor.flags() & FetchModes.WITHOUT_CHUNK_PAYLOADS) != 0;
        final int limit = verdict == Verdict.FOUND ? Math.min(countMax, cursor.countMax()) : 0;
        int length = 0;
        int count = 0;
        for (; count < limit && start + count < records.size(); count++) {
            final Stored record = records.get(start + count);
            final int payloadLength = omitsChunks && record.flags() != 0 ? 0 : record.payload().length;
            if (length + FetchedRecords.HEAD_LENGTH + payloadLength > FetchCursor.LENGTH_MAX) {
                break;
            }
            length = put(record, length, payloadLength);
        }
        final int bodyLength = new FetchedEncoder()
                .wrap(message, 0)
                .journalId(journalId)
                .generation(generation)
                .incarnation(records.isEmpty() ? 0 : records.get(0).position())
                .offsetFirst(offsetFirst)
                .offsetNext(records.size())
                .recordOffset(start + offsetError)
                .count(count)
                .verdict((short) verdict.code())
                .putRecords(list, 0, length)
                .encodedLength();
        final FetchedMessage response = new FetchedMessage();
        if (!response.wrap(message, 0, bodyLength, FetchedEncoder.BLOCK_LENGTH)) {
            throw new AssertionError("the response is malformed");
        }
        cursor.onSent();
        return response;
    }

    private int put(final Stored record, final int at, final int payloadLength) {
        return new FetchedRecords.Encoder()
                .wrap(list, at)
                .token(1)
                .sequence(record.position())
                .generation(record.generation())
                .position(record.position())
                .timestampNs(1)
                .batchIndex(record.index())
                .batchCount(record.count())
                .flags(record.flags())
                .payloadCrc(record.crc())
                .payload(new UnsafeBuffer(record.payload()), 0, payloadLength);
    }

    private long startOf(final FetchCursor cursor) {
        final long offset = cursor.recordOffset();
        return offset >= 0 ? offset : offset == FetchModes.OFFSET_FIRST ? offsetFirst : records.size();
    }

    /** It leaves the incarnation and the end of the resource to the cursor's own checks. */
    private Verdict verdictFor(final FetchCursor cursor) {
        final long start = startOf(cursor);
        if (cursor.positionLast() != 0
                && start <= records.size()
                && records.get((int) start - 1).generation() != cursor.generationLast()) {
            return Verdict.HISTORY_CHANGED;
        }
        return start < offsetFirst ? Verdict.TRIMMED : Verdict.FOUND;
    }
}
