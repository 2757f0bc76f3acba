package io.fencegate.storage.session;

/**
 * Describes the write that a client will send after its next open. It affects no verdict, and is only journaled if that
 * open is refused. Mutable and reused by the event loop.
 */
public final class PendingWrite {
    private long token;
    private long sequence;
    private int payloadLength;
    private int payloadCrc;

    /**
     * Stores a client's description, and ignores one that no write could have.
     *
     * @param token of the open that follows
     * @param sequence of the write
     * @param payloadLength in bytes
     * @param payloadCrc CRC32C of the payload
     */
    public void set(final long token, final long sequence, final int payloadLength, final int payloadCrc) {
        this.token = token;
        this.sequence = payloadLength < 0 ? 0 : sequence;
        this.payloadLength = payloadLength;
        this.payloadCrc = payloadCrc;
    }

    /** Forgets the write. */
    public void clear() {
        sequence = 0;
    }

    /** Returns whether a write is stored and has the given open's token. */
    public boolean belongsTo(final long openToken) {
        return sequence > 0 && token == openToken;
    }

    public long sequence() {
        return sequence;
    }

    public int payloadLength() {
        return payloadLength;
    }

    /** {@return the payload's CRC32C} */
    public int payloadCrc() {
        return payloadCrc;
    }
}
