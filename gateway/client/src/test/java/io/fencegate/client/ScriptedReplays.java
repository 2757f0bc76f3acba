package io.fencegate.client;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Subscription;
import io.fencegate.codecs.GatewayStreams;
import io.fencegate.codecs.ReplayModes;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.ReplayBegunEncoder;
import io.fencegate.codecs.wire.ReplayDecoder;
import io.fencegate.codecs.wire.ReplayEndedEncoder;
import io.fencegate.codecs.wire.ReplayOffsetEncoder;
import io.fencegate.codecs.wire.ReplayProgressEncoder;
import io.fencegate.codecs.wire.ReplayedRecordEncoder;
import io.fencegate.codecs.wire.ResourcesEncoder;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Verdict;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/** A gateway that replays what a test tells it to. On the test's thread, turn by turn. */
final class ScriptedReplays implements AutoCloseable {
    private static final int STREAM_ID_OFFSET = 12;

    /** What each connection is told, in the order in which they come; it is closed behind that. */
    final Deque<List<byte[]>> script = new ArrayDeque<>();

    /** Positions from which the connections asked to be told. */
    final List<Long> asked = new ArrayList<>();

    /** Which of them asked for what comes later, too. */
    final List<Boolean> followed = new ArrayList<>();

    /** Whether the last message of a connection may be sent. */
    BooleanSupplier mayEnd = () -> true;

    private final ConcurrentLinkedQueue<Image> arrived = new ConcurrentLinkedQueue<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ReplayDecoder replay = new ReplayDecoder();
    private final Aeron aeron;
    private final Subscription requests;
    private final String recordChannel;
    private Image image;
    private ExclusivePublication records;
    private Deque<byte[]> toSend;

    ScriptedReplays(final String aeronDirectory) {
        this(aeronDirectory, "aeron:ipc", "aeron:ipc?control-mode=response");
    }

    ScriptedReplays(final String aeronDirectory, final String requestChannel, final String recordChannel) {
        this.recordChannel = recordChannel;
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(aeronDirectory));
        requests = aeron.addSubscription(requestChannel, GatewayStreams.REPLAYS_ID, arrived::add, gone -> {});
    }

    static byte[] begun(final long journalId, final long generation) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
        final ReplayBegunEncoder begun = new ReplayBegunEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .journalId(journalId)
                .generation(generation);
        return bytes(buffer, begun.encodedLength());
    }

    /** A record whose token, sequence, position and payload follow from its number. */
    static byte[] record(final int number) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final byte[] payload = ("record " + number).getBytes(StandardCharsets.US_ASCII);
        final int crc = new PayloadCrc().compute(new UnsafeBuffer(payload), 0, payload.length);
        final ReplayedRecordEncoder record = new ReplayedRecordEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .token(7)
                .sequence(number)
                .generation(1)
                .position(10L * number)
                .timestampNs(number)
                .payloadCrc(Integer.toUnsignedLong(crc))
                .putPayload(payload, 0, payload.length);
        return bytes(buffer, record.encodedLength());
    }

    static byte[] progress(final long position, final long positionEnd, final long generationTrimmed) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
        final ReplayProgressEncoder progress = new ReplayProgressEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .position(position)
                .positionEnd(positionEnd)
                .generationTrimmed(generationTrimmed);
        return bytes(buffer, progress.encodedLength());
    }

    static byte[] offset(final long offset, final boolean isHistoryMissing) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
        final ReplayOffsetEncoder message = new ReplayOffsetEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .recordOffset(offset)
                .isHistoryMissing((short) (isHistoryMissing ? 1 : 0));
        return bytes(buffer, message.encodedLength());
    }

    static byte[] ended(final Verdict verdict) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
        final ReplayEndedEncoder ended = new ReplayEndedEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .positionFirst(verdict == Verdict.TRIMMED ? 99 : 0)
                .verdict((short) verdict.code());
        return bytes(buffer, ended.encodedLength());
    }

    /** A page of a listing that has no entries, and is the last. */
    static byte[] noResources(final long correlationId) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
        final ResourcesEncoder page = new ResourcesEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .correlationId(correlationId)
                .verdict((short) Verdict.FOUND.code())
                .putEntries(new byte[0], 0, 0);
        return bytes(buffer, page.encodedLength());
    }

    private static byte[] bytes(final UnsafeBuffer buffer, final int bodyLength) {
        final byte[] bytes = new byte[MessageHeaderEncoder.ENCODED_LENGTH + bodyLength];
        buffer.getBytes(0, bytes);
        return bytes;
    }

    /** A turn: takes the next connection, its request, and sends the next message. */
    void work() {
        if (image == null) {
            image = arrived.poll();
            if (image == null) {
                return;
            }
            records = aeron.addExclusivePublication(
                    recordChannel + "|response-correlation-id=" + image.correlationId(), GatewayStreams.RECORDS_ID);
        }
        if (toSend == null) {
            image.poll(
                    (buffer, offset, length, ignored) -> {
                        if (header.wrap(buffer, offset).templateId() == ReplayDecoder.TEMPLATE_ID) {
                            replay.wrapAndApplyHeader(buffer, offset, header);
                            asked.add(replay.position());
                            followed.add((replay.following() & ~ReplayModes.WITH_OFFSETS) != 0);
                        }
                        toSend = new ArrayDeque<>(script.remove());
                    },
                    1);
        } else if (toSend.isEmpty() || image.isClosed()) {
            CloseHelper.close(records);
            image = null;
            toSend = null;
        } else if ((toSend.size() > 1 || mayEnd.getAsBoolean()) && records.offer(new UnsafeBuffer(toSend.peek())) > 0) {
            toSend.remove();
        }
    }

    /** A turn, and whether the client was sent everything. */
    boolean sendAll() {
        if (!toSend.isEmpty()) {
            work();
        }
        return toSend.isEmpty();
    }

    /** Sends the client away, whatever it has read, and returns whether the media driver has let go of it. */
    boolean revoke() {
        if (records != null && !records.isClosed()) {
            records.revoke();
            image = null;
            toSend = null;
        }
        final boolean[] hasReader = {false};
        aeron.countersReader()
                .forEach((counterId, typeId, key, label) ->
                        hasReader[0] |= typeId == AeronCounters.DRIVER_SUBSCRIBER_POSITION_TYPE_ID
                                && key.getInt(STREAM_ID_OFFSET) == GatewayStreams.RECORDS_ID);
        return !hasReader[0];
    }

    @Override
    public void close() {
        CloseHelper.closeAll(requests, aeron);
    }
}
