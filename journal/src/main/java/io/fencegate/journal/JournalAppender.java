package io.fencegate.journal;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.journal.MessageHeaderEncoder;
import io.fencegate.codecs.journal.RecordHeadEncoder;
import io.fencegate.journal.fencelog.FenceLog;
import io.fencegate.journal.queue.RecordAdapter;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.journal.segment.Segment;
import io.fencegate.journal.segment.Segments;
import java.nio.ByteOrder;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Internal: appends records for the gateway. Each record is stored in the segment's mapping, chained to the previous one
 * by its CRC and then committed, so readers never see a partial record.
 *
 * <p>Event loop thread only. No method allocates, makes a system call or blocks, even at a segment boundary. After a
 * failed append the queue's state is unknown: the appender rejects further appends and the process must stop.
 */
public final class JournalAppender {
    private final Segments segments;
    private final FenceLog fenceLog;
    private final long generation;
    private final boolean isCopyOnWrite;
    private final UnsafeBuffer buffer =
            new UnsafeBuffer(BufferUtil.allocateDirectAligned(JournalLimits.RECORD_LENGTH_MAX, Long.BYTES));

    private final RecordHeadEncoder head = new RecordHeadEncoder().wrap(buffer, JournalLimits.HEADER_LENGTH);
    private final RecordEncoder encoder = new RecordEncoder();
    private final RaisedFence anonymousFence = new RaisedFence();
    private long timestampNs;
    private long position;
    private int crc;
    private long locator;
    private long prefetchedPosition;
    private boolean broken;

    JournalAppender(final JournalParts parts, final long generation, final long position, final int crc) {
        segments = parts.segments();
        fenceLog = parts.fenceLog();
        isCopyOnWrite = segments.isCopyOnWrite();
        this.generation = generation;
        this.position = position;
        this.crc = crc;
    }

    /**
     * Time of the records that follow, for people: set once per duty cycle.
     *
     * @param epochNs nanoseconds since 1970-01-01T00:00Z
     */
    public void timestampNs(final long epochNs) {
        timestampNs = epochNs;
    }

    /** Loads the cache lines of the next record, so that its append does not wait for memory. Call it between requests. */
    public void prefetch() {
        if (prefetchedPosition != position) {
            prefetchedPosition = position;
            segments.current().prefetch();
        }
    }

    void appendGenerationStarted(final long journalId, final long floor) {
        append(next().encodeGenerationStarted(generation, journalId, floor), true);
    }

    /**
     * Appends an accepted write.
     *
     * @param handle of the resource
     * @param token of the write
     * @param sequence of the write
     * @param payloadCrc CRC32C of the payload
     * @param payload buffer that holds the payload
     * @param offset of its first byte
     * @param length in bytes, 0 to 65,536
     * @return the record's position
     */
    public long appendAccepted(
            final int handle,
            final long token,
            final long sequence,
            final int payloadCrc,
            final DirectBuffer payload,
            final int offset,
            final int length) {
        RecordEncoder.checkLength("payload", length, WireLimits.PAYLOAD_LENGTH_MAX);
        final int recordLength = JournalLimits.ACCEPTED_FIXED_LENGTH + length;
        if (isCopyOnWrite) {
            // Encoding in place makes stores that span two pages.
            next().encodeAccepted(handle, token, sequence, payloadCrc, payload, offset, length);
            return append(recordLength, false);
        }
        final Segment segment = claim(recordLength, false);
        next().wrap(segment.mapped(), segment.recordOffset())
                .encodeAccepted(handle, token, sequence, payloadCrc, payload, offset, length);
        return commit(segment, recordLength);
    }

    /**
     * Appends a raised fence without a label or principal; the fence log needs it too.
     *
     * @param handle of the resource
     * @param token of the fence
     * @param clientId of the grant
     * @param seal of the grant
     * @param nameBuffer that holds the name
     * @param nameOffset of its first byte
     * @param nameLength in bytes, 1 to 128
     * @return the record's position
     */
    public long appendFenceRaised(
            final int handle,
            final long token,
            final long clientId,
            final long seal,
            final DirectBuffer nameBuffer,
            final int nameOffset,
            final int nameLength) {
        RecordEncoder.checkLength("name", nameLength, WireLimits.NAME_LENGTH_MAX);
        return appendFenceRaised(
                anonymousFence.grant(handle, token, clientId, seal).name(nameBuffer, nameOffset, nameLength));
    }

    /**
     * Appends a raised fence; the fence log needs it too.
     *
     * @param fence borrowed
     * @return the record's position
     */
    public long appendFenceRaised(final RaisedFence fence) {
        return append(next().encodeFenceRaised(fence), true);
    }

    /**
     * Appends a reclaimed fence; the fence log needs it too.
     *
     * @param handle that becomes vacant
     * @param token of its fence
     * @return the record's position
     */
    public long appendFenceReclaimed(final int handle, final long token) {
        return append(next().encodeFenceReclaimed(handle, token), true);
    }

    /**
     * Appends a refusal.
     *
     * @param refusal that matters for audit
     * @return the record's position
     */
    public long appendRefused(final Refusal refusal) {
        return append(next().encodeRefused(refusal), false);
    }

    /**
     * Appends a record that the leader of a replicated gateway has encoded.
     *
     * @param record whose position is the next one
     * @return the record's position
     */
    public long appendReplicated(final RecordView record) {
        if (record.position() != position + 1) {
            throw new IllegalArgumentException(
                    "record is out of order: position=" + record.position() + " expected=" + (position + 1));
        }
        final int length = record.encoded().capacity();
        buffer.putBytes(0, record.encoded(), 0, length);
        head.syncedPosition(segments.syncedPosition()).previousCrc(Integer.toUnsignedLong(crc));
        return append(length, false);
    }

    /** The encoder, set up for the record after the last one. */
    private RecordEncoder next() {
        return encoder.wrap(buffer, 0).head(position + 1, segments.syncedPosition(), timestampNs, crc);
    }

    /** Appends the record in the private buffer. */
    private long append(final int length, final boolean isFence) {
        final Segment segment = claim(length, isFence);
        segment.putByPage(buffer, length);
        return commit(segment, length);
    }

    private Segment claim(final int length, final boolean isFence) {
        if (broken) {
            throw new IllegalStateException("journal is unusable after a failed append; restart the gateway");
        }
        final Segment segment = segments.take(length, isFence, position);
        broken = true;
        return segment;
    }

    private long commit(final Segment segment, final int length) {
        final UnsafeBuffer mapped = segment.mapped();
        final int offset = segment.recordOffset();
        crc = RecordAdapter.checksum(mapped, offset, length, segment.salt());
        mapped.putInt(offset + MessageHeaderEncoder.crcEncodingOffset(), crc, ByteOrder.LITTLE_ENDIAN);
        locator = segment.commit(length);
        broken = false;
        position++;
        segments.appended(position);
        return position;
    }

    /**
     * Position of the last record.
     *
     * @return from 1
     */
    public long position() {
        return position;
    }

    /**
     * Locator of the last record.
     *
     * @return segment and offset
     */
    public long lastLocator() {
        return locator;
    }

    /**
     * This run of the gateway as the journal's writer.
     *
     * @return from 1
     */
    public long generation() {
        return generation;
    }

    /**
     * Whether a write or a refusal may be appended. The longest label and principal are allowed for.
     *
     * @param length of the payload or name, in bytes
     * @return false where it would use the reserve for fences
     */
    public boolean hasRoom(final int length) {
        return segments.hasRoom(
                Math.max(JournalLimits.ACCEPTED_FIXED_LENGTH + length, JournalLimits.REFUSAL_LENGTH_MAX));
    }

    /**
     * Whether a fence may be raised: journal and fence log have space for it.
     *
     * @return false where even that is used up
     */
    public boolean hasRoomForFence() {
        return fenceLog.hasRoom() && segments.hasRoomForFence(JournalLimits.FENCE_LENGTH_MAX);
    }

    /**
     * How many records of any kind and length there is certainly room for. Whoever reads more requests at once would refuse
     * some although the space for them is only being prepared.
     *
     * @return count; no limit where the disk is full, for then refusals are true
     */
    public int recordsMax() {
        return Math.min(segments.recordsMax(), fenceLog.entriesMax());
    }
}
