package io.fencegate.journal.recovery;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A reusable view of one fence log entry. The next read overwrites its values and its name buffer. Offsets count entry
 * bytes across all fence log files.
 *
 * <p>Not thread-safe.
 */
public final class EntryView {
    /** The type of an entry. */
    public enum Kind {
        /** Undecodable data, described by {@link EntryView#defect()}. */
        DEFECT,
        /** A raised fence. */
        FENCE,

        /** A reclaimed fence. */
        RECLAIM
    }

    private final UnsafeBuffer name = new UnsafeBuffer(0, 0);
    private Kind kind = Kind.DEFECT;
    private String defect;
    private long foundOffset;
    private long endOffset;
    private long fileOffset;
    private long syncedOffset;
    private int handle;
    private long token;
    private long clientId;
    private long seal;

    /** Makes this view describe the damaged data at an offset. */
    public EntryView defect(final long foundOffset, final String reason) {
        kind = Kind.DEFECT;
        defect = reason;
        this.foundOffset = foundOffset;
        return this;
    }

    /**
     * Sets the offsets of an intact entry.
     *
     * @param foundOffset the offset at which it was read
     * @param endOffset the offset of the next entry
     * @param fileOffset the offset stored in the entry
     * @param syncedOffset the synced offset when it was appended
     */
    public EntryView found(
            final long foundOffset, final long endOffset, final long fileOffset, final long syncedOffset) {
        this.foundOffset = foundOffset;
        this.endOffset = endOffset;
        this.fileOffset = fileOffset;
        this.syncedOffset = syncedOffset;
        return this;
    }

    /** Makes this view a raised fence. Wraps the name without copying it. */
    public EntryView fence(
            final int handle,
            final long token,
            final long clientId,
            final long seal,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        kind = Kind.FENCE;
        this.handle = handle;
        this.token = token;
        this.clientId = clientId;
        this.seal = seal;
        name.wrap(buffer, offset, length);
        return this;
    }

    /** Makes this view a reclaimed fence, which vacates the handle. */
    public EntryView reclaim(final int handle, final long token) {
        kind = Kind.RECLAIM;
        this.handle = handle;
        this.token = token;
        clientId = 0;
        seal = 0;
        name.wrap(0, 0);
        return this;
    }

    public Kind kind() {
        return kind;
    }

    /** Returns a description of the damage, if the kind is {@link Kind#DEFECT}. */
    public String defect() {
        return defect;
    }

    /** Returns the offset at which the entry was read. */
    public long foundOffset() {
        return foundOffset;
    }

    /** Returns the offset of the next entry. */
    public long endOffset() {
        return endOffset;
    }

    /** Returns the offset stored in the entry, which differs from {@link #foundOffset()} if the entry is misplaced. */
    public long fileOffset() {
        return fileOffset;
    }

    /** Returns the synced offset when the entry was appended. */
    public long syncedOffset() {
        return syncedOffset;
    }

    public int handle() {
        return handle;
    }

    public long token() {
        return token;
    }

    public long clientId() {
        return clientId;
    }

    /** Returns the seal of the fence's grant, or 0 if no seal key was in use. */
    public long seal() {
        return seal;
    }

    /** Returns the resource's name, valid until the next read. */
    public DirectBuffer name() {
        return name;
    }
}
