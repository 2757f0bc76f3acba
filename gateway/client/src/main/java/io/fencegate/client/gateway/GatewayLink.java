package io.fencegate.client.gateway;

import io.aeron.Aeron;
import io.aeron.exceptions.AeronException;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.GatewayWentBackException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.link.AeronLink;
import io.fencegate.client.link.CallTimer;
import io.fencegate.client.link.ClientThread;
import io.fencegate.client.login.Login;
import io.fencegate.client.relay.StreamKind;
import io.fencegate.client.session.Backoff;
import io.fencegate.client.session.CallTimes;
import io.fencegate.client.session.Jitter;
import io.fencegate.client.session.RetryTimer;
import io.fencegate.client.session.leader.LeaderSearch;
import io.fencegate.client.session.leader.SilenceTimer;
import io.fencegate.client.session.writer.GatewayIdentity;
import io.fencegate.client.session.writer.Marks;
import io.fencegate.client.session.writer.SessionPort;
import io.fencegate.client.session.writer.WindowPool;
import io.fencegate.client.session.writer.WriteWindow;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.client.session.writer.WriterSessions;
import io.fencegate.client.session.writer.WriterState;
import io.fencegate.codecs.WireLimits;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Verdict;
import io.fencegate.transport.wakeup.DriverAccess;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/**
 * The session with one gateway, which all writers and reads of a client share. It connects at first use, and reconnects
 * with backoff for as long as a session is needed. With a replicated gateway it follows the leader. Nothing here
 * blocks.
 *
 * <p>Used on the client's thread.
 */
public final class GatewayLink implements AutoCloseable {
    private static final Jitter JITTER = boundNs -> ThreadLocalRandom.current().nextLong(boundNs + 1);
    private static final long POLL_GAP_MAX_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long CLOCK_AGE_MAX_NS = TimeUnit.MILLISECONDS.toNanos(35);
    private static final long LINK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Idle holders reconnect after one to three times this many load delays, so that renewals and writes go first. */
    private static final int DEFERRAL_DELAYS = 8;

    private final WriterSessions writers = new WriterSessions();
    private final SessionPort disconnected = new Disconnected();
    private final Settings settings;
    private final AeronLink link;
    private final ClientThread thread;
    private final CallTimer timer;
    private final Backoff backoff;
    private final RetryTimer helloRetry;
    private final RetryTimer readRetry;
    private final SilenceTimer silence = new SilenceTimer();

    /** Null for a single gateway. */
    private LeaderFinder finder;

    private GatewayPlace address;
    private GatewaySession session;
    private GatewayIdentity known;
    private GatewayWentBackException wentBack;
    private boolean isWentBackUnreported;
    private Verdict helloRefusal;

    /** The gateway that ended the last session by refusing a request as unknown, or null. */
    private GatewayIdentity suspectedOld;

    private boolean isRefusalTolerated;
    private String lossReason = "";
    private long sessionCount;
    private long linkPolledNs;
    private long neededNs;
    private long deferredUntilNs;
    private boolean isReconnectDeferred;
    private int payloadLengthMax;
    private int batchPayloadLengthMax;
    private boolean isSessionRequested;
    private boolean isSessionMissed;
    private boolean isClosed;

    /**
     * The gateway's address, and how the client connects to it.
     *
     * @param channel the gateway's channel, or the channels of its members
     * @param login the credentials
     * @param clientId the client's ID
     * @param label the client's label; may be empty
     * @param times the timeouts and the backoff
     */
    public record Settings(String channel, Login login, long clientId, String label, CallTimes times) {}

    /** Creates a link to an address. The channel in the settings then only appears in messages. */
    public GatewayLink(
            final Settings settings,
            final GatewayPlace address,
            final AeronLink link,
            final ClientThread thread,
            final CallTimer timer) {
        this.thread = thread;
        this.settings = settings;
        this.address = address;
        this.link = link;
        this.timer = timer;
        this.backoff = settings.times().newBackoff(JITTER);
        this.helloRetry = settings.times().newRetryTimer();
        this.readRetry = settings.times().newRetryTimer();
        this.finder = newFinder();
    }

    private LeaderFinder newFinder() {
        return LeaderFinder.ifReplicated(link, address, settings.clientId(), settings.label(), settings.times());
    }

    /** Gives the unused link of a warm-up a session with a stand-in for the gateway, which stores nothing. */
    public void useStandIn() {
        if (sessionCount > 0 || finder != null) {
            throw new IllegalStateException("The link to the gateway is in use.");
        }
        session = new GatewaySession(
                (responses, onLost) -> new StandInGateway(responses), false, settings.clientId(), ++sessionCount, "");
    }

    /** Starts a writer with a window of its own. It throws what {@link WriterSessions#add} throws. */
    public WriterSession open(final Grant grant, final WriteWindow window, final long writeTimeoutNs) {
        return start(expectKnown(new WriterSession(grant, window, settings.times(), writeTimeoutNs, JITTER)));
    }

    /** Starts a writer that borrows its window. */
    public WriterSession open(final Grant grant, final WindowPool windows, final long writeTimeoutNs) {
        return start(newWriter(grant, windows, writeTimeoutNs));
    }

    /** Creates a writer that borrows its window, and sends nothing until it is passed to {@link #start}. */
    public WriterSession newWriter(final Grant grant, final WindowPool windows, final long writeTimeoutNs) {
        return expectKnown(new WriterSession(grant, windows, settings.times(), writeTimeoutNs, JITTER));
    }

    private WriterSession expectKnown(final WriterSession writer) {
        writer.expect(known);
        return writer;
    }

    /** Returns whether a grant with this mark needs no open to fence the earlier holders. That takes a session. */
    public boolean isValid(final long mark) {
        return session() != null && Marks.isValidAt(mark, session.identity());
    }

    /** Starts to open a new writer's resource, and returns the writer. */
    public WriterSession start(final WriterSession writer) {
        writers.add(writer, timer.nowNs());
        return writer;
    }

    /** Closes a writer, and lets the gateway reclaim its fence unless {@code keepsFence} is set. */
    public void close(final WriterSession writer, final boolean keepsFence) {
        if (writer.life().state() == WriterState.CLOSED) {
            return;
        }
        writer.close();
        if (session() != null && keepsFence) {
            session.dropRoute(writer);
        } else if (session() != null) {
            session.onClosed(writer);
        }
    }

    /** Returns the port to pass to a writer's offer, after {@link #reopenAfterPause} if nothing is in flight. */
    public SessionPort portForOffer(final WriterSession writer) {
        if (address.relayed() != null && session != null && writer.window().size() == 0) {
            catchUpAfterSleep();
        }
        if (writer.window().inFlight() == 0) {
            reopenAfterPause(writer);
        }
        return port();
    }

    /** A sleep on the proxy's socket is no pause, since the session's end would have ended it. Only the clocks are old. */
    private void catchUpAfterSleep() {
        final long realNs = System.nanoTime();
        if (realNs - session.polledNs() > CLOCK_AGE_MAX_NS
                && address.relayed().link().plan().covers(realNs)) {
            poll();
        }
    }

    /**
     * Sets whether the writes that are offered next may wait for a duty cycle, so that a pipeline's writes share frames.
     * Allow it only if a duty cycle is certain to follow soon.
     */
    public void allowDelay(final boolean isAllowed) {
        if (session != null) {
            session.allowDelay(isAllowed);
        }
    }

    /** Sends the writes that wait for a duty cycle, if none is certain to follow after all. */
    public void sendDelayed() {
        if (session != null) {
            session.endCollecting();
        }
    }

    /**
     * Makes a writer open again if the session was not polled for a while. The session may have ended unnoticed, and a
     * write to it would be in doubt. Returns whether there was such a pause.
     */
    public boolean reopenAfterPause(final WriterSession writer) {
        final boolean hasPaused = session == null || System.nanoTime() - session.polledNs() > POLL_GAP_MAX_NS;
        if (hasPaused) {
            writer.askAgain();
        }
        return hasPaused;
    }

    private SessionPort port() {
        return session != null && session.isActive() ? session : disconnected;
    }

    public WriterSessions writers() {
        return writers;
    }

    public Settings settings() {
        return settings;
    }

    public GatewayPlace address() {
        return address;
    }

    /** Returns the attempt timer that all reads share. Each response restarts it. */
    public RetryTimer readRetry() {
        return readRetry;
    }

    public ClientThread thread() {
        return thread;
    }

    public CallTimer timer() {
        return timer;
    }

    /** Returns the Aeron client, or null while there is none. */
    public Aeron aeron() {
        return link.get();
    }

    /** Sets whether a read or a pin needs a session. */
    public void requestSession(final boolean isWanted) {
        isSessionRequested = isWanted;
    }

    /** Starts a session that a waiter will need with its grant. Only one through a proxy is cheap enough to keep unused. */
    public void prepareSession() {
        isSessionMissed |= address.relayed() != null && session == null;
    }

    /** Runs a duty cycle for the session and for the writers that have something to do. */
    public int poll() {
        final long nowNs = timer.nowNs();
        final int workCount = pollSession(nowNs) + runWriters(nowNs, null);
        if (address.relayed() != null && !isIdle()) {
            address.relayed().link().plan().onPending();
            if (isSessionRequested || !writers.areAllResting()) {
                address.relayed().link().plan().onCallerWaiting();
            }
        }
        return workCount;
    }

    private boolean isIdle() {
        return session == null ? !isNeeded() : session.isActive() && !session.isWaiting() && writers.isIdle();
    }

    /** Only receives responses, so that they need not wait for the clock and the timeouts. */
    public int pollResponses() {
        return session == null ? 0 : session.pollResponses();
    }

    /** Returns the media driver that can wake a thread for this session's responses, or null. */
    public DriverAccess watchedDriver() {
        return session == null ? null : session.watchedDriver();
    }

    /** Runs a duty cycle for the session and one writer. */
    public int poll(final WriterSession writer) {
        isReconnectDeferred = false;
        final long nowNs = timer.nowNs();
        return pollSession(nowNs) + runWriters(nowNs, writer);
    }

    /** Runs one writer, or all if it is null. The writes that back pressure has queued then leave in runs. */
    private int runWriters(final long nowNs, final WriterSession writer) {
        final GatewaySession active = session();
        if (active != null) {
            active.startCollecting();
        }
        final int workCount = writer == null ? writers.work(nowNs, port()) : writer.work(nowNs, port());
        return workCount + (active == null ? 0 : active.endCollecting());
    }

    private int pollSession(final long nowNs) {
        if (nowNs - linkPolledNs >= LINK_INTERVAL_NS) {
            linkPolledNs = nowNs;
            link.poll();
        }
        final GatewayPlace current = address.current();
        if (current != address) {
            moveTo(current);
        }
        if (finder != null) {
            return isClosed ? 0 : pollLeader(nowNs) + findLeader(nowNs);
        }
        if (session == null) {
            return isClosed || !backoff.mayTry(nowNs) || !isNeeded() ? 0 : connect(nowNs);
        }
        final boolean wasActive = session.isActive();
        final boolean wasConnecting = session.isConnecting();
        final int workCount = session.poll(timer.realNs());
        if (session.isActive()) {
            if (!wasActive) {
                onWelcome();
            } else if (session.hasServed()) {
                backoff.onSuccess();
            }
            return workCount;
        }
        address.onMissed();
        if (wasConnecting && !session.isConnecting()) {
            // A gateway that appears at the end of an attempt gets a whole timeout to respond.
            helloRetry.next(nowNs);
        } else if (!session.isLost() && helloRetry.isLate(nowNs - address.startDelayNs())) {
            session.lose("timedOut=Hello");
        }
        if (session.isLost()) {
            drop(nowNs);
            return workCount + 1;
        }
        return workCount;
    }

    private void moveTo(final GatewayPlace current) {
        if (session != null && !current.keepsSessionsOf(address)) {
            session.lose("replaced=hosts");
            lossReason = session.lossReason();
            session.close();
            session = null;
        }
        if (finder != null) {
            sessionCount = finder.sessionCount();
            finder.close();
        }
        address = current;
        finder = newFinder();
        if (finder != null) {
            finder.continueAfter(sessionCount);
        }
        backoff.onSuccess();
        helloRetry.onAnswered();
    }

    private int pollLeader(final long nowNs) {
        if (session == null) {
            return 0;
        }
        final int workCount = session.poll(timer.realNs());
        if (session.isLost()) {
            lossReason = session.lossReason();
            if (!refuseIfOld() && session.hasServed()) {
                backoff.onSuccess();
            } else {
                backoff.onFailure(nowNs);
            }
            final long deferralNs = DEFERRAL_DELAYS * address.loadDelayNs();
            isReconnectDeferred = deferralNs > 0 && !address.relayed().link().hasJustReturned(timer.realNs());
            deferredUntilNs = timer.realNs() + deferralNs + JITTER.draw(2 * deferralNs);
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
        final GatewaySession found = finder.poll(nowNs, session != null && !isOverdue(nowNs), true);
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
            final boolean isSilent = silence.isSilent(nowNs, session.isWaiting(), session.responses())
                    && silence.exceeds(nowNs, address.linkDelayNs());
            return isSilent && silence.silentNs(nowNs) >= address.loadDelayNs() / 3 || isOverdue(nowNs);
        }
        if (isNeeded()) {
            neededNs = nowNs;
            return finder.isSearching() || backoff.mayTry(nowNs);
        }
        // The next call may come soon, and can use the connections of the one that timed out.
        return finder.isSearching() && nowNs - neededNs < settings.times().attemptTimeoutNs();
    }

    /** A second session with a leader that is only busy would cost it another login and more opens. */
    private boolean isOverdue(final long nowNs) {
        return session.isOverdue() && (!session.isWaiting() || silence.silentNs(nowNs) >= address.loadDelayNs());
    }

    private boolean isNeeded() {
        isReconnectDeferred = isReconnectDeferred
                && session == null
                && writers.areAllResting()
                && timer.realNs() - deferredUntilNs < 0;
        return isSessionRequested || isSessionMissed || writers.isAnyActive() && !isReconnectDeferred;
    }

    /** Returns false from when a session is needed until there is one, and keeps connecting for that long. */
    public boolean checkSession() {
        isSessionMissed = isMissed();
        return !isSessionMissed;
    }

    /** Returns whether a session is needed, and the gateway neither responds in one nor has refused one. */
    public boolean isMissed() {
        // A leader that can be reached is only slow, and would be as slow through another proxy.
        final boolean isSilent = session() == null || session.isOverdue() && !finder.reachesLeader();
        return isSilent && refusal() == null && isNeeded();
    }

    private int connect(final long nowNs) {
        address.onMissed();
        try {
            final SessionChannel.Factory channels = SessionChannel.to(address, StreamKind.WRITES, link);
            if (channels == null) {
                return 0;
            }
            session = new GatewaySession(channels, false, settings.clientId(), sessionCount + 1, settings.label());
            sessionCount++;
            // Another gateway may be at that address by now, or the credentials may have changed.
            helloRefusal = isRefusalFinal() ? null : helloRefusal;
            helloRetry.next(nowNs);
        } catch (final AeronException | IllegalStateException ex) {
            link.onError(ex);
            lossReason = "unreachable=mediaDriver";
            backoff.onFailure(nowNs);
        }
        return 1;
    }

    private void onWelcome() {
        session.inheritLossReason(lossReason);
        payloadLengthMax = session.payloadLengthMax();
        batchPayloadLengthMax = session.batchPayloadLengthMax();
        helloRefusal = null;
        helloRetry.onAnswered();
        final GatewayIdentity found = session.identity();
        if (known != null && !known.mayBecome(found)) {
            wentBack = new GatewayWentBackException(
                    known.journalId(), known.generation(), found.journalId(), found.generation());
            isWentBackUnreported = !writers.isAnyActive();
        }
        known = found;
    }

    /**
     * Gives up on a gateway from before 0.5.0, when its session is lost. One that has restarted also refuses the requests of
     * an earlier session as malformed, so it takes two refusals by the same generation.
     */
    private boolean refuseIfOld() {
        final GatewayIdentity previous = suspectedOld;
        suspectedOld = session.hasUnknownRequest() ? session.identity() : null;
        final boolean isOld = suspectedOld != null && suspectedOld.equals(previous);
        if (isOld) {
            helloRefusal = Verdict.UNSUPPORTED;
            isRefusalTolerated = false;
        }
        return isOld;
    }

    private void drop(final long nowNs) {
        refuseIfOld();
        if (session.refusal() != null) {
            helloRefusal = session.refusal();
            isRefusalTolerated = address.toleratesRefusal(helloRefusal);
        }
        lossReason = session.lossReason();
        CloseHelper.close(session);
        session = null;
        backoff.onFailure(nowNs);
    }

    /** Returns {@link SessionChannel#progressNs} of the active session, or else {@code sinceNs}. */
    public long progressNs(final long sinceNs) {
        return session() == null ? sinceNs : session.progressNs(sinceNs);
    }

    /** Returns whether a login delays the first response. Deriving its key can take a new JVM over a second. */
    public boolean isLoggingIn() {
        return session == null ? finder != null && finder.isLoggingIn() : session.isLoggingIn();
    }

    /** Returns the active session, or null. */
    public GatewaySession session() {
        return session != null && session.isActive() ? session : null;
    }

    /**
     * Returns a new exception that describes how the gateway's journal was replaced or restored, or null if it never
     * was.
     */
    GatewayWentBackException wentBack() {
        return wentBack == null
                ? null
                : new GatewayWentBackException(
                        wentBack.journalIdKnown(),
                        wentBack.generationKnown(),
                        wentBack.journalIdFound(),
                        wentBack.generationFound());
    }

    /** Throws, once, if the gateway's journal was replaced or restored while no writer could report that. */
    public void checkWentBack() {
        if (isWentBackUnreported) {
            isWentBackUnreported = false;
            throw wentBack();
        }
    }

    /** Returns the exception for a call that has timed out. */
    public FencegateException unreachable(final String details) {
        if (helloRefusal == Verdict.SESSION_LIMIT || isRefusalFinal()) {
            return new RefusedException(helloRefusal, "", 0, "refused=Hello");
        }
        if (finder != null) {
            return NotReachableException.ofGateway("unreachable=gateway " + details + noLeaderReport(), lastError());
        }
        final String refusal = helloRefusal == null ? "" : " verdict=" + helloRefusal;
        return NotReachableException.ofGateway(
                "unreachable=gateway channel=" + settings.channel() + " " + details + refusal, lastError());
    }

    /** Returns a sentence to append to the details of a timeout while no member leads; otherwise empty. */
    public String noLeaderReport() {
        return finder == null ? "" : finder.report();
    }

    /** Returns the transport's last error, or null. */
    Throwable lastError() {
        return address.relayed() == null
                ? link.lastError()
                : address.relayed().link().problem();
    }

    /** Returns the verdict with which the gateway refuses this client for good, or null. */
    public Verdict refusal() {
        return isRefusalFinal() ? helloRefusal : null;
    }

    /** Whether retrying cannot help. The current calls fail, and a later call connects again. */
    private boolean isRefusalFinal() {
        return (helloRefusal == Verdict.UNSUPPORTED || LeaderSearch.isFinal(helloRefusal)) && !isRefusalTolerated;
    }

    /** Returns the longest payload in bytes, as of the last session. */
    public int payloadLengthMax() {
        return Math.min(payloadLengthMax, WireLimits.PAYLOAD_LENGTH_MAX);
    }

    /** Returns the longest payload of a record in a batch, in bytes, as of the last session. */
    public int batchPayloadLengthMax() {
        return Math.min(batchPayloadLengthMax, WireLimits.PAYLOAD_LENGTH_MAX);
    }

    @Override
    public void close() {
        isClosed = true;
        writers.close();
        CloseHelper.closeAll(finder, session);
        session = null;
    }

    /** The writers' port while there is no active session. It sends nothing. */
    private final class Disconnected implements SessionPort {
        @Override
        public long number() {
            return NONE;
        }

        @Override
        public String lossReason() {
            return session != null && session.isLost() ? session.lossReason() : lossReason;
        }

        @Override
        public Verdict refusal() {
            return GatewayLink.this.refusal();
        }

        @Override
        public GatewayIdentity identity() {
            return known;
        }

        @Override
        public int payloadLengthMax() {
            return payloadLengthMax;
        }

        @Override
        public int batchPayloadLengthMax() {
            return batchPayloadLengthMax;
        }

        @Override
        public long offerOpen(final WriterSession writer) {
            return 0;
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
            return false;
        }

        @Override
        public void lose(final String reason) {
            if (session != null) {
                session.lose(reason);
            }
        }
    }
}
