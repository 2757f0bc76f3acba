package io.fencegate.journal.recovery;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Public API: a reusable view of one journal record. The next read overwrites its values and buffers, so copy whatever
 * you need to keep. Fields that do not apply to a record's kind are 0, except for the handle, which is
 * {@link #NO_HANDLE}.
 *
 * <p>Not thread-safe. The setters are for the journal's decoders.
 */
public final class RecordView {
    /** The handle of a record that has no resource, or whose resource was never opened. */
    public static final int NO_HANDLE = -1;

    /** The bit of {@link #flags()} that marks a chunk of a snapshot. */
    public static final int FLAG_CHUNK = 1;

    /** The bit of {@link #flags()} that marks a snapshot's first chunk. */
    public static final int FLAG_FIRST_CHUNK = 2;

    /** The bit of {@link #flags()} that marks a snapshot's last chunk. */
    public static final int FLAG_LAST_CHUNK = 4;

    /** The {@link #verdictCode()} of a {@linkplain #isPlaceholder() placeholder}: that of {@code WRONG_PARTITION}. */
    public static final int PLACEHOLDER_VERDICT_CODE = 37;

    /** Internal: the verdict code that makes a stored refusal a {@link Kind#RESOURCE_REOPENED}: that of {@code OPENED}. */
    public static final int REOPENED_VERDICT_CODE = 3;

    private static final int DELETION_CRC = -1;

    /** The type of a record. */
    public enum Kind {
        /** Undecodable data, described by {@link RecordView#defect()}. A journal reader never delivers this kind. */
        DEFECT,
        /** A gateway became the journal's writer. */
        GENERATION_STARTED,
        /** A holder opened a resource with a higher token. */
        FENCE_RAISED,
        /** The gateway accepted a write. */
        WRITE_ACCEPTED,
        /** The gateway refused a request and recorded it for auditing. */
        REQUEST_REFUSED,

        /** A fence without a record was removed from a full table. Its handle may be given to another resource. */
        FENCE_RECLAIMED,

        /** The holder gave up a resource's records below {@link RecordView#offsetTrimmed()}, and keeps the others. */
        RESOURCE_TRIMMED,

        /**
         * The leader of an upgraded cluster set a resource's offsets for all members. A record without a handle follows
         * the last resource.
         */
        OFFSETS_ASSIGNED,

        /**
         * A session opened a resource with the token of its fence. The resource's writes and trims come from that
         * session's label and principal, up to its next such record or fence.
         */
        RESOURCE_REOPENED
    }

    private final UnsafeBuffer bytes = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer encoded = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer label = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer principal = new UnsafeBuffer(0, 0);
    private Kind kind = Kind.DEFECT;
    private String defect;
    private boolean isDefectOnDisk;
    private long generation;
    private long locator;
    private long position;
    private long syncedPosition;
    private long timestampNs;
    private int previousCrc;
    private int crc;
    private int crcComputed;
    private int handle;
    private long token;
    private long sequence;
    private long clientId;
    private long seal;
    private long fenceToken;
    private long generationStarted;
    private long journalId;
    private int payloadCrc;
    private int verdictCode;
    private int omitted;
    private int refusedLength;
    private int refusedCrc;
    private int batchIndex;
    private int batchCount;
    private int flags;
    private long offsetTrimmed;
    private long offsetNext;
    private long incarnation;
    private boolean isNumberedStart;

    /** Creates an empty view. */
    public RecordView() {}

    /**
     * Internal: resets all fields.
     *
     * @param kind the kind of the next record
     * @return this view
     */
    public RecordView clear(final Kind kind) {
        this.kind = kind;
        defect = null;
        isDefectOnDisk = false;
        bytes.wrap(0, 0);
        encoded.wrap(0, 0);
        label.wrap(0, 0);
        principal.wrap(0, 0);
        generation = 0;
        locator = 0;
        handle = NO_HANDLE;
        timestampNs = 0;
        isNumberedStart = false;
        return position(0, 0)
                .chain(0, 0, 0)
                .grant(0, 0, 0)
                .write(0, 0)
                .refusal(0, 0, 0)
                .refusedPayload(-1, 0)
                .batch(0, kind == Kind.WRITE_ACCEPTED ? 1 : 0, 0)
                .offsets(0, 0, 0)
                .started(0, 0);
    }

    /**
     * Internal: makes this an accepted write without a batch or flags. After another such write it clears nothing, so
     * the caller sets every field that such a record has.
     *
     * @param buffer that holds the encoded record
     * @param offset of its first byte
     * @param length of the record
     * @param payloadLength of the payload, which ends the record
     * @return this view
     */
    public RecordView accepted(final DirectBuffer buffer, final int offset, final int length, final int payloadLength) {
        if (kind != Kind.WRITE_ACCEPTED || (batchCount - 1 | flags) != 0) {
            clear(Kind.WRITE_ACCEPTED);
        }
        return encoded(buffer, offset, length).bytes(buffer, offset + length - payloadLength, payloadLength);
    }

    /**
     * Internal: resets this view to describe undecodable data.
     *
     * @param reason a human-readable description, with values as {@code name=value}
     * @return this view
     */
    public RecordView defect(final String reason) {
        clear(Kind.DEFECT).defect = reason;
        return this;
    }

    /**
     * Internal: resets this view to describe damage to synced data, which power loss cannot explain.
     *
     * @param reason a human-readable description, with values as {@code name=value}
     * @return this view
     */
    public RecordView defectOnDisk(final String reason) {
        defect(reason).isDefectOnDisk = true;
        return this;
    }

    /**
     * Internal: sets the record's location.
     *
     * @param generation the generation that contains the record
     * @param locator the record's segment and offset
     * @return this view
     */
    public RecordView found(final long generation, final long locator) {
        this.generation = generation;
        this.locator = locator;
        return this;
    }

    /**
     * Internal: sets the positions.
     *
     * @param position the record's position
     * @param syncedPosition the synced position when the record was appended
     * @return this view
     */
    public RecordView position(final long position, final long syncedPosition) {
        this.position = position;
        this.syncedPosition = syncedPosition;
        return this;
    }

    /**
     * Internal: sets the checksums.
     *
     * @param previousCrc the stored checksum of the previous record
     * @param crc the stored checksum of this record
     * @param crcComputed the checksum of the bytes read
     * @return this view
     */
    public RecordView chain(final int previousCrc, final int crc, final int crcComputed) {
        this.previousCrc = previousCrc;
        this.crc = crc;
        this.crcComputed = crcComputed;
        return this;
    }

    /**
     * Internal: sets the append time.
     *
     * @param timestampNs nanoseconds since the Unix epoch
     * @return this view
     */
    public RecordView timestampNs(final long timestampNs) {
        this.timestampNs = timestampNs;
        return this;
    }

    /**
     * Internal: sets the resource.
     *
     * @param handle the resource's handle, or {@link #NO_HANDLE}
     * @return this view
     */
    public RecordView handle(final int handle) {
        this.handle = handle;
        return this;
    }

    /**
     * Internal: sets the grant.
     *
     * @param token the fencing token
     * @param clientId the holder's client ID
     * @param seal the grant's seal
     * @return this view
     */
    public RecordView grant(final long token, final long clientId, final long seal) {
        this.token = token;
        this.clientId = clientId;
        this.seal = seal;
        return this;
    }

    /**
     * Internal: sets the fields of a write.
     *
     * @param sequence the write's sequence number
     * @param payloadCrc the payload's CRC32C
     * @return this view
     */
    public RecordView write(final long sequence, final int payloadCrc) {
        this.sequence = sequence;
        this.payloadCrc = payloadCrc;
        return this;
    }

    /**
     * Internal: sets the fields of a refusal.
     *
     * @param verdictCode the verdict's code
     * @param fenceToken the fence at the time of the refusal
     * @param omitted the number of preceding refusals that were not journaled
     * @return this view
     */
    public RecordView refusal(final int verdictCode, final long fenceToken, final int omitted) {
        this.verdictCode = verdictCode;
        this.fenceToken = fenceToken;
        this.omitted = omitted;
        return this;
    }

    /**
     * Internal: sets the fields of a generation's start record.
     *
     * @param generation the generation number stored in the record
     * @param journalId the journal's identifier
     * @return this view
     */
    public RecordView started(final long generation, final long journalId) {
        generationStarted = generation;
        this.journalId = journalId;
        return this;
    }

    /**
     * Internal: wraps the resource name or payload without copying it.
     *
     * @param buffer the source buffer
     * @param offset the offset of the first byte
     * @param length the length in bytes
     * @return this view
     */
    public RecordView bytes(final DirectBuffer buffer, final int offset, final int length) {
        bytes.wrap(buffer, offset, length);
        return this;
    }

    /**
     * Internal: wraps the encoded record, starting at its checksum, without copying it.
     *
     * @param buffer the source buffer
     * @param offset the offset of the first byte
     * @param length the length in bytes
     * @return this view
     */
    public RecordView encoded(final DirectBuffer buffer, final int offset, final int length) {
        encoded.wrap(buffer, offset, length);
        return this;
    }

    /**
     * Internal: wraps the label without copying it.
     *
     * @param buffer the source buffer
     * @param offset the offset of the first byte
     * @param length the length in bytes
     * @return this view
     */
    public RecordView labelBytes(final DirectBuffer buffer, final int offset, final int length) {
        label.wrap(buffer, offset, length);
        return this;
    }

    /**
     * Internal: wraps the principal without copying it.
     *
     * @param buffer the source buffer
     * @param offset the offset of the first byte
     * @param length the length in bytes
     * @return this view
     */
    public RecordView principalBytes(final DirectBuffer buffer, final int offset, final int length) {
        principal.wrap(buffer, offset, length);
        return this;
    }

    /** {@return the type of this record} */
    public Kind kind() {
        return kind;
    }

    /** {@return why the data could not be decoded, or null unless the kind is {@link Kind#DEFECT}} */
    public String defect() {
        return defect;
    }

    /** {@return whether the defect is known to be in data that had been synced} */
    public boolean isDefectOnDisk() {
        return isDefectOnDisk;
    }

    /** {@return the generation that contains this record} */
    public long generation() {
        return generation;
    }

    /** {@return the record's segment and offset within its generation} */
    public long locator() {
        return locator;
    }

    /** {@return the record's position in the journal, counted from 1} */
    public long position() {
        return position;
    }

    /** {@return the highest position known to be on disk when this record was appended} */
    public long syncedPosition() {
        return syncedPosition;
    }

    /** {@return the gateway's wall-clock time at the append, in nanoseconds since the Unix epoch} */
    public long timestampNs() {
        return timestampNs;
    }

    /** {@return the previous record's checksum, as stored in this record} */
    public int previousCrc() {
        return previousCrc;
    }

    /** {@return this record's stored checksum} */
    public int crc() {
        return crc;
    }

    /** {@return the checksum computed from the bytes read} */
    public int crcComputed() {
        return crcComputed;
    }

    /** {@return whether the record was decoded and its checksum matches} */
    public boolean isIntact() {
        return kind != Kind.DEFECT && crc == crcComputed;
    }

    /** {@return the resource's handle, counted from 0, or {@link #NO_HANDLE}} */
    public int handle() {
        return handle;
    }

    /** {@return the token of the fence, write or refused request, or the token floor in a generation's start record} */
    public long token() {
        return token;
    }

    /** {@return the write's sequence number, counted from 1 for each token; 0 for an open} */
    public long sequence() {
        return sequence;
    }

    /** {@return the ID of the client that raised the fence or sent the refused request} */
    public long clientId() {
        return clientId;
    }

    /** {@return the seal of the grant that raised the fence, or 0 if no seal key was in use} */
    public long seal() {
        return seal;
    }

    /** {@return the resource's fence at the time of a refusal, or 0 if it had none} */
    public long fenceToken() {
        return fenceToken;
    }

    /** {@return the generation number in a start record, or 0 for other kinds} */
    public long generationStarted() {
        return generationStarted;
    }

    /** {@return the journal identifier in a start record, or 0 for other kinds} */
    public long journalId() {
        return journalId;
    }

    /** {@return the payload's CRC32C, as computed by the client} */
    public int payloadCrc() {
        return payloadCrc;
    }

    /** {@return the verdict code of a refusal} */
    public int verdictCode() {
        return verdictCode;
    }

    /** {@return the number of preceding refusals that the rate limit kept out of the journal} */
    public int omitted() {
        return omitted;
    }

    /**
     * {@return a write's payload, or the UTF-8 resource name of a fence or of a refusal without a handle; valid until
     * the next read}
     */
    public DirectBuffer bytes() {
        return bytes;
    }

    /** {@return the whole record as stored, starting at its checksum; valid until the next read} */
    public DirectBuffer encoded() {
        return encoded;
    }

    /**
     * Returns the label of the client that raised the fence, reopened the resource or sent the refused request. The
     * client chose it, and the gateway does not verify it. Allocates a string.
     *
     * @return the label; empty for other kinds, and if none was recorded
     */
    public String label() {
        return text(label);
    }

    /**
     * Returns the login name of the client that raised the fence, reopened the resource or sent the refused request.
     * Allocates a string.
     *
     * @return the principal; empty for other kinds, and if none was recorded
     */
    public String principal() {
        return text(principal);
    }

    /** {@return internal: the bytes of the {@link #label()}, valid until the next read} */
    public DirectBuffer labelBytes() {
        return label;
    }

    /** {@return internal: the bytes of the {@link #principal()}, valid until the next read} */
    public DirectBuffer principalBytes() {
        return principal;
    }

    private static String text(final DirectBuffer utf8) {
        return utf8.capacity() == 0 ? "" : utf8.getStringWithoutLengthUtf8(0, utf8.capacity());
    }

    /**
     * Checks whether this record only fills the position of one that a split gave to another partition. It is stored as
     * a refusal without a resource, but no request was refused.
     *
     * @return true for a placeholder
     */
    public boolean isPlaceholder() {
        return kind == Kind.REQUEST_REFUSED
                && verdictCode == PLACEHOLDER_VERDICT_CODE
                && handle == NO_HANDLE
                && bytes.capacity() == 0;
    }

    /** {@return whether this is an accepted write that deletes its resource; it has no payload} */
    public boolean isDeletion() {
        return kind == Kind.WRITE_ACCEPTED && payloadCrc == DELETION_CRC && bytes.capacity() == 0;
    }

    /**
     * Internal: describes the payload of a refused write.
     *
     * @param length the payload's length in bytes, or -1
     * @param checksum the client's checksum of the payload
     * @return this view
     */
    public RecordView refusedPayload(final int length, final int checksum) {
        refusedLength = length;
        refusedCrc = checksum;
        return this;
    }

    /** {@return the payload length of a refused write; -1 for other records, and for those of older releases} */
    public int refusedLength() {
        return refusedLength;
    }

    /** {@return the client's CRC-32C of a refused write, if {@link #refusedLength()} is not negative} */
    public int refusedCrc() {
        return refusedCrc;
    }

    /**
     * Internal: sets the batch and the flags of an accepted write.
     *
     * @param index the record's number in its batch, from 0
     * @param count the number of records in the batch
     * @param flags the record's flags
     * @return this view
     */
    public RecordView batch(final int index, final int count, final int flags) {
        batchIndex = index;
        batchCount = count;
        this.flags = flags;
        return this;
    }

    /** {@return an accepted write's number in its atomic batch, counted from 0} */
    public int batchIndex() {
        return batchIndex;
    }

    /** {@return the number of records in an accepted write's atomic batch; 1 for a single write} */
    public int batchCount() {
        return batchCount;
    }

    /** {@return false only if the next record belongs to the same atomic batch} */
    public boolean isBatchEnd() {
        return batchIndex + 1 >= batchCount;
    }

    /** {@return the flags of an accepted write, such as {@link #FLAG_CHUNK}; 0 for an ordinary record} */
    public int flags() {
        return flags;
    }

    /**
     * Internal: sets the fields of a trim or of assigned offsets.
     *
     * @param offsetTrimmed the lowest offset that may be read
     * @param offsetNext the assigned next offset; 0 for a trim
     * @param incarnation the assigned incarnation; 0 for a trim
     * @return this view
     */
    public RecordView offsets(final long offsetTrimmed, final long offsetNext, final long incarnation) {
        this.offsetTrimmed = offsetTrimmed;
        this.offsetNext = offsetNext;
        this.incarnation = incarnation;
        return this;
    }

    /** {@return the lowest offset that a trim or an assignment leaves readable} */
    public long offsetTrimmed() {
        return offsetTrimmed;
    }

    /** {@return the offset that an assignment gives to the resource's next write} */
    public long offsetNext() {
        return offsetNext;
    }

    /** {@return the incarnation that an assignment gives to the resource} */
    public long incarnation() {
        return incarnation;
    }

    /**
     * Internal: marks a generation's start record as written by a release that has offsets.
     *
     * @param isNumbered whether the record has schema version 4 or later
     * @return this view
     */
    public RecordView numberedStart(final boolean isNumbered) {
        isNumberedStart = isNumbered;
        return this;
    }

    /** {@return whether the offsets of all resources are final from this record on} */
    public boolean isNumbering() {
        return isNumberedStart || kind == Kind.OFFSETS_ASSIGNED && handle == NO_HANDLE;
    }
}
