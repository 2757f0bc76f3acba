package io.fencegate.client.fetch;

import io.fencegate.client.session.reader.FetchResponse;
import io.fencegate.codecs.packed.FetchedRecords;
import io.fencegate.codecs.wire.FetchedDecoder;
import io.fencegate.core.grant.Verdict;
import org.agrona.DirectBuffer;

/** Decodes a {@code Fetched} for a cursor. A flyweight: for one thread, and does not allocate. */
public final class FetchedMessage implements FetchResponse {
    private final FetchedDecoder fetched = new FetchedDecoder();
    private final FetchedRecords records = new FetchedRecords();

    public FetchedMessage() {}

    /**
     * Wraps the body of a message, which starts after its header.
     *
     * @return false if it is malformed
     */
    public boolean wrap(final DirectBuffer buffer, final int body, final int bodyLength, final int blockLength) {
        final int list = blockLength + FetchedDecoder.recordsHeaderLength();
        if (blockLength < FetchedDecoder.BLOCK_LENGTH || list > bodyLength) {
            return false;
        }
        fetched.wrap(buffer, body, blockLength, FetchedDecoder.SCHEMA_VERSION);
        final Verdict verdict = verdict();
        return verdict != null
                && (verdict == Verdict.FOUND || !verdict.isSuccess())
                && fetched.offsetFirst() >= 0
                && fetched.offsetNext() >= 0
                && fetched.count() >= 0
                && fetched.recordsLength() == bodyLength - list
                && records.wrap(buffer, body + list, bodyLength - list) == fetched.count();
    }

    public long correlationId() {
        return fetched.correlationId();
    }

    @Override
    public Verdict verdict() {
        return Verdict.ofCode(fetched.verdict());
    }

    @Override
    public long journalId() {
        return fetched.journalId();
    }

    @Override
    public long generation() {
        return fetched.generation();
    }

    @Override
    public long incarnation() {
        return fetched.incarnation();
    }

    @Override
    public long offsetFirst() {
        return fetched.offsetFirst();
    }

    @Override
    public long offsetNext() {
        return fetched.offsetNext();
    }

    @Override
    public long recordOffset() {
        return fetched.recordOffset();
    }

    @Override
    public boolean nextRecord() {
        return records.next();
    }

    @Override
    public void rewind() {
        records.rewind();
    }

    @Override
    public long token() {
        return records.token();
    }

    @Override
    public long sequence() {
        return records.sequence();
    }

    @Override
    public long recordGeneration() {
        return records.generation();
    }

    @Override
    public long position() {
        return records.position();
    }

    @Override
    public long timestampNs() {
        return records.timestampNs();
    }

    @Override
    public int batchIndex() {
        return records.batchIndex();
    }

    @Override
    public int batchCount() {
        return records.batchCount();
    }

    @Override
    public int flags() {
        return records.flags();
    }

    @Override
    public int payloadCrc() {
        return records.payloadCrc();
    }

    @Override
    public DirectBuffer buffer() {
        return records.buffer();
    }

    @Override
    public int payloadOffset() {
        return records.payloadOffset();
    }

    @Override
    public int payloadLength() {
        return records.payloadLength();
    }
}
