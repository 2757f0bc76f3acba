package io.fencegate.verification.simulator.client;

import io.fencegate.client.session.Backoff;
import io.fencegate.client.session.Jitter;
import io.fencegate.client.session.LinkDelay;
import io.fencegate.client.session.RetryTimer;
import io.fencegate.client.session.writer.Batch;
import io.fencegate.client.session.writer.GatewayIdentity;
import io.fencegate.client.session.writer.Opened;
import io.fencegate.client.session.writer.SessionPort;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.session.ResponseKind;
import io.fencegate.verification.simulator.environment.Actor;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.gateway.Connection;
import io.fencegate.verification.simulator.gateway.Reply;
import io.fencegate.verification.simulator.gateway.Request;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * A client's session with the gateway, as the library's has it: a hello, then requests and their answers in order; begun
 * again after a pause when it is lost. With a replicated gateway it tries the next member when it is refused or gets no
 * response, and pauses after each round.
 *
 * <p>A writer gives a refused write's sequence to its next write, and a response names only the sequence. That relies on
 * Aeron's order within a session. On a network without that order, a late copy of the refused write could be
 * acknowledged in place of the new one, so there the port starts a new session before it reuses a sequence.
 * Likewise, a late copy of an open could take the resource back from a process with the same ticket, without the writer
 * seeing that process's records. So there the port also starts a new session at a {@code DUPLICATE} whose payload CRC
 * the gateway has not compared. The next open then compares the running CRC.
 *
 * <p>The library keeps its requests within the gateway's limit of pending responses. This port exceeds that limit, so
 * that writers meet {@code OVERLOADED}, but only until the faults stop.
 *
 * <p>One thread.
 */
final class GatewayPort implements SessionPort {
    private static final long KEEP_ALIVE_NS = TimeUnit.SECONDS.toNanos(1);

    /** Stands for the limit on a message's length. */
    static final int PART_COUNT_MAX = 3;

    private final Actor client;
    private final List<? extends Actor> gateways;
    private final ClientContext context;
    private final long clientId;
    private final RetryTimer helloTimer;
    private final RetryTimer readTimer;
    private final Backoff backoff;
    private final CallLog calls;
    private final Map<Long, WriterSession> writerByOpen = new HashMap<>();
    private final Map<Long, WriterSession> writerByTrim = new HashMap<>();
    private final Map<Integer, Map<Long, WriterSession>> routes = new HashMap<>();
    private final Map<WriteId, Integer> sentCrcs = new HashMap<>();
    private final LinkDelay delay = new LinkDelay();
    private Connection connection;
    private GatewayIdentity identity;
    private String lossReason = "";
    private boolean isActive;
    private boolean isServed;
    private boolean isLost;
    private long number;
    private long correlationId;
    private long sentNs;

    /** When the session began or last received a response, in the scheduler's time. */
    private long progressNs;

    private int member;
    private boolean isReadTimed;

    /** Counts only the writes since the faults stopped, because an earlier one may have been lost. */
    private int writesPending;

    private record WriteId(int handle, long token, long sequence) {}

    GatewayPort(
            final Actor client,
            final ClientContext context,
            final long clientId,
            final Jitter jitter,
            final CallLog calls) {
        this.client = client;
        this.context = context;
        this.gateways = context.gateways();
        this.readTimer = context.times().newRetryTimer();
        this.clientId = clientId;
        this.helloTimer = context.times().newRetryTimer();
        this.backoff = context.times().newBackoff(jitter);
        this.calls = calls;
    }

    void poll(final long nowNs, final boolean isNeeded) {
        if (isLost) {
            isLost = false;
            connection = null;
            member = (member + 1) % gateways.size();
            if (member == 0) {
                backoff.onFailure(nowNs);
            }
        }
        if (connection == null) {
            if (isNeeded && backoff.mayTry(nowNs)) {
                connection = new Connection(context.network(), client, gateways.get(member));
                number++;
                correlationId = 1;
                helloTimer.start(nowNs);
                progressNs = context.scheduler().nowNs();
                sentNs = nowNs;
                send(Request.of(Request.Kind.HELLO, connection, clientId));
            }
        } else if (!isActive && helloTimer.isExpired(nowNs - delay.exchangeDelayNs())) {
            lose("timedOut=Hello");
        } else if (isReadOverdue(nowNs)) {
            lose("timedOut=Read");
        } else if (isActive && nowNs - sentNs > KEEP_ALIVE_NS) {
            sentNs = nowNs;
            send(Request.of(Request.Kind.KEEP_ALIVE, connection, clientId));
        }
        if (isActive && isServed) {
            backoff.onSuccess();
        }
    }

    /** A deposed leader leaves reads unanswered, and another member may do better. */
    private boolean isReadOverdue(final long nowNs) {
        final boolean isWaiting = gateways.size() > 1 && calls.hasPendingReads();
        if (isWaiting && !isReadTimed) {
            readTimer.start(nowNs);
        }
        isReadTimed = isWaiting;
        return isWaiting && readTimer.isExpired(nowNs - delay.delayNs());
    }

    /** An answer has come. */
    void onReply(final Reply reply) {
        if (isLost || reply.connection() != connection) {
            return;
        }
        onProgress();
        switch (reply.kind()) {
            case WELCOME -> {
                if (!isActive) {
                    isActive = true;
                    isServed = false;
                    identity = new GatewayIdentity(reply.position(), reply.generation());
                    useOffsets();
                }
            }
            case OPENED, OPENED_AND_WRITTEN -> onOpened(reply);
            case OPEN_REFUSED -> onOpenRefused(reply);
            case WRITE_ACCEPTED -> onWriteAccepted(reply);
            case WRITE_REFUSED -> onWriteRefused(reply);
            case TRIMMED -> onTrimmed(reply);
            case LAST_RECORD -> {
                isReadTimed = false;
                calls.onRead(reply);
            }
            case REQUEST_REFUSED -> {
                if (!isActive || !calls.onReadRefused(reply)) {
                    lose("refused=" + reply.verdict());
                }
            }
            default -> throw new IllegalStateException("kind=" + reply.kind());
        }
        isServed |= reply.kind() != ResponseKind.WELCOME;
    }

    private void onProgress() {
        final long nowNs = context.scheduler().nowNs();
        if (context.measuresLinks() && !isActive) {
            delay.onRoundTrip(nowNs - progressNs);
        }
        progressNs = nowNs;
    }

    @Override
    public long silentNs(final long waitedNs) {
        if (!context.measuresLinks()) {
            return waitedNs;
        }
        // Only in an ordered session does another response show that a request is not lost.
        final long quietNs = context.network().isOrdered() ? context.scheduler().nowNs() - progressNs : waitedNs;
        final long silentNs = Math.min(waitedNs, quietNs) - delay.delayNs();
        if (silentNs < context.times().attemptTimeoutNs()) {
            context.counters().count(FaultKind.ATTEMPT_EXTENDED);
        }
        return silentNs;
    }

    private void useOffsets() {
        if (context.hasLogs()) {
            send(Request.of(Request.Kind.USE_OFFSETS, connection, clientId));
        }
    }

    private void onOpened(final Reply reply) {
        final WriterSession writer = writerByOpen.remove(reply.correlationId());
        if (writer == null || writer.grant().token() != reply.token()) {
            lose("unexpected=Opened");
            return;
        }
        final Opened found = new Opened(
                reply.handle(),
                reply.token(),
                reply.sequenceLast(),
                reply.crc(),
                reply.lastToken(),
                reply.sequence(),
                reply.generation(),
                reply.position());
        routes.computeIfAbsent(reply.handle(), key -> new HashMap<>()).put(reply.token(), writer);
        if (reply.kind() == ResponseKind.OPENED_AND_WRITTEN) {
            context.counters().count(FaultKind.WRITTEN_WITH_OPEN);
            calls.onOpenedAndWritten(writer, reply);
            writer.onOpenedAndWritten(reply.correlationId(), found, reply.offset());
        } else {
            calls.onOpened(writer, reply);
            writer.onOpened(reply.correlationId(), found, reply.offset());
        }
    }

    private void onOpenRefused(final Reply reply) {
        final WriterSession writer = writerByOpen.remove(reply.correlationId());
        if (writer == null) {
            lose("unexpected=OpenRefused");
        } else {
            calls.onOpenRefused(writer, reply);
            writer.onOpenRefused(
                    reply.correlationId(), reply.verdict(), reply.fenceToken(), reply.fenceClientId(), reply.proof());
        }
    }

    private void onWriteAccepted(final Reply reply) {
        writesPending = Math.max(0, writesPending - 1);
        final WriterSession writer = writer(reply);
        final boolean isUncompared = reply.verdict() == Verdict.DUPLICATE && reply.position() == 0;
        if (isUncompared && !context.network().isOrdered()) {
            lose("uncompared=DUPLICATE");
        } else if (writer == null
                || !writer.onAccepted(reply.sequence(), reply.verdict(), reply.generation(), reply.position())) {
            lose("unexpected=WriteAccepted");
        }
    }

    private void onWriteRefused(final Reply reply) {
        writesPending = Math.max(0, writesPending - 1);
        final WriterSession writer = writer(reply);
        if (writer == null
                || !writer.onRefused(
                        reply.sequence(),
                        reply.verdict(),
                        reply.fenceToken(),
                        reply.fenceClientId(),
                        reply.sequenceLast())) {
            lose("unexpected=WriteRefused");
        }
    }

    private void onTrimmed(final Reply reply) {
        final WriterSession writer = writerByTrim.remove(reply.correlationId());
        if (writer == null) {
            lose("unexpected=Trimmed");
        } else {
            writer.onTrimmed(
                    reply.correlationId(), reply.verdict(), reply.fenceToken(), reply.fenceClientId(), reply.offset());
        }
    }

    private void send(final Request request) {
        connection.requests().send(request);
    }

    private WriterSession writer(final Reply reply) {
        return routes.getOrDefault(reply.handle(), Map.of()).get(reply.token());
    }

    /** Reads the last record of a resource. @return the correlationId, or 0 if nothing was sent */
    long offerRead(final String resource) {
        return offerRead(Request.Kind.READ, resource, 0);
    }

    /** Reads what a writer writes to, by handle if it has opened it in this session. @return as the other */
    long offerRead(final WriterSession writer) {
        final String resource = writer.grant().resource();
        final Opened opened = writer.life().opened();
        final boolean isRouted = opened != null
                && routes.getOrDefault(opened.handle(), Map.of())
                                .get(writer.grant().token())
                        == writer;
        return isRouted ? offerRead(Request.Kind.READ_BY_HANDLE, resource, opened.handle()) : offerRead(resource);
    }

    private long offerRead(final Request.Kind kind, final String resource, final int handle) {
        if (!isActive) {
            return 0;
        }
        correlationId++;
        send(new Request(kind, connection, correlationId, clientId, resource, 0, 0, handle, 0, 0, null, null));
        return correlationId;
    }

    @Override
    public long number() {
        return isActive ? number : NONE;
    }

    @Override
    public String lossReason() {
        return lossReason;
    }

    @Override
    public Verdict refusal() {
        return null;
    }

    @Override
    public GatewayIdentity identity() {
        return identity;
    }

    @Override
    public int payloadLengthMax() {
        return WireLimits.PAYLOAD_LENGTH_MAX;
    }

    @Override
    public long offerOpen(final WriterSession writer) {
        if (!isActive) {
            return 0;
        }
        correlationId++;
        final Grant grant = writer.grant();
        writerByOpen.put(correlationId, writer);
        calls.onOpenCalled(writer, correlationId);
        send(Request.open(connection, correlationId, grant.clientId(), grant.resource(), grant.token(), grant.seal()));
        return correlationId;
    }

    @Override
    public boolean canWriteWithOpen(final int packedLength) {
        // The response to a second copy of the request would deny what the first has stored.
        return isActive && context.network().isOrdered();
    }

    @Override
    public long offerOpenAndWrite(final WriterSession writer, final Batch batch) {
        final Grant grant = writer.grant();
        final byte[] packed = new byte[batch.packedLength()];
        batch.packed().getBytes(0, packed);
        writerByOpen.put(++correlationId, writer);
        calls.onOpenCalled(writer, correlationId);
        send(new Request(
                Request.Kind.OPEN_AND_WRITE,
                connection,
                correlationId,
                grant.clientId(),
                grant.resource(),
                grant.token(),
                grant.seal(),
                0,
                1,
                0,
                packed,
                new Request.LogFields(batch.offsetExpected(), batch.length(), batch.count(), 0, 0)));
        return correlationId;
    }

    @Override
    public boolean offerWrite(
            final int handle,
            final long token,
            final long sequence,
            final int payloadCrc,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        if (!mayWrite() || !claimSequence(new WriteId(handle, token, sequence), payloadCrc)) {
            return false;
        }
        final byte[] payload = new byte[length];
        buffer.getBytes(offset, payload);
        send(Request.write(connection, clientId, handle, token, sequence, payloadCrc, payload));
        onWriteSent();
        return true;
    }

    private boolean mayWrite() {
        return isActive && writesPending < context.responsesPendingMax();
    }

    private void onWriteSent() {
        if (context.network().isCalm()) {
            writesPending++;
        }
    }

    /** Ends an unordered session that has carried other bytes under this sequence, and then returns false. */
    private boolean claimSequence(final WriteId write, final int payloadCrc) {
        if (!context.network().isOrdered() && sentCrcs.computeIfAbsent(write, key -> payloadCrc) != payloadCrc) {
            lose("reused=sequence");
        }
        return isActive;
    }

    private boolean claimSequences(final int handle, final long token, final long sequenceFirst, final Batch batch) {
        final AppendRecords records = new AppendRecords();
        records.wrap(batch.packed(), 0, batch.packedLength());
        for (long sequence = sequenceFirst; records.next(); sequence++) {
            if (!claimSequence(new WriteId(handle, token, sequence), records.payloadCrc())) {
                return false;
            }
        }
        return true;
    }

    @Override
    public boolean offerAppend(final int handle, final long token, final long sequence, final Batch batch) {
        if (!mayWrite() || !claimSequences(handle, token, sequence, batch)) {
            return false;
        }
        final AppendRecords records = new AppendRecords();
        records.wrap(batch.packed(), 0, batch.packedLength());
        int start = 0;
        for (int index = 0; index < batch.count(); index += PART_COUNT_MAX) {
            int length = 0;
            for (int i = 0; i < PART_COUNT_MAX && records.next(); i++) {
                length += AppendRecords.HEAD_LENGTH + records.payloadLength();
            }
            final byte[] packed = new byte[length];
            batch.packed().getBytes(start, packed);
            start += length;
            final Request.LogFields part =
                    new Request.LogFields(batch.offsetExpected(), batch.length(), batch.count(), index, batch.flags());
            send(new Request(
                    Request.Kind.APPEND, connection, 0, clientId, null, token, 0, handle, sequence, 0, packed, part));
        }
        onWriteSent();
        if (batch.count() > PART_COUNT_MAX) {
            context.counters().count(FaultKind.BATCH_IN_PARTS);
        }
        return true;
    }

    @Override
    public long offerTrim(final WriterSession writer, final int handle, final long sequence, final long before) {
        if (!isActive) {
            return 0;
        }
        writerByTrim.put(++correlationId, writer);
        final long token = writer.grant().token();
        final Request.LogFields trim = new Request.LogFields(before, 0, 0, 0, 0);
        send(new Request(
                Request.Kind.TRIM,
                connection,
                correlationId,
                clientId,
                null,
                token,
                0,
                handle,
                sequence,
                0,
                null,
                trim));
        return correlationId;
    }

    @Override
    public void lose(final String reason) {
        if (connection != null && !isLost) {
            connection.abandon();
            isLost = true;
            isActive = false;
            lossReason = reason;
            writerByOpen.clear();
            writerByTrim.clear();
            routes.clear();
            sentCrcs.clear();
            writesPending = 0;
            calls.onSessionLost();
        }
    }
}
