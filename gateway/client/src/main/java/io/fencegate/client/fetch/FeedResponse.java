package io.fencegate.client.fetch;

import io.fencegate.client.session.reader.FeedPosition.Mark;
import io.fencegate.codecs.FeedModes;
import io.fencegate.codecs.packed.FeedRecords;
import io.fencegate.codecs.packed.PackedList;
import io.fencegate.codecs.wire.FeedFetchedDecoder;
import io.fencegate.core.grant.Verdict;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A copy of a {@code FeedFetched}, whose {@code count} entries any thread can decode later. */
record FeedResponse(
        long correlationId,
        Verdict verdict,
        Mark mark,
        long positionEnd,
        boolean isPartial,
        boolean hasMore,
        int count,
        DirectBuffer entries) {
    /** Decodes the body of a message, which starts after its header. Returns null if it is malformed. */
    static FeedResponse decode(final DirectBuffer buffer, final int body, final int bodyLength, final int blockLength) {
        final int list = blockLength + FeedFetchedDecoder.recordsHeaderLength();
        if (blockLength < FeedFetchedDecoder.BLOCK_LENGTH || list > bodyLength) {
            return null;
        }
        final FeedFetchedDecoder fetched =
                new FeedFetchedDecoder().wrap(buffer, body, blockLength, FeedFetchedDecoder.SCHEMA_VERSION);
        final Verdict verdict = Verdict.ofCode(fetched.verdict());
        final byte[] entries = new byte[bodyLength - list];
        buffer.getBytes(body + list, entries);
        final DirectBuffer copy = new UnsafeBuffer(entries);
        final int count = new FeedRecords().wrap(copy, 0, entries.length);
        if (verdict == null
                || verdict.isSuccess() && verdict != Verdict.FOUND
                || fetched.position() < 0
                || fetched.recordsLength() != entries.length
                || count == PackedList.MALFORMED) {
            return null;
        }
        return new FeedResponse(
                fetched.correlationId(),
                verdict,
                new Mark(fetched.position(), fetched.fingerprint()),
                fetched.positionEnd(),
                (fetched.flags() & FeedModes.PARTIAL) != 0,
                (fetched.flags() & FeedModes.MORE) != 0,
                count,
                copy);
    }
}
