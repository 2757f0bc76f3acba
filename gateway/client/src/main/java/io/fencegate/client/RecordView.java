package io.fencegate.client;

import io.fencegate.client.fetch.ReadStart;
import io.fencegate.client.log.Bookmark;
import io.fencegate.client.log.LogRecord;
import io.fencegate.client.session.reader.RecordQueue;
import io.fencegate.client.takeover.LogRecords;
import io.fencegate.codecs.RecordFlags;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A reused view of one record of a {@link LogReader}. It is valid only during the handler's call. */
public final class RecordView {
    private final UnsafeBuffer payload = new UnsafeBuffer(0, 0);
    private final RecordQueue record;
    private final ReadStart start;

    RecordView(final RecordQueue record, final ReadStart start) {
        this.record = record;
        this.start = start;
    }

    /** {@return the bookmark after this record, which stays valid} Each call allocates. */
    public Bookmark bookmark() {
        return start.bookmarkAt(record.positionAfter());
    }

    /** {@return the record's number in its resource, from 0} */
    public long offset() {
        return record.offset();
    }

    /** {@return the token under which the record was written} */
    public long token() {
        return record.token();
    }

    /** {@return the write's sequence under its token, starting at 1} */
    public long sequence() {
        return record.sequence();
    }

    /** {@return the generation of the gateway that accepted the record} */
    public long generation() {
        return record.generation();
    }

    /** {@return the record's journal position} */
    public long position() {
        return record.position();
    }

    /** {@return the gateway's wall-clock time of acceptance, in nanoseconds since the Unix epoch; not for ordering} */
    public long timestampNs() {
        return record.timestampNs();
    }

    /** {@return false if more records of the same atomic batch follow, which have all arrived} */
    public boolean isLastOfBatch() {
        return record.isLastOfBatch();
    }

    /** {@return whether the record is a chunk of a snapshot; see {@link LogReader#includeSnapshots()}} */
    public boolean isSnapshotChunk() {
        return record.has(RecordFlags.CHUNK);
    }

    /** {@return whether the record is the first chunk of a snapshot} */
    public boolean isSnapshotStart() {
        return record.has(RecordFlags.CHUNK_FIRST);
    }

    /** {@return a view of exactly the payload bytes, verified against their CRC} */
    public DirectBuffer payload() {
        payload.wrap(record.buffer(), record.payloadOffset(), record.payloadLength());
        return payload;
    }

    /** {@return a copy that stays valid} */
    public LogRecord copy() {
        return LogRecords.copyOf(record, record.timestampNs());
    }
}
