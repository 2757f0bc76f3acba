package io.fencegate.journal;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.journal.FenceRaisedEncoder;
import io.fencegate.codecs.journal.GenerationStartedEncoder;
import io.fencegate.codecs.journal.MessageHeaderEncoder;
import io.fencegate.codecs.journal.NameEncodingEncoder;
import io.fencegate.codecs.journal.RecordHeadEncoder;
import io.fencegate.codecs.journal.RequestRefusedEncoder;
import io.fencegate.codecs.journal.WriteAcceptedEncoder;
import io.fencegate.journal.fencelog.FenceLog;
import io.fencegate.journal.queue.RecordAdapter;
import io.fencegate.journal.segment.Segment;
import io.fencegate.journal.segment.Segments;
import net.openhft.chronicle.bytes.BytesStore;
import net.openhft.chronicle.bytes.PointerBytesStore;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Internal: appends records for the gateway. Each record is encoded in a private buffer, chained to the previous one by
 * its CRC and then copied into the queue, so readers never see a partial record.
 *
 * <p>Event loop thread only. No method allocates, makes a system call or blocks, even at a segment boundary. After a
 * failed append the queue's state is unknown: the appender rejects further appends and the process must stop.
 */
public final class JournalAppender {
    static final int FENCE_LENGTH_MAX = JournalLimits.HEADER_LENGTH
            + FenceRaisedEncoder.BLOCK_LENGTH
            + NameEncodingEncoder.varDataEncodingOffset()
            + WireLimits.NAME_LENGTH_MAX;
    private static final int REFUSED_FIXED_LENGTH = JournalLimits.HEADER_LENGTH
            + RequestRefusedEncoder.BLOCK_LENGTH
            + NameEncodingEncoder.varDataEncodingOffset();
    private static final int FIXED_LENGTH_MAX = Math.max(JournalLimits.ACCEPTED_FIXED_LENGTH, REFUSED_FIXED_LENGTH);

    private final Segments segments;
    private final FenceLog fenceLog;
    private final long generation;
    private final UnsafeBuffer buffer =
            new UnsafeBuffer(BufferUtil.allocateDirectAligned(JournalLimits.RECORD_LENGTH_MAX, Long.BYTES));
    private final PointerBytesStore bytes = BytesStore.nativePointer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final RecordHeadEncoder head = new RecordHeadEncoder();
    private final GenerationStartedEncoder started = new GenerationStartedEncoder();
    private final FenceRaisedEncoder raised = new FenceRaisedEncoder();
    private final WriteAcceptedEncoder accepted = new WriteAcceptedEncoder();
    private final RequestRefusedEncoder refused = new RequestRefusedEncoder();
    private long timestampNs;
    private long position;
    private int crc;
    private long locator;
    private boolean broken;

    JournalAppender(final JournalParts parts, final long generation, final long position, final int crc) {
        segments = parts.segments();
        fenceLog = parts.fenceLog();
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

    void appendGenerationStarted(final long journalId, final long floor) {
        started.wrapAndApplyHeader(buffer, 0, header)
                .generation(generation)
                .journalId(journalId)
                .floor(floor);
        append(Refusal.NO_HANDLE, started.limit(), true);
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
        checkLength("payload", length, WireLimits.PAYLOAD_LENGTH_MAX);
        accepted.wrapAndApplyHeader(buffer, 0, header)
                .token(token)
                .sequence(sequence)
                .payloadCrc(payloadCrc & 0xFFFF_FFFFL)
                .putPayload(payload, offset, length);
        return append(handle, accepted.limit(), false);
    }

    /**
     * Appends a raised fence; the fence log needs it too.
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
        checkLength("name", nameLength, WireLimits.NAME_LENGTH_MAX);
        raised.wrapAndApplyHeader(buffer, 0, header)
                .token(token)
                .clientId(clientId)
                .seal(seal)
                .putResource(nameBuffer, nameOffset, nameLength);
        return append(handle, raised.limit(), true);
    }

    /**
     * Appends a refusal.
     *
     * @param refusal that matters for audit
     * @return the record's position
     */
    public long appendRefused(final Refusal refusal) {
        final DirectBuffer name = refusal.name();
        checkLength("name", name.capacity(), WireLimits.NAME_LENGTH_MAX);
        refused.wrapAndApplyHeader(buffer, 0, header)
                .token(refusal.token())
                .sequence(refusal.sequence())
                .clientId(refusal.clientId())
                .fenceToken(refusal.fenceToken())
                .omitted(refusal.omitted())
                .verdict((short) refusal.verdictCode())
                .putResource(name, 0, name.capacity());
        return append(refusal.handle(), refused.limit(), false);
    }

    private static void checkLength(final String what, final int length, final int lengthMax) {
        if (length < 0 || length > lengthMax) {
            throw new IllegalArgumentException(what + " is too long: length=" + length + " max=" + lengthMax);
        }
    }

    private long append(final int handle, final int length, final boolean isFence) {
        if (broken) {
            throw new IllegalStateException("journal is unusable after a failed append; restart the gateway");
        }
        final Segment segment = segments.take(length, isFence, position);
        final long next = position + 1;
        head.wrap(buffer, JournalLimits.HEADER_LENGTH)
                .position(next)
                .syncedPosition(segments.syncedPosition())
                .timestampNs(timestampNs)
                .previousCrc(crc & 0xFFFF_FFFFL)
                .handle(handle);
        header.length(length);
        final int nextCrc = RecordAdapter.checksum(buffer, 0, length, segment.salt());
        header.crc(nextCrc & 0xFFFF_FFFFL);
        bytes.set(buffer.addressOffset(), length);

        broken = true;
        locator = segment.append(bytes);
        broken = false;

        position = next;
        crc = nextCrc;
        segments.appended(next);
        return next;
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
     * Whether a write or a refusal may be appended.
     *
     * @param length of the payload or name, in bytes
     * @return false where it would use the reserve for fences
     */
    public boolean hasRoom(final int length) {
        return segments.hasRoom(FIXED_LENGTH_MAX + length);
    }

    /**
     * Whether a fence may be raised: journal and fence log have space for it.
     *
     * @return false where even that is used up
     */
    public boolean hasRoomForFence() {
        return fenceLog.hasRoom() && segments.hasRoomForFence(FENCE_LENGTH_MAX);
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
