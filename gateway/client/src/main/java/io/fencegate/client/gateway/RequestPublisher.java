package io.fencegate.client.gateway;

import io.aeron.logbuffer.BufferClaim;
import io.fencegate.client.session.writer.Batch;
import io.fencegate.client.session.writer.WriteWindow;
import io.fencegate.codecs.SchemaHistory;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.codecs.wire.CloseEncoder;
import io.fencegate.codecs.wire.GoodbyeEncoder;
import io.fencegate.codecs.wire.HelloEncoder;
import io.fencegate.codecs.wire.IdentifyEncoder;
import io.fencegate.codecs.wire.KeepAliveEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.OpenAndWriteEncoder;
import io.fencegate.codecs.wire.OpenEncoder;
import io.fencegate.codecs.wire.PayloadEncodingEncoder;
import io.fencegate.codecs.wire.PendingWriteEncoder;
import io.fencegate.codecs.wire.PinEncoder;
import io.fencegate.codecs.wire.ReadEncoder;
import io.fencegate.codecs.wire.TrimEncoder;
import io.fencegate.codecs.wire.UseOffsetsEncoder;
import io.fencegate.codecs.wire.UseWriteRunsEncoder;
import io.fencegate.codecs.wire.WriteEncoder;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.ResourceName;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes requests and offers them to a gateway. Every method returns the result of the publication's offer.
 *
 * <p>Used on the client's thread. It allocates only to encode names and labels.
 */
final class RequestPublisher {
    private static final int PAYLOAD_LENGTH_OFFSET =
            WireLimits.WRITE_FIXED_LENGTH - PayloadEncodingEncoder.varDataEncodingOffset();
    private static final int OPEN_AND_WRITE_FIXED_LENGTH_MAX = WireLimits.HEADER_LENGTH
            + OpenAndWriteEncoder.BLOCK_LENGTH
            + OpenAndWriteEncoder.resourceHeaderLength()
            + ResourceName.LENGTH_MAX
            + OpenAndWriteEncoder.recordsHeaderLength();

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[WireLimits.SEQUENCER_MESSAGE_LENGTH_MAX]);
    private final UnsafeBuffer name = new UnsafeBuffer(new byte[ResourceName.LENGTH_MAX]);
    private final UnsafeBuffer writeFixed = new UnsafeBuffer(new byte[WireLimits.WRITE_FIXED_LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final HelloEncoder hello = new HelloEncoder();
    private final IdentifyEncoder identify = new IdentifyEncoder();
    private final OpenEncoder open = new OpenEncoder();
    private final OpenAndWriteEncoder openAndWrite = new OpenAndWriteEncoder();
    private final WriteEncoder write = new WriteEncoder();
    private final ReadEncoder read = new ReadEncoder();
    private final CloseEncoder close = new CloseEncoder();
    private final PinEncoder pin = new PinEncoder();
    private final UseOffsetsEncoder useOffsets = new UseOffsetsEncoder();
    private final UseWriteRunsEncoder useWriteRuns = new UseWriteRunsEncoder();
    private final TrimEncoder trim = new TrimEncoder();
    private final AppendRecords records = new AppendRecords();
    private final BufferClaim claim = new BufferClaim();
    private final PendingWriteEncoder pendingWrite = new PendingWriteEncoder();
    private final KeepAliveEncoder keepAlive = new KeepAliveEncoder();
    private final GoodbyeEncoder goodbye = new GoodbyeEncoder();
    private final RequestStream publication;

    RequestPublisher(final RequestStream publication) {
        this.publication = publication;
        write.wrapAndApplyHeader(writeFixed, 0, header);
        SchemaHistory.WIRE.stamp(writeFixed);
    }

    /** Returns the longest payload for which the publication's term is long enough. */
    int payloadLengthMax() {
        return publication.maxMessageLength() - WireLimits.WRITE_FIXED_LENGTH;
    }

    long hello(final long correlationId, final long clientId) {
        hello.wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .clientId(clientId)
                .protocolVersion(WireLimits.PROTOCOL_VERSION);
        return offer(hello.encodedLength());
    }

    long identify(final long clientId, final String label) {
        identify.wrapAndApplyHeader(buffer, 0, header)
                .requestId(0)
                .clientId(clientId)
                .label(label);
        return offer(identify.encodedLength());
    }

    long useOffsets() {
        useOffsets.wrapAndApplyHeader(buffer, 0, header);
        return offer(useOffsets.encodedLength());
    }

    long useWriteRuns() {
        useWriteRuns.wrapAndApplyHeader(buffer, 0, header);
        return offer(useWriteRuns.encodedLength());
    }

    long open(final long correlationId, final Grant grant) {
        final int nameLength = ResourceName.encode(grant.resource(), name, 0);
        open.wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .token(grant.token())
                .clientId(grant.clientId())
                .seal(grant.seal())
                .putResource(name, 0, nameLength);
        return offer(open.encodedLength());
    }

    /** Returns whether packed records of this length fit an {@code OpenAndWrite}, whatever the name. */
    boolean fitsWithOpen(final int packedLength) {
        return OPEN_AND_WRITE_FIXED_LENGTH_MAX + packedLength
                <= Math.min(WireLimits.MESSAGE_LENGTH_MAX, publication.maxMessageLength());
    }

    long openAndWrite(final long correlationId, final Grant grant, final Batch batch) {
        final int nameLength = ResourceName.encode(grant.resource(), name, 0);
        openAndWrite
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .token(grant.token())
                .clientId(grant.clientId())
                .seal(grant.seal())
                .offsetExpected(batch.offsetExpected())
                .putResource(name, 0, nameLength);
        buffer.putInt(openAndWrite.limit(), batch.packedLength(), OpenAndWriteEncoder.BYTE_ORDER);
        SchemaHistory.WIRE.stamp(buffer);
        final int fixedLength = openAndWrite.limit() + OpenAndWriteEncoder.recordsHeaderLength();
        return publication.offer(buffer, fixedLength, batch.packed(), 0, batch.packedLength());
    }

    /** Describes the oldest unsent write, or the first record if that is a batch. */
    long pendingWrite(final long token, final WriteWindow window) {
        pendingWrite.wrapAndApplyHeader(buffer, 0, header).token(token).sequence(window.unsentSequence());
        if (window.unsentRequest() instanceof Batch batch) {
            records.wrap(batch.packed(), 0, batch.packedLength());
            records.next();
            pendingWrite
                    .payloadLength(records.payloadLength())
                    .payloadCrc(Integer.toUnsignedLong(records.payloadCrc()));
        } else {
            pendingWrite.payloadLength(window.unsentLength()).payloadCrc(Integer.toUnsignedLong(window.unsentCrc()));
        }
        return offer(pendingWrite.encodedLength());
    }

    long trim(final long correlationId, final int handle, final long token, final long sequence, final long before) {
        trim.wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .token(token)
                .sequence(sequence)
                .offsetBefore(before)
                .handle(handle);
        return offer(trim.encodedLength());
    }

    long close(final int handle, final long token) {
        close.wrapAndApplyHeader(buffer, 0, header).token(token).handle(handle);
        return offer(close.encodedLength());
    }

    long pin(final long token) {
        pin.wrapAndApplyHeader(buffer, 0, header).token(token);
        return offer(pin.encodedLength());
    }

    long read(final long correlationId, final String resource) {
        final int nameLength = ResourceName.encode(resource, name, 0);
        read.wrapAndApplyHeader(buffer, 0, header).correlationId(correlationId).putResource(name, 0, nameLength);
        return offer(read.encodedLength());
    }

    /** The payload goes from the caller's buffer into the term without a copy in between. */
    long write(
            final int handle,
            final long token,
            final long sequence,
            final int payloadCrc,
            final DirectBuffer payload,
            final int offset,
            final int length) {
        if (length <= publication.maxPayloadLength() - WireLimits.WRITE_FIXED_LENGTH) {
            return writeInPlace(handle, token, sequence, payloadCrc, payload, offset, length);
        }
        write.token(token).sequence(sequence).handle(handle).payloadCrc(Integer.toUnsignedLong(payloadCrc));
        writeFixed.putInt(PAYLOAD_LENGTH_OFFSET, length, ByteOrder.LITTLE_ENDIAN);
        return publication.offer(writeFixed, WireLimits.WRITE_FIXED_LENGTH, payload, offset, length);
    }

    /** Encodes a write that fits one frame directly in the term buffer. */
    private long writeInPlace(
            final int handle,
            final long token,
            final long sequence,
            final int payloadCrc,
            final DirectBuffer payload,
            final int offset,
            final int length) {
        payload.boundsCheck(offset, length);
        final long position = publication.tryClaim(WireLimits.WRITE_FIXED_LENGTH + length, claim);
        if (position > 0) {
            final MutableDirectBuffer frame = claim.buffer();
            final int body = claim.offset() + MessageHeaderEncoder.ENCODED_LENGTH;
            frame.putLong(claim.offset(), writeFixed.getLong(0, WriteEncoder.BYTE_ORDER), WriteEncoder.BYTE_ORDER);
            frame.putLong(body + WriteEncoder.tokenEncodingOffset(), token, WriteEncoder.BYTE_ORDER);
            frame.putLong(body + WriteEncoder.sequenceEncodingOffset(), sequence, WriteEncoder.BYTE_ORDER);
            frame.putInt(body + WriteEncoder.handleEncodingOffset(), handle, WriteEncoder.BYTE_ORDER);
            frame.putInt(body + WriteEncoder.payloadCrcEncodingOffset(), payloadCrc, WriteEncoder.BYTE_ORDER);
            frame.putInt(body + WriteEncoder.BLOCK_LENGTH, length, WriteEncoder.BYTE_ORDER);
            frame.putBytes(claim.offset() + WireLimits.WRITE_FIXED_LENGTH, payload, offset, length);
            claim.commit();
        }
        return position;
    }

    long keepAlive(final long clientId) {
        keepAlive.wrapAndApplyHeader(buffer, 0, header).clientId(clientId);
        return offer(keepAlive.encodedLength());
    }

    long goodbye(final long clientId) {
        goodbye.wrapAndApplyHeader(buffer, 0, header).clientId(clientId);
        return offer(goodbye.encodedLength());
    }

    private long offer(final int bodyLength) {
        SchemaHistory.WIRE.stamp(buffer);
        return publication.offer(buffer, MessageHeaderEncoder.ENCODED_LENGTH + bodyLength);
    }
}
