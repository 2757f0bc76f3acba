package io.fencegate.client.sequencer;

import io.aeron.Aeron;
import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.Header;
import io.aeron.security.AuthenticationException;
import io.fencegate.client.link.ConductorIdleStrategy;
import io.fencegate.client.link.HostSource;
import io.fencegate.client.link.ResponseSignal;
import io.fencegate.client.link.ServerList;
import io.fencegate.client.login.LoginSupplier;
import io.fencegate.client.session.Backoff;
import io.fencegate.client.session.LinkDelay;
import io.fencegate.client.session.RetryTimer;
import io.fencegate.codecs.wire.KeepAliveEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.core.login.LoginRefusal;
import io.fencegate.transport.driver.DriverSealing;
import io.fencegate.transport.driver.ErrorTexts;
import io.fencegate.transport.driver.client.LeaderProbe;
import io.fencegate.transport.wakeup.DriverAccess;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Maintains a session with the sequencer's leader. It follows leader changes, and reconnects with backoff when the
 * cluster closes the session or the Aeron client closes, which {@link AeronCluster} never does by itself. Only two
 * steps block: Aeron's switch to a new leader's publication, which waits for the media driver, and the key derivation
 * of the first login.
 *
 * <p>Used on the client's thread.
 */
public final class SequencerConnection implements SequencerChannel, CommandSink, AutoCloseable {
    private static final long KEEP_ALIVE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MESSAGE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    /** Leases, waits and watches outlive a session, so reconnecting is better than a long wait for a new leader. */
    private static final long NEW_LEADER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);

    /** After 10 s the sequencer's driver gives a silent client's counters to others, and a poll would write to one. */
    private static final long IPC_PAUSE_MAX_NS = TimeUnit.SECONDS.toNanos(8);

    /** After this many failures over IPC, an attempt uses UDP. The first may only have been slow on a busy host. */
    private static final int IPC_ATTEMPTS_MAX = 2;

    /** A step of the handshake may have to set up a stream in each direction before its request and response. */
    private static final int STEP_ROUND_TRIPS = 4;

    /** A handshake that keeps making progress may take this many message timeouts. */
    private static final int MESSAGE_TIMEOUTS_PER_ATTEMPT = 3;

    /** The nodes of a resized cluster elect their leader within so many attempts. */
    private static final int PROMPT_ATTEMPTS_AFTER_RESIZE = 5;

    /** What the handler receives for a probe's response. Every release takes it as a sign of life, and ignores it. */
    private static final DirectBuffer SIGN_OF_LIFE = encodeKeepAlive();

    private final Supplier<Aeron> aeron;
    private final String configuredEndpoints;
    private final LoginSupplier logins;
    private final RepeatFilter repeats;
    private final Egress egress = new Egress();
    private final GrantWakeUp grants = new GrantWakeUp();
    private final RetryTimer connectTimer;
    private final Backoff backoff;
    private HostSource hosts = HostSource.NONE;
    private ServerList servers = ServerList.CONFIGURED;
    private String ingressEndpoints;
    private EgressChannel egressChannel;

    /** The remaining attempts that are repeated without a pause. */
    private int promptAttempts;

    private AeronCluster.AsyncConnect connecting;
    private AeronCluster.AsyncConnect.State connectStep;
    private AeronCluster cluster;
    private DriverAccess driver;
    private Throwable lastError;
    private LinkDelay delay = new LinkDelay();
    private long keptAliveNs;

    /** When the connection attempt began, or last received a response. */
    private long progressNs;

    /** When the current step of the connection attempt began. */
    private long stepNs;

    /** Whether the next response is the first of its session, and so ends a round trip from {@link #progressNs}. */
    private boolean isSessionNew;

    /** When the leader is probed, if {@link #isAwaitingResponse} still holds. */
    private long probeNs;

    private boolean isAwaitingResponse;
    private boolean isProbeUnanswered;
    private long epoch;
    private int egressStreamId = AeronCluster.Configuration.egressStreamId();
    private int egressSessionId;
    private boolean isConnectTimerRunning;
    private boolean hasReachedNode;
    private boolean isOfferLost;
    private boolean isIpc;
    private boolean hasResponse;
    private int ipcAttempts;

    /** Null if only UDP is used. */
    private IpcRoute ipc;

    /**
     * Creates an instance that connects at its first poll.
     *
     * @param aeron supplies a live Aeron client, or null while there is none
     * @param ingressEndpoints the sequencer nodes
     * @param egressChannel the response channel
     * @param logins supplies the credentials
     * @param connectTimer the timeout of each step of a connection attempt
     * @param backoff the delays between connection attempts
     * @param adapter decodes the responses
     */
    public SequencerConnection(
            final Supplier<Aeron> aeron,
            final String ingressEndpoints,
            final String egressChannel,
            final LoginSupplier logins,
            final RetryTimer connectTimer,
            final Backoff backoff,
            final EgressAdapter adapter) {
        this(aeron, ingressEndpoints, egressChannel, logins, connectTimer, backoff, (EgressHandler) adapter);
    }

    /** Like the other constructor, for a caller that does not decode the responses. */
    public SequencerConnection(
            final Supplier<Aeron> aeron,
            final String ingressEndpoints,
            final String egressChannel,
            final LoginSupplier logins,
            final RetryTimer connectTimer,
            final Backoff backoff,
            final EgressHandler adapter) {
        this.aeron = aeron;
        this.configuredEndpoints = ingressEndpoints;
        this.ingressEndpoints = ingressEndpoints;
        this.egressChannel = new EgressChannel(egressChannel, ingressEndpoints);
        this.logins = logins;
        this.connectTimer = connectTimer;
        this.backoff = backoff;
        this.repeats = new RepeatFilter(this::offerToLeader, adapter, System::nanoTime);
    }

    private static DirectBuffer encodeKeepAlive() {
        final UnsafeBuffer buffer =
                new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + KeepAliveEncoder.BLOCK_LENGTH]);
        new KeepAliveEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        return buffer;
    }

    /** Gives the session a response stream of its own. Sessions that share a port otherwise receive all responses. */
    public void useOwnEgressStream() {
        egressStreamId = IpcRoute.newEgressStreamId();
    }

    /** Makes the connection follow the nodes when the cluster's hosts change. */
    public void follow(final HostSource source) {
        hosts = source;
    }

    /** Makes connection attempts prefer a route, which the caller closes after this connection. */
    void prefer(final IpcRoute route) {
        ipc = route;
    }

    /** Reports the round trips of each handshake to a delay that the client's other sessions share. */
    void measure(final LinkDelay shared) {
        delay = shared;
    }

    /** Receives responses and sends keep-alives, or connects. Takes the monotonic clock, and returns the work count. */
    @Override
    public int poll(final long nowNs) {
        if (hosts.current() != servers) {
            moveTo(hosts.current());
        }
        try {
            return cluster != null ? pollCluster(nowNs) : pollConnect(nowNs);
        } catch (final AeronException | IllegalStateException | IllegalArgumentException ex) {
            lastError = ex;
            if (ex instanceof AuthenticationException) {
                logins.onRefused(null);
            } else if (ErrorTexts.isSessionLimit(ex)) {
                logins.onRefused(LoginRefusal.SESSION_LIMIT);
            }
            drop(nowNs);
            return 1;
        }
    }

    /** A session outlives the replacement of a host, because Aeron learns of each new leader's address. */
    private void moveTo(final ServerList current) {
        final boolean isResized = current.resizes() != servers.resizes();
        final String endpoints = current.sequencerOr(configuredEndpoints);
        final boolean hasOtherNodes = !endpoints.equals(servers.sequencerOr(configuredEndpoints));
        servers = current;
        if (hasOtherNodes) {
            ingressEndpoints = endpoints;
            egressChannel = egressChannel.forNodes(endpoints);
        }
        // An attempt that has reached a node is redirected by it.
        if (isResized || hasOtherNodes && cluster == null && !hasReachedNode) {
            close();
            backoff.onSuccess();
            isConnectTimerRunning = false;
        }
        if (isResized) {
            promptAttempts = PROMPT_ATTEMPTS_AFTER_RESIZE;
            CloseHelper.close(ipc);
            ipc = null;
        }
    }

    private int pollCluster(final long nowNs) {
        if (!isIpc) {
            driver.poll();
        } else if (!ipc.checkDriver() || nowNs - keptAliveNs > IPC_PAUSE_MAX_NS) {
            drop(nowNs);
            return 1;
        }
        int workCount = egress.pollEgress(cluster);
        if (isOfferLost || cluster.isClosed() || cluster.context().aeron().isClosed()) {
            drop(nowNs);
            return workCount + 1;
        }
        if (nowNs - keptAliveNs > KEEP_ALIVE_INTERVAL_NS && cluster.sendKeepAlive()) {
            keptAliveNs = nowNs;
            workCount++;
            if (isIpc) {
                ipc.wake();
            }
        }
        if (!cluster.ingressPublication().isConnected()) {
            hosts.onMissed();
        }
        return workCount + probeIfDue(nowNs) + repeats.poll();
    }

    /** Checks whether a silent leader is only slow to commit. A new session would lose the pending responses. */
    private int probeIfDue(final long nowNs) {
        if (!isAwaitingResponse && repeats.needsSignOfLife()) {
            isAwaitingResponse = true;
            probeNs = nowNs;
        }
        if (isProbeUnanswered && nowNs - probeNs > -KEEP_ALIVE_INTERVAL_NS / 2) {
            hosts.onMissed();
        }
        if (!isAwaitingResponse || nowNs - probeNs < 0 || !egress.tryProbe(cluster)) {
            return 0;
        }
        probeNs = nowNs + KEEP_ALIVE_INTERVAL_NS;
        isProbeUnanswered = true;
        onOffered();
        return 1;
    }

    private void onOffered() {
        if (isIpc) {
            ipc.wake();
        } else {
            driver.onPublished();
        }
    }

    private int pollConnect(final long nowNs) {
        hosts.onMissed();
        if (connecting == null) {
            return backoff.mayTry(nowNs) ? startConnect(nowNs) : 0;
        }
        final AeronCluster.AsyncConnect.State step = connecting.state();
        cluster = connecting.poll();
        if (step != connectStep) {
            // The first poll of each step gives the driver something to do.
            connectStep = step;
            driver.wake();
            if (isIpc) {
                ipc.wake();
            }
        }
        if (connecting.state() != step) {
            onStepEnded(step, nowNs);
        }
        if (cluster != null && !isIpc && cluster.ingressPublication().isClosed()) {
            renumber();
            return 1;
        }
        if (cluster != null) {
            connecting = null;
            promptAttempts = 0;
            isSessionNew = true;
            if (!logins.acceptsServer()) {
                throw new AuthenticationException("the sequencer's server signature is wrong or missing");
            }
            isConnectTimerRunning = false;
            ipcAttempts = 0;
            keptAliveNs = nowNs;
            backoff.onSuccess();
            logins.onLetIn();
            newEpoch();
            return 1;
        }
        if (isStepLate(nowNs)) {
            lastError = new IllegalStateException("timed out connecting to the sequencer: step=" + connecting.state());
            drop(nowNs);
        }
        return 0;
    }

    /**
     * A new attempt would give a busy media driver the same work again. So it may take a message timeout to add the
     * streams, except on an IPC route, for which UDP is an alternative.
     */
    private boolean isStepLate(final long nowNs) {
        if (nowNs - stepNs >= messageTimeoutNs()) {
            return true;
        }
        final AeronCluster.AsyncConnect.State step = connecting.state();
        final boolean isAddingStreams = step == AeronCluster.AsyncConnect.State.CREATE_EGRESS_SUBSCRIPTION
                || step == AeronCluster.AsyncConnect.State.CREATE_INGRESS_PUBLICATIONS;
        return (isIpc || !isAddingStreams)
                && connectTimer.isExpired(nowNs)
                && nowNs - progressNs >= STEP_ROUND_TRIPS * delay.delayNs();
    }

    private long messageTimeoutNs() {
        return MESSAGE_TIMEOUT_NS + delay.exchangeDelayNs();
    }

    private void renumber() {
        final String endpoint =
                ChannelUri.parse(cluster.ingressPublication().channel()).get(CommonContext.ENDPOINT_PARAM_NAME);
        final String corrected = NodeNumbers.with(ingressEndpoints, endpoint, cluster.leaderMemberId());
        if (corrected.equals(ingressEndpoints)) {
            throw new IllegalStateException("the publication to the sequencer is closed: endpoint=" + endpoint);
        }
        ingressEndpoints = corrected;
        close();
    }

    /** Each step has a whole timeout, so an attempt on a busy host is not replaced just before it succeeds. */
    private void onStepEnded(final AeronCluster.AsyncConnect.State step, final long nowNs) {
        stepNs = nowNs;
        connectTimer.extend(nowNs);
        // After a redirect, the leader's publication may be connected already, which is no round trip.
        if (step == AeronCluster.AsyncConnect.State.POLL_RESPONSE
                || step == AeronCluster.AsyncConnect.State.AWAIT_PUBLICATION_CONNECTED && !hasReachedNode) {
            hasReachedNode = true;
            onRoundTrip(nowNs);
        }
    }

    private void onRoundTrip(final long nowNs) {
        if (!isIpc) {
            delay.onRoundTrip(nowNs - progressNs);
        }
        // Deriving a login's key may have taken long since nowNs.
        progressNs = System.nanoTime();
    }

    private int startConnect(final long nowNs) {
        final Aeron live = aeron.get();
        final String responseChannel = live == null ? null : egressChannel.poll();
        if (responseChannel == null) {
            return 0;
        }
        if (promptAttempts > 0) {
            promptAttempts--;
            backoff.onSuccess();
        }
        if (isConnectTimerRunning) {
            connectTimer.again(nowNs);
        } else {
            connectTimer.start(nowNs);
            isConnectTimerRunning = true;
        }
        final AeronCluster.Context context = new AeronCluster.Context()
                .aeron(live)
                .ownsAeronClient(false)
                .credentialsSupplier(logins.next())
                .errorHandler(this::onError)
                .messageTimeoutNs(MESSAGE_TIMEOUTS_PER_ATTEMPT * messageTimeoutNs())
                .newLeaderTimeoutNs(NEW_LEADER_TIMEOUT_NS)
                .ingressChannel("aeron:udp?term-length=128k")
                .ingressEndpoints(ingressEndpoints)
                .egressChannel(responseChannel)
                .egressStreamId(DriverSealing.egressStreamId(live.context().aeronDirectoryName(), egressStreamId))
                .egressListener(egress);
        isIpc = ipc != null && ipcAttempts < IPC_ATTEMPTS_MAX && ipc.tryUse(context);
        ipcAttempts = isIpc ? ipcAttempts + 1 : 0;
        driver = new DriverAccess(context.aeron().context().aeronDirectoryName());
        ConductorIdleStrategy.onAdding(context.aeron());
        connectStep = null;
        hasReachedNode = false;
        progressNs = nowNs;
        stepNs = nowNs;
        connecting = AeronCluster.asyncConnect(context);
        // Aeron has taken the deadline of the whole attempt, and reads the timeout again when the leader changes.
        context.messageTimeoutNs(messageTimeoutNs());
        return 1;
    }

    private void newEpoch() {
        epoch++;
        hasResponse = false;
        onSignOfLife();
        grants.detach();
        repeats.onNewEpoch();
    }

    private void onSignOfLife() {
        isAwaitingResponse = false;
        isProbeUnanswered = false;
    }

    /** Closes the session, which a later poll replaces after the backoff. Takes the monotonic clock. */
    @Override
    public void drop(final long nowNs) {
        close();
        egressChannel.forget();
        backoff.onFailure(nowNs);
    }

    private void onError(final Throwable error) {
        lastError = error;
    }

    @Override
    public long offer(final DirectBuffer buffer, final int offset, final int length) {
        if (cluster == null) {
            return Publication.NOT_CONNECTED;
        }
        final long result = repeats.offer(buffer, offset, length);
        if (repeats.needsSignOfLife()) {
            probeIfDue(System.nanoTime());
        }
        return result;
    }

    private long offerToLeader(final DirectBuffer buffer, final int offset, final int length) {
        final long result = cluster.offer(buffer, offset, length);
        onOffered();
        if (!isAwaitingResponse) {
            isAwaitingResponse = true;
            probeNs = System.nanoTime() + KEEP_ALIVE_INTERVAL_NS;
        }
        if (result == Publication.MAX_POSITION_EXCEEDED) {
            isOfferLost = true;
        }
        return result;
    }

    /** Sends the offered commands at once, if the media driver is in this process. */
    @Override
    public void flush() {
        if (cluster != null && !isIpc) {
            driver.poll();
        }
    }

    /** Returns a signal that the grant of a queued acquire triggers, or null if there is none. */
    @Override
    public ResponseSignal grantSignal() {
        return cluster == null || !hasResponse ? null : grants.attach(cluster, isIpc, egressSessionId);
    }

    @Override
    public void closeSignal() {
        grants.close();
    }

    /** Returns the number of sessions and leader changes so far. When it changes, pending commands must be resent. */
    @Override
    public long epoch() {
        return epoch;
    }

    /** Whether there is a session with the cluster. */
    @Override
    public boolean isConnected() {
        return cluster != null;
    }

    @Override
    public boolean checkSharedSessions() {
        return repeats.checkSharedSessions();
    }

    /** Returns the latest error, or null. */
    @Override
    public Throwable lastError() {
        return lastError;
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(grants::detach, connecting, cluster, driver);
        driver = null;
        connecting = null;
        cluster = null;
        isOfferLost = false;
    }

    /** Receives the cluster's messages, on the client's thread inside a poll. */
    private final class Egress extends LeaderProbe {
        @Override
        protected void onLeaderAlive() {
            onSignOfLife();
            repeats.onMessage(SIGN_OF_LIFE, 0, SIGN_OF_LIFE.capacity());
        }

        @Override
        public void onMessage(
                final long clusterSessionId,
                final long timestamp,
                final DirectBuffer buffer,
                final int offset,
                final int length,
                final Header header) {
            if (isSessionNew) {
                isSessionNew = false;
                onRoundTrip(System.nanoTime());
            }
            egressSessionId = header.sessionId();
            hasResponse = true;
            onSignOfLife();
            repeats.onMessage(buffer, offset, length);
        }

        @Override
        public void onNewLeader(
                final long clusterSessionId,
                final long leadershipTermId,
                final int leaderMemberId,
                final String endpoints) {
            newEpoch();
        }
    }
}
