package io.fencegate.client.session.reader;

import io.fencegate.client.session.writer.GatewayIdentity;
import io.fencegate.codecs.RecordFlags;

/** A mutable {@link LogPosition}: a point between two records. Not thread-safe; does not allocate. */
public final class ReadMark {
    /** For {@link #batchRemaining}: a read may start inside a batch, and so may a resource's history after a trim. */
    static final int BATCH_UNKNOWN = -1;

    long offset;
    long incarnation;
    long generation;
    long position;
    long fingerprint;
    GatewayIdentity gateway;
    int batchRemaining = BATCH_UNKNOWN;

    /** The records other than chunks that the cursor has passed up to here. */
    long recordCount;

    public ReadMark() {}

    /**
     * Identifies a record across journals. A restored journal reuses generations and positions, but not for the same
     * write at the same time. Bookmarks store the result, so the function must never change.
     */
    static long fingerprintOf(final FetchResponse record) {
        long hash = mix(0, record.recordGeneration());
        hash = mix(hash, record.position());
        hash = mix(hash, record.token());
        hash = mix(hash, record.sequence());
        hash = mix(hash, record.timestampNs());
        // A chunk may be sent without its payload and checksum.
        return mix(hash, record.flags() == RecordFlags.NONE ? record.payloadCrc() : 0) | 1;
    }

    static long mix(final long hash, final long value) {
        final long product = (hash ^ value) * 0x9E3779B97F4A7C15L;
        return product ^ product >>> 29;
    }

    /** Takes a response's current record for the one before this point. */
    void setLast(final FetchResponse record) {
        generation = record.recordGeneration();
        position = record.position();
        fingerprint = fingerprintOf(record);
        batchRemaining = record.batchCount() - record.batchIndex() - 1;
    }

    public void set(final ReadMark other) {
        offset = other.offset;
        incarnation = other.incarnation;
        generation = other.generation;
        position = other.position;
        fingerprint = other.fingerprint;
        gateway = other.gateway;
        batchRemaining = other.batchRemaining;
        recordCount = other.recordCount;
    }

    public void set(final LogPosition other) {
        offset = other.offset();
        incarnation = other.incarnation();
        generation = other.generationLast();
        position = other.positionLast();
        fingerprint = other.fingerprint();
        gateway = other.gateway();
        batchRemaining = BATCH_UNKNOWN;
    }

    /** Moves past records that the reader has written itself, given the last of them. */
    public void skipOwn(final long offsetLast, final long generationLast, final long positionLast) {
        if (offset == 0) {
            // A resource's incarnation is the position of its first record.
            incarnation = Math.max(0, positionLast - offsetLast);
        }
        offset = offsetLast + 1;
        generation = generationLast;
        position = positionLast;
        fingerprint = 0;
    }

    /** Returns the offset of the next record. */
    public long offset() {
        return offset;
    }

    /** Returns whether a reader at this point depends on a history: it has passed records, at a known gateway. */
    public boolean hasHistory() {
        return offset > 0 && gateway != null;
    }

    public LogPosition toPosition() {
        return new LogPosition(offset, incarnation, generation, position, gateway, fingerprint);
    }
}
