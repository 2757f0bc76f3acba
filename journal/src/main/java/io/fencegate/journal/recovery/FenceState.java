package io.fencegate.journal.recovery;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * All that is remembered of one resource, as plain values: its name, its fence, and the last accepted record. The name's
 * bytes are borrowed: valid until the view is filled again, or its source reads on.
 *
 * <p>Mutable and reused; one thread. What a resource without an accepted record does not have is 0.
 */
public final class FenceState {
    /** The locator of a deletion, which is never read back. */
    static final long DELETION_LOCATOR = -1;

    private final UnsafeBuffer name = new UnsafeBuffer(0, 0);
    private int handle;
    private long token;
    private long clientId;
    private long seal;
    private boolean journaled;
    private long lastToken;
    private long lastSequence;
    private int lastPayloadCrc;
    private int runningCrc;
    private long lastGeneration;
    private long lastPosition;
    private long lastLocator;
    private long reclaimedToken;
    private boolean isReclaimJournaled = true;

    /** A view of nothing. */
    public FenceState() {}

    /**
     * Fills in the fence.
     *
     * @param newToken of the fence
     * @param newClientId of the grant
     * @param newSeal of the grant
     * @param isJournaled whether the journal holds this fence, or only the fence log does
     * @return this
     */
    public FenceState fence(
            final long newToken, final long newClientId, final long newSeal, final boolean isJournaled) {
        token = newToken;
        clientId = newClientId;
        seal = newSeal;
        journaled = isJournaled;
        return reclaimed(0, true);
    }

    /**
     * Fills in what the handle was used for before. Call it after {@link #fence}.
     *
     * @param newToken of the last fence that was reclaimed from the handle, or 0
     * @param isJournaled whether the journal holds that reclaim, or only the fence log does
     * @return this
     */
    public FenceState reclaimed(final long newToken, final boolean isJournaled) {
        reclaimedToken = newToken;
        isReclaimJournaled = isJournaled;
        return this;
    }

    /**
     * Fills in the last accepted record.
     *
     * @param newToken of the record
     * @param newSequence of the record
     * @param newPayloadCrc of the record
     * @param newRunningCrc over the payload CRCs of the fence's token
     * @return this
     */
    public FenceState last(
            final long newToken, final long newSequence, final int newPayloadCrc, final int newRunningCrc) {
        lastToken = newToken;
        lastSequence = newSequence;
        lastPayloadCrc = newPayloadCrc;
        runningCrc = newRunningCrc;
        return this;
    }

    /**
     * Fills in where the last accepted record stands.
     *
     * @param generation of the record
     * @param position of the record
     * @param locator of the record
     * @return this
     */
    public FenceState lastRecord(final long generation, final long position, final long locator) {
        lastGeneration = generation;
        lastPosition = position;
        lastLocator = locator;
        return this;
    }

    /**
     * Points at the name.
     *
     * @param newHandle of the resource
     * @param buffer that holds the name
     * @param offset of its first byte
     * @param length in bytes
     * @return this
     */
    public FenceState named(final int newHandle, final DirectBuffer buffer, final int offset, final int length) {
        handle = newHandle;
        name.wrap(buffer, offset, length);
        return this;
    }

    UnsafeBuffer nameOf(final int newHandle) {
        handle = newHandle;
        return name;
    }

    /** Handle of the resource. @return from 0 */
    public int handle() {
        return handle;
    }

    /** Name of the resource. @return a borrowed view of exactly its bytes */
    public DirectBuffer name() {
        return name;
    }

    /** Name of the resource, for messages. @return as text */
    public String nameText() {
        return name.getStringWithoutLengthUtf8(0, name.capacity());
    }

    /** The fence. @return its token */
    public long token() {
        return token;
    }

    /** Client of the fence's grant. @return the clientId */
    public long clientId() {
        return clientId;
    }

    /** Seal of the fence's grant. @return the seal, 0 without a key */
    public long seal() {
        return seal;
    }

    /** Whether the journal holds this fence. @return false if only the fence log does */
    public boolean isJournaled() {
        return journaled;
    }

    /** Token of the last accepted record. @return 0 if there is none */
    public long lastToken() {
        return lastToken;
    }

    /** Sequence of the last accepted record. @return 0 if there is none */
    public long lastSequence() {
        return lastSequence;
    }

    /** Payload CRC of the last accepted record. @return 0 if there is none */
    public int lastPayloadCrc() {
        return lastPayloadCrc;
    }

    /** CRC32C over the payload CRCs of the fence's token. @return 0 if nothing was accepted under it */
    public int runningCrc() {
        return runningCrc;
    }

    /** Generation of the last accepted record. @return 0 if there is none */
    public long lastGeneration() {
        return lastGeneration;
    }

    /** Position of the last accepted record. @return 0 if there is none */
    public long lastPosition() {
        return lastPosition;
    }

    /** Locator of the last accepted record. @return 0 if there is none */
    public long lastLocator() {
        return lastLocator;
    }

    /** {@return the token of the last fence that was reclaimed from this handle, or 0} */
    public long reclaimedToken() {
        return reclaimedToken;
    }

    /** {@return false if only the fence log holds the handle's last reclaim} */
    public boolean isReclaimJournaled() {
        return isReclaimJournaled;
    }

    /** {@return whether the handle names no resource} */
    public boolean isVacant() {
        return name.capacity() == 0;
    }

    /** {@return whether there is a last accepted record, and it is not a deletion} */
    public boolean hasRecord() {
        return lastPosition > 0 && lastLocator != DELETION_LOCATOR;
    }
}
