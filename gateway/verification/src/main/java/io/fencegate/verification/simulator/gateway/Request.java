package io.fencegate.verification.simulator.gateway;

/**
 * A client's request to the gateway. Fields that its kind does not have are 0 or null. Immutable.
 *
 * @param kind of the message
 * @param connection that it comes over
 * @param correlationId that its answer bears
 * @param clientId of the client, or of the grant
 * @param resource to open or read
 * @param token of the grant or the write
 * @param seal of the grant
 * @param handle of the resource written to, or read by it
 * @param sequence of the write
 * @param payloadCrc of the write
 * @param payload of the write, or the packed records of an append
 * @param log the further fields of an append or a trim
 */
public record Request(
        Kind kind,
        Connection connection,
        long correlationId,
        long clientId,
        String resource,
        long token,
        long seal,
        int handle,
        long sequence,
        int payloadCrc,
        byte[] payload,
        LogFields log) {
    /**
     * What an append has beside the fields of a write. A trim has only the offset. Immutable.
     *
     * @param offset the condition, or the offset before which to trim
     * @param length the payload bytes of the whole batch
     * @param count the records of the whole batch
     * @param index of this part's first record
     * @param flags of every record
     */
    public record LogFields(long offset, int length, int count, int index, int flags) {}

    /** What a message is. Immutable; any thread. */
    public enum Kind {
        /** Says who the client is. */
        HELLO,
        /** Opens a resource. */
        OPEN,
        /** Opens a resource, with the first batch of its token. */
        OPEN_AND_WRITE,
        /** Writes. */
        WRITE,
        /** Reads the last record. */
        READ,
        /** Reads the last record of a resource that was opened, by its handle. */
        READ_BY_HANDLE,
        /** Says that the client lives. */
        KEEP_ALIVE,
        /** Says that the client leaves. */
        GOODBYE,
        /** Asks for offsets in responses. */
        USE_OFFSETS,
        /** Carries a part of a batch. */
        APPEND,
        /** Trims. */
        TRIM;

        /** {@return whether such a request may add records to the journal} */
        public boolean isAppending() {
            return this == OPEN || this == OPEN_AND_WRITE || this == WRITE || this == APPEND || this == TRIM;
        }
    }

    /** {@return a message without fields of its own} */
    public static Request of(final Kind kind, final Connection connection, final long clientId) {
        return new Request(kind, connection, 1, clientId, null, 0, 0, 0, 0, 0, null, null);
    }

    /** {@return an open} */
    public static Request open(
            final Connection connection,
            final long correlationId,
            final long clientId,
            final String resource,
            final long token,
            final long seal) {
        return new Request(Kind.OPEN, connection, correlationId, clientId, resource, token, seal, 0, 0, 0, null, null);
    }

    /** {@return a write} */
    public static Request write(
            final Connection connection,
            final long clientId,
            final int handle,
            final long token,
            final long sequence,
            final int crc,
            final byte[] payload) {
        return new Request(Kind.WRITE, connection, 0, clientId, null, token, 0, handle, sequence, crc, payload, null);
    }

    /** {@return the same request on another connection} */
    public Request over(final Connection other) {
        return new Request(
                kind,
                other,
                correlationId,
                clientId,
                resource,
                token,
                seal,
                handle,
                sequence,
                payloadCrc,
                payload,
                log);
    }
}
