package io.fencegate.client;

import io.aeron.Aeron;
import io.aeron.exceptions.AeronException;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.GatewayWentBackException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.gateway.GatewayPlace;
import io.fencegate.client.gateway.GatewaySession;
import io.fencegate.client.gateway.LeaderFinder;
import io.fencegate.client.link.AeronLink;
import io.fencegate.client.link.CallTimer;
import io.fencegate.client.link.ClientThread;
import io.fencegate.client.replay.RecordReplay;
import io.fencegate.client.replay.ReplayRange;
import io.fencegate.client.session.Backoff;
import io.fencegate.client.session.Jitter;
import io.fencegate.client.session.RetryTimer;
import io.fencegate.client.session.leader.LeaderSearch;
import io.fencegate.client.session.leader.SilenceTimer;
import io.fencegate.client.session.writer.GatewayIdentity;
import io.fencegate.client.session.writer.SessionPort;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.client.session.writer.WriterSessions;
import io.fencegate.codecs.wakeup.DriverAccess;
import io.fencegate.core.grant.Verdict;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/**
 * The session with the gateway that all writers and calls of a client share: begun at first need, and begun anew after a
 * pause when it is lost and somebody needs it. With a replicated gateway it is a session with the
 * leader, and is replaced when another member leads. Nothing here waits.
 *
 * <p>The client's thread.
 */
final class GatewayLink implements SessionPort, AutoCloseable {
    private static final long LINK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final WriterSessions writers = new WriterSessions();
    private final ClientConfig config;
    private final GatewayPlace gateway;
    private final AeronLink link;
    private final ClientThread thread;
    private final CallTimer timer;
    private final Jitter jitter;
    private final Backoff backoff;
    private final RetryTimer helloRetry;
    private final SilenceTimer silence = new SilenceTimer();

    /** Null for a single gateway. */
    private final LeaderFinder finder;

    private GatewayCalls calls;
    private GatewaySession session;
    private GatewayIdentity known;
    private GatewayWentBackException wentBack;
    private boolean isWentBackUntold;
    private Verdict helloRefusal;
    private String lossReason = "";
    private long sessions;
    private long linkPolledNs;
    private long neededNs;
    private int payloadLengthMax;
    private boolean isAsked;
    private boolean isSessionMissed;
    private boolean isClosed;

    GatewayLink(final ClientConfig config, final AeronLink link, final ClientThread thread, final CallTimer timer) {
        this.thread = thread;
        this.config = config;
        this.gateway = GatewayPlace.of(config.gatewayChannel(), config.login());
        this.link = link;
        this.timer = timer;
        this.jitter = GatewayLink::draw;
        this.backoff = config.times().newBackoff(jitter);
        this.helloRetry = config.times().newRetryTimer();
        this.finder = gateway.members().isEmpty()
                ? null
                : new LeaderFinder(link, gateway, config.clientId(), config.label(), config.times());
    }

    private static long draw(final long boundNs) {
        return ThreadLocalRandom.current().nextLong(boundNs + 1);
    }

    ClientConfig config() {
        return config;
    }

    GatewayCalls calls() {
        if (calls == null) {
            calls = new GatewayCalls(this);
        }
        return calls;
    }

    ClientThread thread() {
        return thread;
    }

    CallTimer timer() {
        return timer;
    }

    /** A replay has a connection of its own; its blocking calls are timed by a timer that lets everything else go on. */
    RecordReplay replay(final ReplayRange range, final CallTimer replayTimer) {
        final RecordReplay.Place place =
                new RecordReplay.Place(this::driver, gateway, config.clientId(), config.times(), thread, replayTimer);
        return new RecordReplay(place, range);
    }

    private Aeron driver() {
        if (isClosed) {
            throw new IllegalStateException("The replay's client is closed. Start a new replay on an open client.");
        }
        return link.get();
    }

    Jitter jitter() {
        return jitter;
    }

    /** The writers that every duty cycle drives. */
    WriterSessions writers() {
        return writers;
    }

    /** A call needs a session, or needs it no more. */
    void ask(final boolean isWanted) {
        isAsked = isWanted;
    }

    /** A duty cycle: the session, and every writer. */
    int poll() {
        final long nowNs = timer.nowNs();
        return pollSession(nowNs) + writers.work(nowNs, this);
    }

    /** Takes in responses and does nothing else, so that they need not wait for the clock and the timeouts. */
    int pollResponses() {
        return session == null ? 0 : session.pollResponses();
    }

    /** The driver that may put a blocking write to sleep. Null if there is none, or the caller chose how to wait. */
    DriverAccess sleepingDriver() {
        return session != null && config.idleStrategies() == ClientConfig.IDLE_STRATEGIES_DEFAULT
                ? session.watchedDriver()
                : null;
    }

    /** A duty cycle for one writer. */
    int poll(final WriterSession writer) {
        final long nowNs = timer.nowNs();
        return pollSession(nowNs) + writer.work(nowNs, this);
    }

    private int pollSession(final long nowNs) {
        if (nowNs - linkPolledNs >= LINK_INTERVAL_NS) {
            linkPolledNs = nowNs;
            link.poll();
        }
        if (finder != null) {
            return isClosed ? 0 : pollLeader(nowNs) + findLeader(nowNs);
        }
        if (session == null) {
            return isClosed || !backoff.mayTry(nowNs) || !isNeeded() ? 0 : connect(nowNs);
        }
        final boolean wasActive = session.isActive();
        final int workCount = session.poll(timer.realNs());
        if (session.isActive()) {
            if (!wasActive) {
                onWelcome();
            } else if (session.hasServed()) {
                backoff.onSuccess();
            }
        } else if (!session.isLost() && helloRetry.isLate(nowNs)) {
            session.lose("timedOut=Hello");
        }
        if (session.isLost()) {
            drop(nowNs);
            return workCount + 1;
        }
        return workCount;
    }

    private int pollLeader(final long nowNs) {
        if (session == null) {
            return 0;
        }
        final int workCount = session.poll(timer.realNs());
        if (session.isLost()) {
            lossReason = session.lossReason();
            if (session.hasServed()) {
                backoff.onSuccess();
            } else {
                backoff.onFailure(nowNs);
            }
            CloseHelper.close(session);
            session = null;
            return workCount + 1;
        }
        return workCount;
    }

    private int findLeader(final long nowNs) {
        if (!isLeaderWanted(nowNs)) {
            finder.close();
            return 0;
        }
        helloRefusal = null;
        final GatewaySession found = finder.poll(nowNs, session != null, true);
        if (found != null) {
            if (session != null) {
                lossReason = "replaced=leader";
                session.close();
            }
            session = found;
            silence.reset();
            onWelcome();
            return 1;
        }
        if (session == null && finder.refusal() != null) {
            helloRefusal = finder.refusal();
            finder.close();
            backoff.onFailure(nowNs);
        }
        return 0;
    }

    private boolean isLeaderWanted(final long nowNs) {
        if (session != null) {
            neededNs = nowNs;
            return silence.isSilent(nowNs, session.isWaiting(), session.responses());
        }
        if (isNeeded()) {
            neededNs = nowNs;
            return finder.isSearching() || backoff.mayTry(nowNs);
        }
        // The next call may come soon, and can use the connections of the one that timed out.
        return finder.isSearching() && nowNs - neededNs < config.attemptTimeoutNs();
    }

    private boolean isNeeded() {
        return isAsked || isSessionMissed || writers.isAnyActive();
    }

    /** Returns false from when a session is needed until there is one, and keeps connecting for that long. */
    boolean checkSession() {
        isSessionMissed = session() == null && refusal() == null && isNeeded();
        return !isSessionMissed;
    }

    private int connect(final long nowNs) {
        try {
            final Aeron aeron = link.get();
            if (aeron == null) {
                return 0;
            }
            session = new GatewaySession(aeron, gateway, config.clientId(), sessions + 1, config.label());
            sessions++;
            // Another gateway may stand there by now, or have other credentials.
            helloRefusal = isFinal(helloRefusal) ? null : helloRefusal;
            helloRetry.next(nowNs);
        } catch (final AeronException | IllegalStateException ex) {
            link.onError(ex);
            lossReason = "unreachable=mediaDriver";
            backoff.onFailure(nowNs);
        }
        return 1;
    }

    private void onWelcome() {
        payloadLengthMax = session.payloadLengthMax();
        helloRefusal = null;
        helloRetry.onAnswered();
        final GatewayIdentity found = session.identity();
        if (known != null && !known.mayBecome(found)) {
            wentBack = new GatewayWentBackException(
                    known.journalId(), known.generation(), found.journalId(), found.generation());
            isWentBackUntold = !writers.isAnyActive();
        }
        known = found;
    }

    private void drop(final long nowNs) {
        if (session.refusal() != null) {
            helloRefusal = session.refusal();
        }
        lossReason = session.lossReason();
        CloseHelper.close(session);
        session = null;
        backoff.onFailure(nowNs);
    }

    /** The active session; null if there is none. */
    GatewaySession session() {
        return session != null && session.isActive() ? session : null;
    }

    /** The gateway that was met last; null before the first. */
    GatewayIdentity known() {
        return known;
    }

    /** How the gateway went back, as a new exception; null if it never did. */
    GatewayWentBackException wentBack() {
        return wentBack == null
                ? null
                : new GatewayWentBackException(
                        wentBack.journalIdKnown(),
                        wentBack.generationKnown(),
                        wentBack.journalIdFound(),
                        wentBack.generationFound());
    }

    /** Tells, once, of a gateway that went back while there was no writer to tell of it. */
    void checkWentBack() {
        if (isWentBackUntold) {
            isWentBackUntold = false;
            throw wentBack();
        }
    }

    /** What a call throws whose time is over. */
    FencegateException unreachable(final String facts) {
        if (helloRefusal == Verdict.SESSION_LIMIT || isFinal(helloRefusal)) {
            return new RefusedException(helloRefusal, "", 0, "refused=Hello");
        }
        if (finder != null) {
            return NotReachableException.ofGateway("unreachable=gateway " + facts + noLeader(), link.lastError());
        }
        final String refusal = helloRefusal == null ? "" : " verdict=" + helloRefusal;
        return NotReachableException.ofGateway(
                "unreachable=gateway channel=" + config.gatewayChannel() + " " + facts + refusal, link.lastError());
    }

    /** The sentence that ends the details of a timeout while no member leads; otherwise empty. */
    String noLeader() {
        return finder == null ? "" : finder.report();
    }

    /** What went wrong last in the transport. */
    Throwable lastError() {
        return link.lastError();
    }

    @Override
    public long number() {
        return session != null && session.isActive() ? session.number() : NONE;
    }

    @Override
    public String lossReason() {
        return session != null && session.isLost() ? session.lossReason() : lossReason;
    }

    @Override
    public Verdict refusal() {
        return isFinal(helloRefusal) ? helloRefusal : null;
    }

    /** Whether waiting does not mend it: who wants a session is told, and may want one again. */
    private static boolean isFinal(final Verdict refusal) {
        return LeaderSearch.isFinal(refusal);
    }

    @Override
    public GatewayIdentity identity() {
        return session.identity();
    }

    @Override
    public int payloadLengthMax() {
        return payloadLengthMax;
    }

    @Override
    public long offerOpen(final WriterSession writer) {
        return session.offerOpen(writer);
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
        return session.offerWrite(handle, token, sequence, payloadCrc, buffer, offset, length);
    }

    @Override
    public void lose(final String reason) {
        if (session != null) {
            session.lose(reason);
        }
    }

    /** When answers were taken in last, by the monotonic clock. */
    long polledNs() {
        return session == null ? 0 : session.polledNs();
    }

    @Override
    public void close() {
        isClosed = true;
        writers.close();
        CloseHelper.closeAll(finder, session);
        session = null;
    }
}
