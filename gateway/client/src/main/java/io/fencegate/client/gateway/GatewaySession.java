package io.fencegate.client.gateway;

import io.aeron.Aeron;
import io.fencegate.client.session.writer.Batch;
import io.fencegate.client.session.writer.GatewayIdentity;
import io.fencegate.client.session.writer.Opened;
import io.fencegate.client.session.writer.SessionPort;
import io.fencegate.client.session.writer.Trim;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.client.session.writer.WriterState;
import io.fencegate.codecs.WireTemplates;
import io.fencegate.core.grant.Verdict;
import io.fencegate.transport.wakeup.DriverAccess;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * One session with a gateway, and the writers' transport while it is active. A lost session stays lost.
 * <pre>
 *   CONNECTING --connected, Hello sent--> GREETING --Welcome--> ACTIVE
 *        \                                   |                    |
 *         `----------------------------------+--------------------+--> LOST
 * </pre>
 *
 * <p>Used on the client's thread. Nothing blocks, and writes and their responses do not allocate. The {@code offer}
 * methods return false or 0 if nothing was sent.
 */
public final class GatewaySession implements SessionPort, AutoCloseable {
    private static final long HELLO_CORRELATION_ID = 1;

    /** With fewer pending requests, a session is not pipelining, and each write is sent at once. */
    private static final int PIPELINE_PENDING_MIN = 32;

    private final Long2ObjectHashMap<WriterSession> writerByOpen = new Long2ObjectHashMap<>();
    private final Long2ObjectHashMap<WriterSession> writerByTrim = new Long2ObjectHashMap<>();
    private final WriterRoutes routes = new WriterRoutes();
    private final Deque<Close> closes = new ArrayDeque<>();
    private final long number;
    private final long clientId;
    private final String label;
    private final SessionChannel connection;
    private final boolean isMember;
    private final Batch firstBatch = new Batch();
    private RequestPublisher publisher;
    private AppendPublisher appends;
    private WriteRunPublisher runs;
    private GatewaySessionState state = GatewaySessionState.CONNECTING;
    private long correlationId = HELLO_CORRELATION_ID;
    private long readId;
    private long sentNs;
    private long nowNs;
    private int pending;
    private int payloadLengthMax;
    private int responsesPendingMax;
    private GatewayIdentity identity;
    private long responses;
    private long responsesWhenOverdue = -1;
    private boolean isIdentifyDue;
    private boolean isUseOffsetsDue = true;
    private Verdict refusal;
    private String lossReason = "";
    private boolean hasAskedForRuns;
    private boolean hasReceivedRun;
    private boolean hasUnknownRequest;
    private boolean mayDelayWrites;
    private boolean isCollecting;
    private boolean hasStartedLogin;

    /** Null while the gateway has the client's own label. */
    private String writerLabel;

    /** Null until the first read. */
    private ReadPipeline reads;

    private record Close(int handle, long token) {}

    /** Starts a session without a label. */
    public GatewaySession(final Aeron aeron, final GatewayPlace gateway, final long clientId, final long number) {
        this(aeron, gateway, clientId, number, "");
    }

    /**
     * Starts a session: requests its two streams, without waiting for them.
     *
     * @param number identifies the session within its client; positive
     * @param label sent before the first request, unless it is empty
     * @throws io.aeron.exceptions.AeronException if the media driver is gone
     */
    public GatewaySession(
            final Aeron aeron, final GatewayPlace gateway, final long clientId, final long number, final String label) {
        this(
                (responses, onLost) -> GatewayConnection.ofSession(aeron, gateway, responses, onLost),
                gateway.isMember(),
                clientId,
                number,
                label);
    }

    GatewaySession(
            final SessionChannel.Factory channels,
            final boolean isMember,
            final long clientId,
            final long number,
            final String label) {
        this.label = label;
        this.isIdentifyDue = !label.isEmpty();
        this.isMember = isMember;
        this.number = number;
        this.clientId = clientId;
        final ResponseDecoder decoder = new ResponseDecoder(new ResponseHandler());
        this.connection = channels.open(
                (buffer, offset, length, header) -> {
                    if (state != GatewaySessionState.LOST) {
                        decoder.onFragment(buffer, offset, length, header);
                    }
                },
                this::lose);
    }

    /** Runs one duty cycle: receives responses, sends {@code Hello} and keep-alives, and detects the session's end. */
    public int poll(final long realNs) {
        nowNs = realNs;
        if (state == GatewaySessionState.LOST || publisher == null && !isAdded()) {
            return 0;
        }
        final int welcomes = identity == null ? 0 : 1;
        connection.onDutyCycle(realNs, isWaiting() || state == GatewaySessionState.GREETING, welcomes + responses);
        final int workCount = sendDelayedWrites() + connection.poll() + sendReads();
        if (state == GatewaySessionState.CONNECTING && connection.canSend()) {
            return workCount + sendHello();
        }
        if (state != GatewaySessionState.LOST && connection.isEnded()) {
            lose("ended=answers");
        } else if (state == GatewaySessionState.ACTIVE && isUseOffsetsDue) {
            return workCount + sendPreamble();
        } else if (state == GatewaySessionState.ACTIVE && appends.isIncomplete()) {
            return workCount + (appends.resume() ? 1 : 0) + sendReads();
        } else if (state == GatewaySessionState.ACTIVE && !closes.isEmpty()) {
            flushCloses();
        } else if (state == GatewaySessionState.ACTIVE && realNs - sentNs > connection.keepAliveIntervalNs()) {
            return workCount + (onOffered(publisher.keepAlive(clientId)) ? 1 : 0);
        }
        return workCount;
    }

    /** Runs before the writers, which would otherwise take all the room on a slow link. */
    private int sendReads() {
        return reads == null ? 0 : reads.send();
    }

    private int sendDelayedWrites() {
        return isActive() && !runs.isEmpty() && runs.flush() ? 1 : 0;
    }

    /** Sets whether a pipelined write may wait until the next {@link #poll}, to share a frame with later ones. */
    void allowDelay(final boolean isAllowed) {
        mayDelayWrites = isAllowed;
    }

    /** Lets the pipelined writes that are offered before {@link #endCollecting()} share frames. */
    void startCollecting() {
        isCollecting = true;
    }

    /** Sends the collected writes, and returns the work count. */
    int endCollecting() {
        isCollecting = false;
        connection.allowDelay(false);
        return sendDelayedWrites();
    }

    /**
     * Receives the responses that an active session awaits, and returns their number. It does not replace
     * {@link #poll}.
     */
    public int pollResponses() {
        return pending > 0 && state == GatewaySessionState.ACTIVE ? connection.poll() : 0;
    }

    /** {@return the media driver that can wake a thread for this session's responses, or null} */
    public DriverAccess watchedDriver() {
        return connection.watchedDriver();
    }

    private boolean isAdded() {
        final RequestStream requests = connection.takeRequests();
        if (requests != null) {
            publisher = new RequestPublisher(requests);
            appends = new AppendPublisher(requests, this::onOffered);
            runs = new WriteRunPublisher(requests, this::onOffered);
        }
        return publisher != null;
    }

    private int sendHello() {
        if (!onOffered(publisher.hello(HELLO_CORRELATION_ID, clientId))) {
            return 0;
        }
        state = GatewaySessionState.GREETING;
        return 1;
    }

    /** Sends the messages that precede all requests. They get no response. */
    private int sendPreamble() {
        isIdentifyDue = isIdentifyDue && !onOffered(publisher.identify(clientId, label));
        isUseOffsetsDue = isIdentifyDue || !onOffered(publisher.useOffsets());
        return isUseOffsetsDue ? 0 : 1;
    }

    @Override
    public boolean tryUseLabel(final String wanted) {
        if (Objects.equals(wanted, writerLabel)) {
            return true;
        }
        connection.allowDelay(mayDelay());
        if (!hasCapacity() || !onOffered(publisher.identify(clientId, Objects.requireNonNullElse(wanted, label)))) {
            return false;
        }
        writerLabel = wanted;
        return true;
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
        connection.allowDelay(mayDelay());
        final boolean isPipelined = pending >= PIPELINE_PENDING_MIN;
        if (isPipelined && !hasAskedForRuns) {
            hasAskedForRuns = hasCapacity() && onOffered(publisher.useWriteRuns());
        }
        final boolean isTaken = isPipelined && mayDelay() && hasReceivedRun && runs.isShort(length)
                ? hasResponseSlot() && runs.tryAdd(handle, token, sequence, payloadCrc, buffer, offset, length)
                : hasCapacity()
                        && onOffered(publisher.write(handle, token, sequence, payloadCrc, buffer, offset, length));
        if (isTaken) {
            pending++;
        }
        return isTaken;
    }

    private boolean mayDelay() {
        return mayDelayWrites || isCollecting && pending >= PIPELINE_PENDING_MIN;
    }

    @Override
    public boolean offerAppend(final int handle, final long token, final long sequence, final Batch batch) {
        connection.allowDelay(mayDelay());
        if (!hasCapacity() || !appends.offer(handle, token, sequence, batch)) {
            return false;
        }
        pending++;
        return true;
    }

    @Override
    public long offerTrim(final WriterSession writer, final int handle, final long sequence, final long before) {
        final long token = writer.grant().token();
        if (!hasCapacity() || !onOffered(publisher.trim(correlationId + 1, handle, token, sequence, before))) {
            return 0;
        }
        pending++;
        correlationId++;
        writerByTrim.put(correlationId, writer);
        return correlationId;
    }

    @Override
    public long offerOpen(final WriterSession writer) {
        if (!hasCapacity()
                || !flushCloses()
                || !describePendingWrite(writer)
                || !onOffered(publisher.open(correlationId + 1, writer.grant()))) {
            return 0;
        }
        return onOpenSent(writer);
    }

    @Override
    public boolean canWriteWithOpen(final int packedLength) {
        return isActive() && publisher.fitsWithOpen(packedLength);
    }

    @Override
    public Batch emptyBatch() {
        return firstBatch.clear();
    }

    @Override
    public long offerOpenAndWrite(final WriterSession writer, final Batch batch) {
        final boolean isSent = hasCapacity()
                && flushCloses()
                && onOffered(publisher.openAndWrite(correlationId + 1, writer.grant(), batch));
        return isSent ? onOpenSent(writer) : 0;
    }

    private long onOpenSent(final WriterSession writer) {
        pending++;
        correlationId++;
        writerByOpen.put(correlationId, writer);
        return correlationId;
    }

    /** Lets the gateway journal what a fenced writer was about to write. Returns false if that must be tried again. */
    private boolean describePendingWrite(final WriterSession writer) {
        final boolean isDue = writer.window().unsent() > 0 && !(writer.window().unsentRequest() instanceof Trim);
        return !isDue || onOffered(publisher.pendingWrite(writer.grant().token(), writer.window()));
    }

    /** Asks the gateway not to reclaim a fence while this session lasts. */
    public boolean offerPin(final long token) {
        return hasCapacity() && onOffered(publisher.pin(token));
    }

    /** Starts a read that may overlap others. Unless the session is lost first, a poll passes on its response. */
    public boolean tryStartRead(final String resource, final Consumer<GatewayReply> onReply) {
        if (reads == null) {
            reads = new ReadPipeline(this::offerRead);
        }
        return reads.tryStart(resource, onReply);
    }

    /** {@return whether a read from {@link #tryStartRead} awaits its response} */
    public boolean isReading() {
        return reads != null && !reads.isEmpty();
    }

    /** Returns the read's correlation ID, or 0 if nothing was sent. */
    private long offerRead(final String resource) {
        if (!hasCapacity() || !onOffered(publisher.read(correlationId + 1, resource))) {
            return 0;
        }
        pending++;
        readId = ++correlationId;
        return readId;
    }

    /** Notifies the gateway, as soon as there is room, that a closed writer's fence is no longer in use. */
    public void onClosed(final WriterSession writer) {
        final int handle = dropRoute(writer);
        if (handle != WriterRoutes.NO_HANDLE) {
            close(handle, writer.grant().token());
        }
    }

    /** Stops routing responses to a closed writer, and returns its handle in this session, if it has one. */
    int dropRoute(final WriterSession writer) {
        final int handle = routes.handleOf(writer);
        if (handle != WriterRoutes.NO_HANDLE) {
            routes.onClosed(handle, writer);
        }
        return handle;
    }

    private void close(final int handle, final long token) {
        if (isActive() && !(flushCloses() && onOffered(publisher.close(handle, token)))) {
            closes.add(new Close(handle, token));
        }
    }

    /** Returns whether none is left. An open must not overtake a close of the same fence, nor a close a write. */
    private boolean flushCloses() {
        if (appends.isIncomplete() || !runs.flush()) {
            return false;
        }
        while (!closes.isEmpty()
                && onOffered(
                        publisher.close(closes.peek().handle(), closes.peek().token()))) {
            closes.remove();
        }
        return closes.isEmpty();
    }

    /** Returns whether a request may be sent now. It first sends the delayed writes, which nothing may overtake. */
    private boolean hasCapacity() {
        return hasResponseSlot() && runs.flush();
    }

    private boolean hasResponseSlot() {
        return state == GatewaySessionState.ACTIVE
                && !isUseOffsetsDue
                && !appends.isIncomplete()
                && pending < responsesPendingMax;
    }

    private boolean onOffered(final long position) {
        final boolean isSent = connection.isSent(position);
        sentNs = isSent ? nowNs : sentNs;
        return isSent;
    }

    @Override
    public void lose(final String reason) {
        if (state != GatewaySessionState.LOST) {
            state = GatewaySessionState.LOST;
            lossReason = reason;
        }
    }

    /**
     * A leader whose commits are slow would take several more to start a session and open the resource again. So a
     * member's session is kept until its link has a new one, which a leader starts only after its earlier responses.
     */
    @Override
    public boolean onOverdue(final String reason) {
        if (isMember) {
            responsesWhenOverdue = responses();
        } else {
            lose(reason);
        }
        return !isMember;
    }

    @Override
    public long silentNs(final long waitedNs) {
        return nowNs - progressNs(nowNs - waitedNs) - connection.linkDelayNs();
    }

    /** See {@link SessionChannel#progressNs}. */
    long progressNs(final long sinceNs) {
        return connection.progressNs(sinceNs);
    }

    /** Returns whether the gateway has asked for a login, and the first request after that has yet to end or be late. */
    boolean isLoggingIn() {
        return hasStartedLogin && !hasServed() && !isLost() && !isOverdue();
    }

    /** Returns whether nothing has arrived since a response became overdue. */
    boolean isOverdue() {
        return responsesWhenOverdue == responses();
    }

    /** Stays the same after the session is lost. The writers get another port in their next duty cycle. */
    @Override
    public long number() {
        return number;
    }

    /** {@return the gateway's identity, or null before its {@code Welcome}} */
    @Override
    public GatewayIdentity identity() {
        return identity;
    }

    /** {@return whether any response has followed the {@code Welcome}} */
    public boolean hasServed() {
        return responses > 0;
    }

    /** {@return the number of responses after the {@code Welcome}} */
    public long responses() {
        return responses;
    }

    /** {@return whether a request awaits its response} */
    public boolean isWaiting() {
        return pending > 0;
    }

    /** Keeps why the previous session was lost, for the writers that notice the loss only in this one. */
    void inheritLossReason(final String reason) {
        lossReason = reason;
    }

    /** Whether the session was lost because the gateway has refused a request as if it did not know it. */
    boolean hasUnknownRequest() {
        return hasUnknownRequest;
    }

    boolean isNotLeading() {
        return state == GatewaySessionState.NOT_LEADING;
    }

    void repeatHello() {
        if (isNotLeading()) {
            state = GatewaySessionState.CONNECTING;
        }
    }

    /** {@return the time that was passed to the last {@link #poll}} */
    public long polledNs() {
        return nowNs;
    }

    /** {@return whether the {@code Hello} has yet to be sent} */
    boolean isConnecting() {
        return state == GatewaySessionState.CONNECTING;
    }

    /** {@return whether requests can be sent} */
    public boolean isActive() {
        return state == GatewaySessionState.ACTIVE;
    }

    public boolean isLost() {
        return state == GatewaySessionState.LOST;
    }

    /** {@return why the session was lost; until then, the inherited reason, or an empty string} */
    @Override
    public String lossReason() {
        return lossReason;
    }

    /** {@return the verdict that refused the {@code Hello}, or null} */
    @Override
    public Verdict refusal() {
        return refusal;
    }

    @Override
    public int payloadLengthMax() {
        return payloadLengthMax;
    }

    @Override
    public int batchPayloadLengthMax() {
        return appends == null ? 0 : Math.min(payloadLengthMax, appends.payloadLengthMax());
    }

    /** Sends {@code Goodbye} if the session is active, and closes both streams. */
    @Override
    public void close() {
        if (state == GatewaySessionState.ACTIVE && !(runs.flush() && onOffered(publisher.goodbye(clientId)))) {
            lossReason = "goodbye=unsent";
        }
        lose("closed=true");
        connection.close();
    }

    /** Routes the decoded responses. */
    private final class ResponseHandler implements GatewayResponseHandler {
        @Override
        public void onWelcome(
                final long helloId,
                final long journalId,
                final long generation,
                final int payloadMax,
                final int pendingMax) {
            if (state == GatewaySessionState.GREETING && helloId == HELLO_CORRELATION_ID) {
                identity = new GatewayIdentity(journalId, generation);
                payloadLengthMax = Math.min(payloadMax, publisher.payloadLengthMax());
                responsesPendingMax = pendingMax;
                state = GatewaySessionState.ACTIVE;
            }
        }

        @Override
        public void onOpened(final long id, final Opened opened, final long offsetBase) {
            final WriterSession writer = route(id, opened, "Opened");
            if (writer != null) {
                writer.onOpened(id, opened, offsetBase);
            }
        }

        @Override
        public void onOpenedAndWritten(final long id, final Opened opened, final long offsetBase) {
            final WriterSession writer = route(id, opened, "OpenedAndWritten");
            if (writer != null) {
                writer.onOpenedAndWritten(id, opened, offsetBase);
            }
        }

        /** Returns the writer that has opened a resource, and routes its handle to it; or null if the session is lost. */
        private WriterSession route(final long id, final Opened opened, final String response) {
            final int handle = opened.handle();
            final long token = opened.token();
            onResponse();
            final WriterSession writer = writerByOpen.remove(id);
            if (writer == null || writer.grant().token() != token) {
                lose("unexpected=" + response + " handle=" + handle);
                return null;
            }
            routes.add(handle, writer);
            if (writer.life().state() == WriterState.CLOSED) {
                routes.onClosed(handle, writer);
                if (!isOpening(token)) {
                    close(handle, token);
                }
            }
            return writer;
        }

        @Override
        public void onOpenRefused(
                final long id,
                final Verdict verdict,
                final long fenceToken,
                final long fenceClientId,
                final long proof) {
            onResponse();
            final WriterSession writer = writerByOpen.remove(id);
            if (writer == null) {
                lose("unexpected=OpenRefused verdict=" + verdict);
            } else {
                writer.onOpenRefused(id, verdict, fenceToken, fenceClientId, proof);
            }
        }

        @Override
        public void onWriteAccepted(
                final int handle,
                final long token,
                final long sequence,
                final Verdict verdict,
                final long generation,
                final long position) {
            onResponse();
            final WriterSession writer = routes.find(handle, token);
            if (writer == null || !writer.onAccepted(sequence, verdict, generation, position)) {
                lose("unexpected=WriteAccepted handle=" + handle + " sequence=" + sequence);
            }
        }

        @Override
        public void onWriteRunAccepted(
                final int handle,
                final long token,
                final long sequence,
                final int count,
                final long generation,
                final long position) {
            if (count > pending) {
                lose("unexpected=WriteRunAccepted handle=" + handle + " count=" + count);
                return;
            }
            hasReceivedRun = true;
            for (int i = 0; i < count && !isLost(); i++) {
                onWriteAccepted(handle, token, sequence + i, Verdict.ACCEPTED, generation, position + i);
            }
        }

        @Override
        public void onWriteRefused(
                final int handle,
                final long token,
                final long sequence,
                final Verdict verdict,
                final long fenceToken,
                final long fenceClientId,
                final long sequenceExpected) {
            onResponse();
            final WriterSession writer = routes.find(handle, token);
            if (writer == null || !writer.onRefused(sequence, verdict, fenceToken, fenceClientId, sequenceExpected)) {
                lose("unexpected=WriteRefused handle=" + handle + " sequence=" + sequence);
            }
        }

        @Override
        public void onTrimmed(
                final long id,
                final Verdict verdict,
                final long fenceToken,
                final long fenceClientId,
                final long offsetNext) {
            onResponse();
            final WriterSession writer = writerByTrim.remove(id);
            if (writer == null) {
                lose("unexpected=Trimmed verdict=" + verdict);
            } else {
                writer.onTrimmed(id, verdict, fenceToken, fenceClientId, offsetNext);
            }
        }

        @Override
        public void onLastRecord(
                final long id,
                final GatewayReply.RecordPlace record,
                final long recordOffset,
                final int payloadCrc,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            onResponse();
            final byte[] payload = new byte[length];
            buffer.getBytes(offset, payload);
            onReadReply(id, GatewayReply.found(record, recordOffset, payloadCrc, payload));
        }

        private void onReadReply(final long id, final GatewayReply received) {
            if (reads != null) {
                reads.onReply(id, received);
            }
        }

        @Override
        public void onRequestRefused(final long id, final int templateId, final Verdict verdict) {
            if (state == GatewaySessionState.ACTIVE && verdict == Verdict.MALFORMED && isAddedLater(templateId)) {
                hasUnknownRequest = true;
                lose("unknown=request templateId=" + templateId);
            } else if (state == GatewaySessionState.ACTIVE) {
                onResponse();
                if (id != 0 && (id == readId || id < readId && WireTemplates.isRead(templateId))) {
                    onReadReply(id, GatewayReply.refused(verdict));
                } else {
                    lose("unexpected=RequestRefused templateId=" + templateId + " verdict=" + verdict);
                }
            } else if (isMember && verdict == Verdict.RECOVERING) {
                state = GatewaySessionState.NOT_LEADING;
                hasStartedLogin = false;
            } else if (connection.logsIn(verdict)) {
                hasStartedLogin = true;
                state = GatewaySessionState.CONNECTING;
            } else {
                refusal = verdict;
                lose("refused=Hello verdict=" + verdict);
            }
        }

        @Override
        public void onUnreadable(final String details) {
            lose("unreadable=answer " + details);
        }

        /** Whether some release before 0.5.0 does not know a request. */
        private static boolean isAddedLater(final int templateId) {
            return templateId == WireTemplates.IDENTIFY
                    || templateId == WireTemplates.USE_OFFSETS
                    || templateId == WireTemplates.USE_WRITE_RUNS
                    || templateId == WireTemplates.OPEN_AND_WRITE;
        }

        private boolean isOpening(final long token) {
            return writerByOpen.values().stream()
                    .anyMatch(other -> other.grant().token() == token);
        }

        private void onResponse() {
            pending--;
            responses++;
        }
    }
}
