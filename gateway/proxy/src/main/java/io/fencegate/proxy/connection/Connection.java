package io.fencegate.proxy.connection;

import static io.fencegate.proxy.connection.ConnectionLimits.STALL_TIMEOUT_NS;

import io.fencegate.client.relay.RelayProtocol;
import io.fencegate.proxy.backend.Failure;
import io.fencegate.proxy.backend.Result;
import io.fencegate.proxy.command.Call;
import io.fencegate.proxy.command.Session;
import io.fencegate.proxy.metrics.ProxyCounter;
import io.fencegate.proxy.resp.Request;
import io.fencegate.proxy.resp.RequestParser;
import io.netty.buffer.ByteBuf;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.util.function.Consumer;

/** One client: moves its requests from the socket through the pipeline to their replies. Runs on the event loop. */
final class Connection {
    private static final Failure LOGIN_TIMEOUT =
            new Failure("NOAUTH", "the connection did not log in within 30 s, and is closed");
    private static final Failure REQUEST_TIMEOUT =
            new Failure("REQUEST_TIMEOUT", "a request was not complete after 30 s, so the connection is closed");
    private static final Failure PIPELINE_FULL = new Failure(
            "PIPELINE_FULL",
            "not run, because too many earlier requests await their replies; send shorter pipelines,"
                    + " and give WAIT and BLOCK a connection of their own");
    private static final Failure REPLIES_FULL =
            new Failure("OVERLOADED", "too many replies of this connection are unsent; repeat the read without BLOCK");

    /** A connection only moves down this list. */
    private enum State {
        /** Serves requests. */
        OPEN,
        /** Starts no more calls, and closes after the replies of the running ones. */
        DRAINING,
        /** Writes its last replies. */
        CLOSING,
        /** Has written them, and waits for the client to close. */
        LINGERING,
        /** The socket is closed or about to be. */
        CLOSED,
        /** Waits for the release of a lease whose ticket the client never got. */
        RELEASING,
        /** Only has to be forgotten. */
        ENDED
    }

    private final Pipeline pipeline = new Pipeline();
    private final Consumer<Call> onDone = this::onDone;
    private final Connections owner;
    private final SocketChannel channel;
    private final InetSocketAddress peer;
    private final RequestReader reader;
    private final ReplyWriter writer;
    private final Session session;
    private final long acceptedNs;
    private State state = State.OPEN;
    private boolean isHandshaking;
    private boolean isScheduled;
    private boolean isFlushing;
    private boolean hasInputEnded;
    private boolean isCallerOpen = true;
    private long countedMemory;

    /** When a call last started or ended, or a chunk was written. */
    private long progressNs;

    private long flushNs;
    private long inputNs;

    /** The ticket of an acquire whose reply the socket has not taken. No call starts meanwhile. */
    private String undeliveredTicket;

    Connection(final Connections owner, final SocketChannel channel, final Session session, final boolean hasTls) {
        this.owner = owner;
        this.channel = channel;
        this.session = session;
        peer = channel.remoteAddress();
        reader = new RequestReader(channel);
        writer = new ReplyWriter(channel, this::onWritten);
        isHandshaking = hasTls;
        acceptedNs = owner.nowNs();
        progressNs = acceptedNs;
        inputNs = acceptedNs;
    }

    InetSocketAddress peer() {
        return peer;
    }

    long memory() {
        return countedMemory;
    }

    /** Returns the time from which it has held its memory without progress. */
    long stalledSinceNs() {
        final boolean isOnlyReading = pipeline.depth() == 0 && writer.isEmpty();
        return isOnlyReading ? reader.requestStartNs() : progressNs;
    }

    void onHandshake() {
        isHandshaking = false;
    }

    /** Starts the calls at once, so that the backend sends them in this duty cycle. */
    void onInput(final ByteBuf bytes) {
        reader.add(bytes);
        advance();
        countMemory();
    }

    /** The client may have closed only its sending side, so the running calls still get their replies. */
    void onInputEnded() {
        hasInputEnded = true;
        if (pipeline.runsPlainAcquire() || undeliveredTicket != null) {
            close();
        } else {
            drain();
        }
    }

    /** Takes its turn in a duty cycle, with one write to the socket. */
    void doWork() {
        isScheduled = false;
        advance();
        if (state == State.OPEN && owner.commands().hasNewHosts(session)) {
            owner.commands().encodeHosts(session, owner.encoder().wrap(writer.buffer(), session.isResp3()));
        }
        flush();
        if (state == State.DRAINING && !pipeline.awaitsServers() && writer.isEmpty()) {
            // A client that is still sending could lose its replies to a reset.
            final boolean isSending = pipeline.depth() > 0;
            stopServing(State.CLOSING);
            end(isSending);
        } else if (state == State.CLOSING && writer.isEmpty()) {
            end(true);
        } else if (state == State.ENDED) {
            owner.remove(this);
            closeCaller();
        }
        countMemory();
    }

    /** Closes the connection if it is past a time limit, or its login has ended. */
    void checkDeadlines(final long nowNs, final long idleTimeoutNs) {
        final long quietNs = nowNs - progressNs;
        if (state.compareTo(State.LINGERING) >= 0) {
            if (quietNs >= ConnectionLimits.LINGER_NS) {
                close();
            }
        } else if (isHandshaking && nowNs - acceptedNs >= STALL_TIMEOUT_NS) {
            timeOut(null, "the TLS handshake took too long");
        } else if (writer.isWriting() && Math.min(nowNs - flushNs, nowNs - inputNs) >= STALL_TIMEOUT_NS) {
            timeOut(null, "the client does not read its replies");
        } else if (state == State.OPEN && session.caller().isLoginEnded()) {
            drain();
        } else if (state == State.OPEN) {
            checkRequestDeadlines(nowNs, quietNs, idleTimeoutNs);
        }
    }

    /** Starts no more calls, and closes once the running ones have replied. A blocked one is cancelled. */
    void drain() {
        if (state == State.LINGERING || pipeline.isBlocked() && writer.isEmpty()) {
            close();
        } else if (pipeline.isBlocked()) {
            stopServing(State.CLOSING);
            closeCaller();
            schedule();
        } else if (state == State.OPEN) {
            state = State.DRAINING;
            reader.close();
            schedule();
        }
    }

    /**
     * Cancels all calls, and closes after an error. The client takes that error as the reply to its oldest request, so
     * it is left out if that request may have had an effect.
     */
    void abort(final Failure failure) {
        if (state != State.OPEN || !writer.isEmpty() || pipeline.awaitsServers()) {
            close();
            return;
        }
        owner.encoder().wrap(writer.buffer(), session.isResp3()).error(failure);
        stopServing(State.CLOSING);
        closeCaller();
        schedule();
    }

    /** Closes the socket without a further reply. */
    void close() {
        if (state.compareTo(State.CLOSED) < 0) {
            final boolean hasUnencodedReplies = pipeline.isRunning();
            stopServing(State.CLOSED);
            writer.discard(hasUnencodedReplies);
            countMemory();
            channel.close();
            if (undeliveredTicket == null) {
                closeCaller();
            }
        }
    }

    /** Only now is it certain that the client will not get an undelivered ticket. */
    void onSocketClosed() {
        try {
            close();
            if (undeliveredTicket != null) {
                releaseUndeliveredLease();
            }
        } finally {
            if (state != State.RELEASING) {
                onEnded();
            }
        }
    }

    private void advance() {
        if (state.compareTo(State.CLOSING) >= 0) {
            return;
        }
        final long nowNs = owner.nowNs();
        int started = 0;
        encodeReplies(nowNs);
        while (state == State.OPEN) {
            parseRequests(nowNs);
            encodeRefusals(nowNs);
            final Call call = mayStart() ? pipeline.startNext() : null;
            if (call == null) {
                break;
            }
            progressNs = nowNs;
            owner.commands().start(session, call);
            pipeline.onStarted(call);
            encodeReplies(nowNs);
            if (++started == ConnectionLimits.CALLS_PER_TURN_MAX) {
                schedule();
                break;
            }
        }
        reader.applyBackPressure();
    }

    /** Calls run ahead of the socket only for a client that cannot read before more of its requests are taken. */
    private boolean mayStart() {
        return undeliveredTicket == null
                && (!writer.isFull()
                        || writer.isWriting()
                                && reader.hasUnparsedInput()
                                && !session.needsLogin()
                                && writer.memory() < ConnectionLimits.REPLIES_MEMORY_MAX
                                && !owner.isMemoryScarce());
    }

    private void parseRequests(final long nowNs) {
        final int lengthMax = session.needsLogin()
                ? ConnectionLimits.REQUEST_LENGTH_MAX_BEFORE_LOGIN
                : RequestParser.REQUEST_LENGTH_MAX;
        while (reader.hasUnparsedInput() && (pipeline.isRefusing() || !isPipelineFull())) {
            inputNs = nowNs;
            final Request request = reader.next(lengthMax, nowNs);
            if (request != null) {
                pipeline.add(new Call(request, onDone));
            }
        }
    }

    private boolean isPipelineFull() {
        // The limit on the request after a login depends on that login's result.
        final int depthMax = session.needsLogin() ? 1 : ConnectionLimits.PIPELINE_DEPTH_MAX;
        return pipeline.isFull(depthMax, owner.pipelineMemoryMax());
    }

    private void encodeReplies(final long nowNs) {
        for (Call call = pipeline.pollDone(); call != null; call = pipeline.pollDone()) {
            progressNs = nowNs;
            if (call.startsRelay()) {
                startRelay();
                return;
            }
            if (call.isLoginOutdated() && session.hasLoggedIn()) {
                // The error would be final for the client. Without it, the client logs in with its current secret.
                stopServing(State.CLOSING);
                schedule();
                return;
            }
            if (call.acquiredTicket() != null) {
                undeliveredTicket = call.acquiredTicket();
            }
            if (writer.memory() >= ConnectionLimits.REPLIES_MEMORY_MAX) {
                // One append may wake thousands of followers, and each would add a copy of it.
                call.refuseFollowedRecords(REPLIES_FULL);
            }
            call.encodeReply(owner.encoder().wrap(writer.buffer(), session.isResp3()));
            owner.countReply(call.isFailed());
            if (call.isLast()) {
                stopServing(State.CLOSING);
            }
        }
    }

    /** The client must have read every reply and sent nothing more, because only frames may follow. */
    private void startRelay() {
        if (state != State.OPEN
                || writer.hasUnflushed()
                || pipeline.depth() > 0
                || reader.hasUnparsedInput()
                || reader.isInRequest()) {
            owner.report(ProxyCounter.PROTOCOL_ERRORS, peer, RelayProtocol.COMMAND + " was part of a pipeline");
            close();
            return;
        }
        stopServing(State.ENDED);
        owner.countReply(false);
        owner.relay(channel, session.caller().upstreams());
        schedule();
    }

    private void encodeRefusals(final long nowNs) {
        while (!writer.isFull() && pipeline.pollRefused()) {
            progressNs = nowNs;
            owner.encoder().wrap(writer.buffer(), session.isResp3()).error(PIPELINE_FULL);
            owner.countReply(true);
            schedule();
        }
    }

    private void flush() {
        if (state.compareTo(State.LINGERING) >= 0 || writer.isWriting() || writer.isEmpty()) {
            return;
        }
        flushNs = owner.nowNs();
        isFlushing = true;
        writer.flush();
        isFlushing = false;
    }

    private void onWritten() {
        if (state == State.ENDED) {
            return;
        }
        progressNs = isFlushing ? flushNs : owner.nowNs();
        if (writer.isComplete()) {
            undeliveredTicket = null;
        }
        if (!isFlushing
                || !writer.isEmpty()
                || pipeline.depth() > 0
                || pipeline.isRefusing()
                || reader.hasUnparsedInput()) {
            schedule();
        }
    }

    private void checkRequestDeadlines(final long nowNs, final long quietNs, final long idleTimeoutNs) {
        if (session.needsLogin() && !pipeline.isRunning() && nowNs - acceptedNs >= STALL_TIMEOUT_NS) {
            timeOut(LOGIN_TIMEOUT, "it did not log in");
        } else if (reader.hasUnparsedInput()) {
            if (!pipeline.awaitsServers() && quietNs >= ConnectionLimits.FULL_PIPELINE_TIMEOUT_NS) {
                pipeline.startRefusing();
                schedule();
            }
        } else if (reader.isInRequest()) {
            if (nowNs - reader.requestStartNs() >= STALL_TIMEOUT_NS) {
                timeOut(REQUEST_TIMEOUT, "a request stayed incomplete");
            }
        } else if (idleTimeoutNs > 0 && quietNs >= idleTimeoutNs && pipeline.depth() == 0 && writer.isEmpty()) {
            // A pooled client would take an error for the reply to its next command.
            close();
        }
    }

    private void timeOut(final Failure failure, final String reason) {
        owner.report(ProxyCounter.CONNECTIONS_TIMED_OUT, peer, reason);
        if (failure == null) {
            close();
        } else {
            abort(failure);
        }
    }

    private void stopServing(final State next) {
        state = next;
        final String ticket = pipeline.clear();
        if (ticket != null) {
            undeliveredTicket = ticket;
        }
        reader.close();
        countMemory();
    }

    private void end(final boolean mayBeSending) {
        if (mayBeSending && !hasInputEnded) {
            linger();
        } else {
            close();
        }
    }

    private void linger() {
        state = State.LINGERING;
        final SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls == null) {
            channel.shutdownOutput();
        } else {
            tls.closeOutbound().addListener(sent -> channel.shutdownOutput());
        }
    }

    private void releaseUndeliveredLease() {
        session.caller().release(undeliveredTicket, 0, new Result<>() {
            @Override
            public void onSuccess(final Void none) {
                onEnded();
            }

            @Override
            public void onFailure(final Failure failure) {
                // The lease expires by itself.
                onEnded();
            }
        });
        if (state != State.ENDED) {
            state = State.RELEASING;
        }
    }

    private void onEnded() {
        state = State.ENDED;
        schedule();
    }

    private void closeCaller() {
        if (isCallerOpen) {
            isCallerOpen = false;
            session.caller().close();
        }
    }

    private void onDone(final Call call) {
        pipeline.onDone(call);
        schedule();
    }

    void schedule() {
        if (!isScheduled) {
            isScheduled = true;
            owner.schedule(this);
        }
    }

    private void countMemory() {
        final long memory =
                state.compareTo(State.CLOSED) >= 0 ? 0 : reader.memory() + pipeline.memory() + writer.memory();
        owner.addMemory(memory - countedMemory);
        countedMemory = memory;
    }
}
