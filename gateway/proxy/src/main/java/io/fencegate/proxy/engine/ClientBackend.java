package io.fencegate.proxy.engine;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.connection.address.HostPort;
import io.fencegate.client.connection.address.HostTracker;
import io.fencegate.client.connection.address.StatusReport;
import io.fencegate.client.login.Login;
import io.fencegate.client.relay.Topology;
import io.fencegate.proxy.backend.Backend;
import io.fencegate.proxy.backend.Caller;
import io.fencegate.proxy.backend.Upstreams;
import io.fencegate.proxy.engine.call.BackendContext;
import io.fencegate.proxy.engine.call.BackendLimits;
import io.fencegate.proxy.engine.call.Session;
import io.fencegate.proxy.engine.login.LoginWorkers;
import io.fencegate.proxy.engine.login.Logins;
import io.fencegate.proxy.engine.login.PrincipalState;
import io.fencegate.proxy.engine.status.StatusCalls;
import io.fencegate.proxy.engine.write.LeaseWriter;
import io.fencegate.proxy.metrics.ProxyCounter;
import io.fencegate.proxy.metrics.ProxyCounters;
import io.fencegate.proxy.sequencer.SharedSessions;
import io.fencegate.proxy.upstream.Servers;
import io.fencegate.transport.driver.DriverSealing;
import io.fencegate.transport.wakeup.LocalDriver;
import io.fencegate.transport.wakeup.SequencerDirectory;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * The backend on the polling client. Connections that have not logged in share a client with the proxy's own settings,
 * and the others one for each principal. A duty cycle polls the clients, and then runs the calls that have a response
 * or a due timer.
 */
public final class ClientBackend implements Backend {
    private static final long FIRST_LOGIN_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long CLOSE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);

    private final Set<ClientCaller> callers = new HashSet<>();
    private final Set<LeaseWriter> allWriters = new LinkedHashSet<>();
    private final LoginWorkers workers;
    private final BackendContext context;
    private final Session own;
    private final PrincipalState ownState;
    private final Logins logins;
    private final StatusCalls statuses;
    private final ServerMonitor monitor;
    private final Servers servers;
    private final SharedSessions sharedSessions;
    private final ClientConfig config;
    private final LongSupplier datagramsDropped;
    private final HostTracker hosts;
    private Topology topology = Topology.UNKNOWN;
    private boolean isStarted;
    private boolean isClosed;

    private ClientBackend(final ClientConfig config, final BackendLimits limits, final Consumer<HostTracker> setUp) {
        this.config = config;
        datagramsDropped = DriverSealing.droppedCounter(config.aeronDirectoryName());
        hosts = FencegateClient.newHostTracker(config, HostTracker.PROXY_INTERVAL);
        setUp.accept(hosts);
        workers = new LoginWorkers(config, hosts);
        final Login login = config.login().derivingKeysOn(this::deriveOwnKey);
        context = new BackendContext(limits, config.callTimeoutNs());
        own = new Session(context, FencegateClient.connectLazily(config.withLogin(login), hosts), login);
        ownState = new PrincipalState(own, allWriters);
        logins = new Logins(context, config, workers, allWriters);
        statuses = new StatusCalls(config, hosts, own);
        monitor = new ServerMonitor(own.client);
        servers = new Servers(config, hosts);
        sharedSessions = new SharedSessions(config, hosts);
    }

    /**
     * Creates a backend, even if the media driver or the servers are down. With credentials in the settings, it waits
     * up to three seconds for its login.
     *
     * @throws IllegalArgumentException if the settings lack the sequencer or the gateway, or a channel is malformed
     */
    public static Backend connect(final ClientConfig config) {
        return connect(config, BackendLimits.DEFAULT);
    }

    /**
     * Like {@link #connect(ClientConfig)}, for the proxy of a cluster's host. It reports the other hosts' proxies.
     *
     * @param reports reads a host's status report over an authenticated link
     */
    public static Backend connectOnHost(
            final ClientConfig config, final Function<HostPort, CompletableFuture<StatusReport>> reports) {
        return connect(config, BackendLimits.DEFAULT, hosts -> hosts.learnProxies(reports));
    }

    static ClientBackend connect(final ClientConfig config, final BackendLimits limits) {
        return connect(config, limits, _ -> {});
    }

    private static ClientBackend connect(
            final ClientConfig config, final BackendLimits limits, final Consumer<HostTracker> setUp) {
        if (config.ingressEndpoints() == null || config.gatewayChannel() == null) {
            throw new IllegalArgumentException("the proxy needs a sequencer and a gateway: "
                    + "set client.sequencer.endpoints and client.gateway.channel");
        }
        final ClientBackend backend = new ClientBackend(config, limits, setUp);
        // The first duty cycle connects to the media drivers, which the event loop should not have to do.
        backend.runWhile(() -> config.login().principal().isNamed() && !backend.hasLoggedIn(), FIRST_LOGIN_TIMEOUT_NS);
        backend.isStarted = true;
        return backend;
    }

    private boolean hasLoggedIn() {
        return own.sequencer.checkSession()
                && own.client.gatewayLinks().stream().anyMatch(gateway -> gateway.session() != null);
    }

    private void deriveOwnKey(final Runnable derivation) {
        if (isStarted) {
            workers.derive(derivation);
        } else {
            derivation.run();
        }
    }

    @Override
    public Caller newCaller() {
        final ClientCaller caller = new ClientCaller(ownState, logins, statuses, this::upstreamsOf, callers::remove);
        callers.add(caller);
        return caller;
    }

    /** A relay can send any message, such as an operator's, so it never gets the proxy's own login. */
    private Upstreams upstreamsOf(final Session session) {
        final Login login = session == own ? Login.NONE : session.login;
        return sharedSessions.of(login, servers.of(login));
    }

    @Override
    public int doWork(final long nowNs) {
        // The tracker publishes it last, so the poll of the servers below sees the members that belong to it.
        topology = hosts.topology();
        monitor.poll(nowNs);
        return ownState.poll(nowNs)
                + logins.poll(nowNs)
                + sharedSessions.poll(nowNs)
                + servers.poll()
                + context.runTasks();
    }

    @Override
    public Topology topology() {
        return topology;
    }

    @Override
    public boolean followsCluster() {
        return hosts.isFollowing();
    }

    @Override
    public boolean isAwaitingResponse() {
        return context.calls > context.waitingCalls || context.scheduler.hasReady();
    }

    @Override
    public boolean hasReadyCalls() {
        return context.scheduler.hasReady();
    }

    @Override
    public Optional<LocalDriver> udpDriver() {
        final String directory = config.aeronDirectoryName();
        final boolean mayUseIpc = config.gatewayChannel().contains("aeron:ipc")
                || SequencerDirectory.find(directory, config.ingressEndpoints()) != null;
        return mayUseIpc
                ? Optional.empty()
                : LocalDriver.find(directory).filter(driver -> driver.waiters().isEnabled());
    }

    @Override
    public boolean hasWaiters() {
        return context.waitingCalls > 0 || sharedSessions.expectsMessages();
    }

    @Override
    public String unreachableServer() {
        return monitor.unreachableServer();
    }

    @Override
    public void publish(final ProxyCounters counters) {
        counters.set(ProxyCounter.PARTITIONS, monitor.partitions());
        counters.set(ProxyCounter.PARTITIONS_UNREACHABLE, monitor.unreachablePartitions());
        counters.set(ProxyCounter.PRINCIPALS, logins.sessionsInUse());
        counters.set(ProxyCounter.PRINCIPALS_MAX, context.limits.sessionsMax());
        counters.set(ProxyCounter.APPEND_BYTES, context.appends.used());
        counters.set(ProxyCounter.APPEND_BYTES_MAX, context.limits.appendBytesMax());
        counters.set(ProxyCounter.READ_BYTES, context.reads.used());
        counters.set(ProxyCounter.READ_BYTES_MAX, context.limits.readBytesMax());
        counters.set(ProxyCounter.DATAGRAMS_DROPPED, datagramsDropped.getAsLong());
    }

    Session ownSession() {
        return own;
    }

    int writerCount() {
        return allWriters.size();
    }

    int loginCount() {
        return logins.sessionCount();
    }

    /** Runs at least one duty cycle. */
    private void runWhile(final BooleanSupplier condition, final long timeoutNs) {
        final IdleStrategy idle = new SleepingMillisIdleStrategy();
        final long deadlineNs = System.nanoTime() + timeoutNs;
        do {
            idle.idle(doWork(System.nanoTime()));
        } while (condition.getAsBoolean() && System.nanoTime() - deadlineNs < 0);
    }

    /** Returns the number of responses in the session of the proxy's own login with a resource's gateway. */
    long gatewayResponses(final String resource) {
        return own.client.gatewayLink(resource).session().responses();
    }

    @Override
    public void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        final boolean wasInterrupted = Thread.interrupted();
        try {
            List.copyOf(callers).forEach(ClientCaller::close);
            runWhile(() -> context.calls > 0, CLOSE_TIMEOUT_NS);
        } finally {
            CloseHelper.closeAll(sharedSessions, servers, statuses, logins, own.client, workers, hosts);
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
