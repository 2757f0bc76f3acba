package io.fencegate.benchmarks.local;

import io.fencegate.benchmarks.driver.SystemUnderTest;
import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.LastRecord;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.Verdict;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The checked writes of one writer to one resource. A payload has its sequence in its first and last eight bytes, and
 * so at least 16. Every response must be ACCEPTED, for the next sequence, in the first response's generation, and at a
 * higher position than the last. Client thread.
 */
public final class WriteStream implements SystemUnderTest, StrictListener, AutoCloseable {
    /** Shared disks stall for seconds. Such a stall is to count as latency, and not to end the session. */
    public static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(1);

    private static final int ANSWERS_PER_POLL = 64;
    private static final long TTL_MS = 60_000;

    private final FencegateClient client;
    private final FencedWriter writer;
    private final UnsafeBuffer payload;
    private Responses responses;
    private long offered;
    private long acknowledged;
    private long generation;
    private long position;

    /** Opens a resource under the first token. A gateway without a seal key accepts any grant. */
    public WriteStream(final FencegateClient client, final String resource, final int messageLength) {
        this(client, new Grant(resource, Token.of(1, 1), client.clientId(), TTL_MS, 0), messageLength);
    }

    /** Opens the resource of an unused grant. */
    public WriteStream(final FencegateClient client, final Grant grant, final int messageLength) {
        if (messageLength < 2 * Long.BYTES) {
            throw new IllegalArgumentException("messages are too short to be unique: messageLength=" + messageLength);
        }
        this.client = client;

        payload = new UnsafeBuffer(BufferUtil.allocateDirectAligned(messageLength, BitUtil.CACHE_LINE_LENGTH));
        writer = client.open(grant);
    }

    /** Acquires a lease from the sequencer, and opens its resource. */
    public static WriteStream leased(final FencegateClient client, final String resource, final int messageLength) {
        return new WriteStream(
                client,
                client.acquire(resource, Duration.ofMillis(TTL_MS), Duration.ZERO)
                        .grant(),
                messageLength);
    }

    /** Returns the configuration of a client that waits out a stall instead of retrying. */
    public static ClientConfig pauseTolerant(final String aeronDirectory, final String channel) {
        return ClientConfig.of(aeronDirectory)
                .withGateway(channel)
                .withTimeouts(TIMEOUT_NS, TIMEOUT_NS, ClientConfig.CONNECT_TIMEOUT_DEFAULT_NS);
    }

    @Override
    public boolean offer(final int index) {
        payload.putLong(0, offered + 1);
        payload.putLong(payload.capacity() - Long.BYTES, offered + 1);
        final long sequence = writer.offer(payload, 0, payload.capacity());
        if (sequence == FencedWriter.BACK_PRESSURED || sequence == FencedWriter.WINDOW_FULL) {
            return false;
        }
        if (sequence != offered + 1) {
            throw new WrongResponseException("sequence=" + (offered + 1) + " offered=" + sequence + " state="
                    + writer.state() + " stopReason=" + writer.stopReason());
        }
        offered = sequence;
        return true;
    }

    @Override
    public int poll(final Responses listener) {
        responses = listener;
        return writer.poll(this, ANSWERS_PER_POLL);
    }

    /** Returns the sequence of the last write that was acknowledged. */
    public long acknowledged() {
        return acknowledged;
    }

    /** Checks that the last record is the last acknowledged write, at the position of its response. */
    public void verifyLast() {
        final LastRecord last = client.read(writer.resource());
        final UnsafeBuffer read = new UnsafeBuffer(last.payload());
        if (last.sequence() != acknowledged
                || last.position() != position
                || last.generation() != generation
                || read.capacity() != payload.capacity()
                || read.getLong(0) != acknowledged
                || read.getLong(read.capacity() - Long.BYTES) != acknowledged) {
            throw new WrongResponseException("read back sequence=" + last.sequence() + " position=" + last.position()
                    + " length=" + read.capacity() + " where answered=" + acknowledged + " position=" + position
                    + " length=" + payload.capacity());
        }
    }

    @Override
    public void onAccepted(
            final long sequence, final Verdict verdict, final long itsGeneration, final long itsPosition) {
        if (generation == 0) {
            generation = itsGeneration;
        }
        if (verdict != Verdict.ACCEPTED
                || sequence != acknowledged + 1
                || sequence > offered
                || itsGeneration != generation
                || itsPosition <= position) {
            throw new WrongResponseException(
                    "sequence=" + sequence + " answered=" + acknowledged + " offered=" + offered
                            + " verdict=" + verdict + " generation=" + itsGeneration + " position=" + itsPosition
                            + " positionBefore=" + position);
        }
        acknowledged = sequence;
        position = itsPosition;
        responses.onResponse(0);
    }

    @Override
    public void onConnectionLost(final String reason) {
        throw new WrongResponseException("the session was lost: " + reason);
    }

    @Override
    public void close() {
        CloseHelper.close(writer);
    }
}
