package io.fencegate.journal.recovery;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A reusable view of one resource's state: its name, fence, offsets and last accepted record. The name buffer is valid
 * until the view is filled again or its source advances. The {@code last…} values are 0 if no write was accepted.
 *
 * <p>Not thread-safe.
 */
public final class FenceState {
    /** The locator of a deletion, which is never read back. */
    static final long DELETION_LOCATOR = -1;

    static final int KEPT = 1;

    /** The last record is a deletion, and a trim has followed it. Earlier releases read this as {@link #KEPT}. */
    static final int KEPT_AFTER_DELETION = 2;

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
    private long offsetTrimmed;
    private long offsetNext;
    private long incarnation;
    private int kept;

    public FenceState() {}

    /**
     * Sets the fence, and clears the reclaim.
     *
     * @param isJournaled whether the journal holds this fence, or only the fence log does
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
     * Sets the handle's last reclaim. Call it after {@link #fence}.
     *
     * @param newToken the token of the last fence that was reclaimed from the handle, or 0
     * @param isJournaled whether the journal holds that reclaim, or only the fence log does
     */
    public FenceState reclaimed(final long newToken, final boolean isJournaled) {
        reclaimedToken = newToken;
        isReclaimJournaled = isJournaled;
        return this;
    }

    /** Sets the token, sequence and payload CRC of the last accepted record, and the {@link #runningCrc()}. */
    public FenceState last(
            final long newToken, final long newSequence, final int newPayloadCrc, final int newRunningCrc) {
        lastToken = newToken;
        lastSequence = newSequence;
        lastPayloadCrc = newPayloadCrc;
        runningCrc = newRunningCrc;
        return this;
    }

    /** Sets the location of the last accepted record. */
    public FenceState lastRecord(final long generation, final long position, final long locator) {
        lastGeneration = generation;
        lastPosition = position;
        lastLocator = locator;
        return this;
    }

    /** Sets the {@link #offsetTrimmed()}, {@link #offsetNext()}, {@link #incarnation()} and {@link #isKept()}. */
    public FenceState offsets(
            final long newTrimmed, final long newNext, final long newIncarnation, final boolean newIsKept) {
        offsetTrimmed = newTrimmed;
        offsetNext = newNext;
        incarnation = newIncarnation;
        return kept(newIsKept ? KEPT : 0);
    }

    /** Sets {@link #kept()}. Call it after {@link #offsets}. */
    public FenceState kept(final int newKept) {
        kept = newKept;
        return this;
    }

    /**
     * Sets the offsets of a resource whose earlier records cannot be counted. Its last record never gets the offset 0,
     * so that no reader mistakes it for the whole history. Call it after {@link #last} and {@link #lastRecord}.
     */
    public FenceState estimateOffsets() {
        final long offsetLast = Math.max(1, lastSequence - 1);
        return hasRecord() ? offsets(offsetLast, offsetLast + 1, lastPosition, false) : offsets(0, 0, 0, false);
    }

    /** Sets the handle, and wraps the name without copying it. */
    public FenceState named(final int newHandle, final DirectBuffer buffer, final int offset, final int length) {
        handle = newHandle;
        name.wrap(buffer, offset, length);
        return this;
    }

    UnsafeBuffer nameOf(final int newHandle) {
        handle = newHandle;
        return name;
    }

    public int handle() {
        return handle;
    }

    /** Returns the resource's name, without copying it. */
    public DirectBuffer name() {
        return name;
    }

    /** Returns the resource's name as a new string, for messages. */
    public String nameText() {
        return name.getStringWithoutLengthUtf8(0, name.capacity());
    }

    /** Returns the fence's token. */
    public long token() {
        return token;
    }

    /** Returns the client ID of the fence's grant. */
    public long clientId() {
        return clientId;
    }

    /** Returns the seal of the fence's grant, or 0 if no seal key was in use. */
    public long seal() {
        return seal;
    }

    /** Returns whether the journal holds this fence; false if only the fence log does. */
    public boolean isJournaled() {
        return journaled;
    }

    public long lastToken() {
        return lastToken;
    }

    public long lastSequence() {
        return lastSequence;
    }

    public int lastPayloadCrc() {
        return lastPayloadCrc;
    }

    /** Returns the CRC-32C over the payload CRCs accepted under the fence's token, or 0 if there are none. */
    public int runningCrc() {
        return runningCrc;
    }

    public long lastGeneration() {
        return lastGeneration;
    }

    public long lastPosition() {
        return lastPosition;
    }

    /** Returns the locator of the last accepted record; 0 if there is none, and -1 if it is a deletion. */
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

    /** {@return the lowest offset that may be read; above 0 after a trim, or if an upgrade found history missing} */
    public long offsetTrimmed() {
        return offsetTrimmed;
    }

    /** {@return the offset of the next accepted write; a deletion resets it to 0} */
    public long offsetNext() {
        return offsetNext;
    }

    /** {@return the position of the record with which the offsets began, or 0 if there is no record} */
    public long incarnation() {
        return incarnation;
    }

    /** {@return whether a holder has trimmed the resource, so that retention must keep its untrimmed records} */
    public boolean isKept() {
        return kept != 0;
    }

    /** {@return the mark as a checkpoint stores it: 0 for none, 2 for one that follows a deletion, and otherwise 1} */
    public int kept() {
        return kept;
    }

    /** {@return whether there is no record, and the resource was marked as kept since its last deletion} */
    public boolean isMarkedEmpty() {
        return lastPosition == 0 ? isKept() : kept == KEPT_AFTER_DELETION;
    }
}
