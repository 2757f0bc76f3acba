package io.fencegate.client;

import io.aeron.CommonContext;
import io.fencegate.client.connection.ClientSources;
import io.fencegate.client.connection.ConnectionString;
import io.fencegate.client.connection.address.HostTracker;
import io.fencegate.client.connection.engine.loop.ClientSource;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.LoginRefusedException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.fetch.FetchLinks;
import io.fencegate.client.fetch.PendingList;
import io.fencegate.client.fetch.ReadStart;
import io.fencegate.client.fetch.ReturnedOffsets;
import io.fencegate.client.gateway.GatewayLink;
import io.fencegate.client.lease.AccessCalls;
import io.fencegate.client.lease.Healer;
import io.fencegate.client.lease.KeyCalls;
import io.fencegate.client.lease.Lease;
import io.fencegate.client.lease.LeaseCalls;
import io.fencegate.client.lease.LeaseKeeper;
import io.fencegate.client.lease.LeaseListener;
import io.fencegate.client.lease.LeaseWatch;
import io.fencegate.client.lease.LimitCalls;
import io.fencegate.client.lease.PendingDescribe;
import io.fencegate.client.lease.PendingLease;
import io.fencegate.client.lease.PendingRelease;
import io.fencegate.client.lease.RegistryCalls;
import io.fencegate.client.lease.Revocation;
import io.fencegate.client.lease.WatchListener;
import io.fencegate.client.link.AeronLink;
import io.fencegate.client.link.CallTimer;
import io.fencegate.client.link.ClientThread;
import io.fencegate.client.link.HostSource;
import io.fencegate.client.link.JvmFlags;
import io.fencegate.client.link.Server;
import io.fencegate.client.log.Bookmark;
import io.fencegate.client.log.LogState;
import io.fencegate.client.log.ResourceInfo;
import io.fencegate.client.relay.RelayLink;
import io.fencegate.client.replay.RecordReplay;
import io.fencegate.client.replay.ReplayRange;
import io.fencegate.client.session.LinkDelay;
import io.fencegate.client.session.lease.HeldLease;
import io.fencegate.client.session.lease.LeaseState;
import io.fencegate.client.session.writer.WriteWindow;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.ResourceName;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.login.LoginPlace;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;

/**
 * The single-threaded polling client: acquires leases from a sequencer and writes through a gateway. Either may be left
 * out of the configuration. For a thread-safe API with background renewal, use {@code FencegateConnection}.
 *
 * <pre>{@code
 * try (FencegateClient client = FencegateClient.connect(url)) {
 *     Lease lease = client.acquire("orders", Duration.ofSeconds(20), Duration.ofSeconds(5));
 *     try (FencedWriter writer = client.open(lease.grant())) {
 *         Receipt receipt = writer.write("hello".getBytes(StandardCharsets.UTF_8));
 *         out.println("sequence=" + receipt.sequence() + " position=" + receipt.position());
 *     } catch (StaleTokenException ex) {
 *         out.println("fenced: ours=" + ex.ourToken() + " newer=" + ex.fenceToken());
 *     }
 *     client.release(lease.grant());
 * }
 * }</pre>
 *
 * <p>The client reconnects with backoff whenever it is polled, so servers may restart and this process may pause.
 * Blocking calls return within their timeout or throw an exception from {@code io.fencegate.client.error}. Only
 * {@link #renew} and keepers renew a lease, and a lost lease is never reacquired silently. The client never halts the JVM.
 *
 * <p>Not thread-safe: one thread at a time may use a client and the objects that it returns. Concurrent use is detected on
 * a best-effort basis and throws {@link IllegalStateException}, as does a listener that blocks or polls. Call
 * {@link #poll()} regularly to renew leases and keep sessions alive. Blocking calls also poll, and so call listeners.
 */
public final class FencegateClient implements AutoCloseable {
    /**
     * Internal: the ID of a client from {@link #ofStandIns}.
     *
     * @hidden
     */
    public static final long STAND_IN_CLIENT_ID = 1;

    /** No directory can exist below a device, so a client with this one can never reach a real server. */
    private static final String NO_DRIVER = "/dev/null/warm-up";

    private final ReturnedOffsets returnedOffsets = new ReturnedOffsets();
    private final EarlyReads earlyReads = new EarlyReads();
    private final Set<String> campaigns = new HashSet<>();
    private final ClientThread thread = new ClientThread();
    private final ClientConfig config;
    private final AeronLink link;

    /** Null unless the client connects through a proxy, and so never uses {@link #link}. */
    private final RelayLink relay;

    /** Null if the client uses a proxy, or shares a tracker. */
    private final HostTracker ownHosts;

    private final LeaseCalls leases;
    private final GatewayLinks gateways;
    private final FetchLinks fetches;

    /** What a client from a connection string closes after itself, such as its media driver; or null. */
    private AutoCloseable source;

    private boolean isClosed;

    private FencegateClient(final ClientConfig shared, final RelayLink relay, final HostSource hosts) {
        this.relay = relay;
        this.ownHosts = hosts == null ? newHostTracker(shared, HostTracker.CLIENT_INTERVAL) : null;
        final boolean isSoleHolder = shared.clientIdPolicy() != ClientIdPolicy.EXPLICIT;
        this.config = shared.withClientId(shared.clientIdPolicy().next(shared.clientId()));
        this.link = new AeronLink(config.aeronDirectoryName(), config.connectTimeoutNs(), thread)
                .follow(hosts == null ? ownHosts : hosts);
        this.leases = config.ingressEndpoints() == null
                ? null
                : new LeaseCalls(
                        config.leaseCallsContext(thread, this::onRenewed),
                        config.times(),
                        link,
                        timer(this::pollGateway),
                        isSoleHolder);
        this.gateways = config.gatewayChannel() == null
                ? null
                : new GatewayLinks(
                        config, relay, link, thread, others -> timer(() -> others.getAsInt() + pollLeases()));
        this.fetches = gateways == null
                ? null
                : new FetchLinks(
                        gateways.all().stream().map(GatewayLink::address).toList(),
                        gateways.all().get(0).settings(),
                        link,
                        thread);
        if (relay != null) {
            leases.link().useRelay(relay);
            relay.watch(() -> leases.link().isMissed() || gateways.isAnyMissed() || fetches.isAnyMissed());
        }
    }

    /**
     * Connects to {@code FENCEGATE_URL} or, if that is not set, to the local {@code fencegate up}.
     *
     * @return the client
     */
    public static FencegateClient connect() {
        return connect(ConnectionString.fromEnvironment(System.getenv())
                .orElseGet(() -> ConnectionString.parse(ConnectionString.LOCAL)));
    }

    /**
     * Connects with a connection string, as {@code FencegateConnection} does, and waits for the sequencer to respond. It
     * uses shared memory for {@code fencegate:local}. If it needs an embedded media driver, it starts one, and closes
     * that with the client.
     *
     * @param url the connection string
     * @return the client
     * @throws IllegalArgumentException if the string is invalid
     * @throws IllegalStateException if a required JVM flag is missing
     * @throws io.fencegate.client.error.NotReachableException if the sequencer does not respond in time
     * @throws LoginRefusedException if the login is refused
     */
    public static FencegateClient connect(final String url) {
        return connect(ConnectionString.parse(url));
    }

    private static FencegateClient connect(final ConnectionString url) {
        JvmFlags.check();
        final ClientSource source = ClientSources.of(
                url,
                url.isLocal()
                        || url.proxies().isPresent()
                        || url.sequencerEndpoints().isPresent());
        try {
            final FencegateClient client = source.connect();
            client.source = source;
            return client;
        } catch (final RuntimeException | Error failure) {
            CloseHelper.quietClose(source);
            throw failure;
        }
    }

    /**
     * Connects to the media driver. Sessions with the sequencer and gateway start at first use. Each client is its own
     * holder, unless {@link ClientConfig#withClientId} was used.
     *
     * @param config the settings
     * @return the client
     * @throws io.fencegate.client.error.NotReachableException if no media driver is running
     * @throws IllegalArgumentException if a channel is malformed
     * @throws IllegalStateException if a required JVM flag is missing
     */
    public static FencegateClient connect(final ClientConfig config) {
        return awaitDriver(connectLazily(config));
    }

    /**
     * Internal: like {@link #connect(ClientConfig)}, for a client that shares the source of its servers' addresses.
     *
     * @param config the settings
     * @param hosts from {@link #newHostTracker} with the same servers; the caller closes it after the client
     * @return the client
     * @hidden
     */
    public static FencegateClient connect(final ClientConfig config, final HostSource hosts) {
        return awaitDriver(connectLazily(config, hosts));
    }

    private static FencegateClient awaitDriver(final FencegateClient client) {
        try {
            client.link.await(new CallTimer(() -> 0), client.config.connectTimeoutNs());
        } catch (final RuntimeException ex) {
            client.close();
            throw ex;
        }
        return client;
    }

    /**
     * Internal: like {@link #connect}, but leaves the media driver to the first use too.
     *
     * @param config the settings
     * @return the client
     * @hidden
     */
    public static FencegateClient connectLazily(final ClientConfig config) {
        return connectLazily(config, null);
    }

    /**
     * Internal: like {@link #connect(ClientConfig, HostSource)}, but leaves the media driver to the first use too.
     *
     * @param config the settings
     * @param hosts the source of the servers' addresses, or null for one of the client's own
     * @return the client
     * @hidden
     */
    public static FencegateClient connectLazily(final ClientConfig config, final HostSource hosts) {
        JvmFlags.check();
        return new FencegateClient(Objects.requireNonNull(config, "config"), null, hosts);
    }

    /**
     * Internal: creates a tracker of the host list, which several clients may share.
     *
     * @param config the settings that name the servers
     * @param interval the mean pause between two queries while no server is missed
     * @return the tracker
     * @hidden
     */
    public static HostTracker newHostTracker(final ClientConfig config, final Duration interval) {
        return new HostTracker(config.ingressEndpoints(), config.gatewayChannel(), interval, new LazyDriver());
    }

    /**
     * Internal: creates a client that reaches all servers through a proxy.
     *
     * @param config the settings, whose addresses and media driver are not used
     * @param relay a link that has connected, which the client closes
     * @return the client
     * @hidden
     */
    public static FencegateClient through(final ClientConfig config, final RelayLink relay) {
        final String proxies = relay.addresses().toString();
        return new FencegateClient(
                config.withSequencer(proxies, ClientConfig.EGRESS_CHANNEL_DEFAULT)
                        .withGateway(proxies),
                relay,
                HostSource.NONE);
    }

    /**
     * Internal: creates a client for a warm-up, which has no media driver, and whose servers are stand-ins in memory.
     *
     * @param writer the settings of its writers
     * @return the client
     * @hidden
     */
    public static FencegateClient ofStandIns(final WriterConfig writer) {
        final ClientConfig config = ClientConfig.of(NO_DRIVER)
                .withClientId(STAND_IN_CLIENT_ID)
                .withWriter(writer)
                .withGateway(CommonContext.IPC_CHANNEL)
                .withSequencer("0=localhost:1");
        final FencegateClient client = connectLazily(config, HostSource.NONE);
        client.leases.link().useStandIn();
        client.gatewayLinks().forEach(GatewayLink::useStandIn);
        return client;
    }

    private CallTimer timer(final IntSupplier otherWork) {
        return new CallTimer(betweenPolls(otherWork), config.idleStrategies().get());
    }

    private IntSupplier betweenPolls(final IntSupplier otherWork) {
        return () -> {
            thread.onQuiescent();
            return otherWork.getAsInt();
        };
    }

    private void onRenewed(final Grant renewed) {
        if (gateways != null) {
            gateways.onRenewed(renewed);
        }
    }

    /** {@return the id under which this client holds leases} */
    public long clientId() {
        return config.clientId();
    }

    /**
     * Acquires a lease. If this client already holds it, the same grant is renewed and returned.
     *
     * @param resource 1 to 128 bytes of UTF-8 without control characters
     * @param ttl the time to live, 50 ms to 24 h
     * @param wait how long to queue if another client holds the lease; zero does not queue
     * @return the lease
     * @throws IllegalStateException if 256 acquires are pending
     * @throws io.fencegate.client.error.DeniedException if another client holds it and the wait is zero
     * @throws io.fencegate.client.error.WaitTimedOutException if it does not become free in time
     * @throws io.fencegate.client.error.LeaseLostException if it was granted but ended before this client found out
     * @throws io.fencegate.client.error.LeaseRefusedException if the sequencer refuses the command
     * @throws io.fencegate.client.error.NotReachableException if the sequencer does not respond in time, or the thread
     *     is interrupted. The wait is cancelled. A grant that races with an interrupt is returned or released; one
     *     made after a timeout expires, unless this client acquires it again
     */
    public Lease acquire(final String resource, final Duration ttl, final Duration wait) {
        final Lease lease = leases().acquire(resource, ttl.toMillis(), wait.toMillis());
        earlyReads.onAcquire(resource, () -> true);
        return lease;
    }

    /**
     * Extends a lease.
     *
     * @param grant the lease's grant, which may come from another process
     * @param ttl the time to live from now, 50 ms to 24 h
     * @return the lease, with the grant to use from now on
     * @throws io.fencegate.client.error.LeaseLostException if the lease has ended
     * @throws io.fencegate.client.error.LeaseRefusedException if the sequencer refuses the command
     * @throws io.fencegate.client.error.NotReachableException if the sequencer does not respond in time
     */
    public Lease renew(final Grant grant, final Duration ttl) {
        return leases().renew(grant, ttl.toMillis());
    }

    /**
     * Releases a lease. It throws what {@link #renew} throws, ignores interrupts and preserves the flag.
     *
     * @param grant the lease's grant, which may come from another process
     */
    public void release(final Grant grant) {
        leases().release(grant);
        earlyReads.forget(grant.resource());
    }

    /**
     * Starts an acquire that advances whenever this client is polled.
     *
     * @param resource 1 to 128 bytes of UTF-8 without control characters
     * @param ttl the time to live, 50 ms to 24 h
     * @param wait how long to queue if another client holds the lease; zero does not queue
     * @return the pending acquire
     * @throws IllegalStateException if 256 acquires are pending
     */
    public PendingLease offerAcquire(final String resource, final Duration ttl, final Duration wait) {
        final PendingLease pending = leases().offerAcquire(resource, ttl.toMillis(), wait.toMillis());
        earlyReads.onAcquire(resource, pending::isDone);
        return pending;
    }

    /**
     * Starts a release that advances whenever this client is polled.
     *
     * @param grant the lease's grant, which may come from another process
     * @return the pending release
     * @throws IllegalStateException if 256 releases are pending
     */
    public PendingRelease offerRelease(final Grant grant) {
        final PendingRelease pending = leases().offerRelease(grant);
        earlyReads.forget(grant.resource());
        return pending;
    }

    /**
     * Renews a lease at a third of its TTL, <b>but only while this client is polled</b>. It never reacquires a lost
     * lease. For renewal in the background, use {@code FencegateConnection}.
     *
     * @param lease a held lease
     * @param listener receives renewals and the loss
     * @return the keeper; close it to stop renewing
     * @throws IllegalStateException if 1,024 leases are being kept
     */
    public LeaseKeeper keep(final Lease lease, final LeaseListener listener) {
        return leases().keep(lease, Objects.requireNonNull(listener, "listener"));
    }

    /**
     * Subscribes to lease events.
     *
     * @param prefix the start of the resource names; empty matches all
     * @param listener receives the events when this client is polled
     * @return the watch
     * @throws IllegalStateException if 64 watches are open
     */
    public LeaseWatch watch(final String prefix, final WatchListener listener) {
        return leases().watch(prefix, listener);
    }

    /**
     * Returns the state of a resource's lease.
     *
     * @param resource the resource name
     * @return the state, also if nobody holds the lease
     * @throws io.fencegate.client.error.LeaseRefusedException if the sequencer refuses the command
     * @throws io.fencegate.client.error.LoginRefusedException if the login is refused, as for any call
     * @throws io.fencegate.client.error.NotReachableException if the sequencer does not respond in time
     */
    public LeaseState describe(final String resource) {
        return leases().describe(resource);
    }

    /**
     * Starts a {@link #describe} without waiting for the response.
     *
     * @param resource the resource name
     * @return the pending describe
     */
    public PendingDescribe offerDescribe(final String resource) {
        final boolean isOutermost = thread.enter();
        try {
            return new PendingDescribe(leases(), clientId(), resource);
        } finally {
            thread.exit(isOutermost);
        }
    }

    /**
     * Ends a lease, whoever holds it. Open the returned grant to fence the old holder at once. It throws what {@link
     * #describe} throws, with the verdict LEASE_LOST if nobody holds the lease.
     *
     * @param resource the resource name
     * @return the new grant and the old holder
     * @throws io.fencegate.client.error.LeaseLostException if the lease ended during the call
     */
    public Revocation revoke(final String resource) {
        return leases().revoke(resource);
    }

    /** {@return the calls that raise the token floor after a sequencer was rebuilt or a gateway restored} */
    public Healer healer() {
        return leases().healer();
    }

    /**
     * Lists the live leases. It throws what {@link #describe} throws.
     *
     * @param prefix the start of the resource names; empty matches all
     * @return the leases, sorted by name
     */
    public List<HeldLease> leases(final String prefix) {
        return leases().leases(prefix);
    }

    /** {@return why the sequencer refuses the login while watches and keepers retry, or null} */
    public LoginRefusedException loginRefusal() {
        return leases().refusal();
    }

    /**
     * {@return whether the client is repeating a login that the gateway no longer accepts} Internal.
     *
     * @hidden
     */
    public boolean isGatewayLoginRefused() {
        return config.login().secrets().isRefused(LoginPlace.GATEWAY, System.nanoTime());
    }

    /**
     * {@return why a client that uses proxies is connected to none, or null} Internal.
     *
     * @hidden
     */
    public FencegateException proxyFailure() {
        return relay == null || relay.problem() == null ? null : relay.failure();
    }

    /** {@return the operator calls for the sequencer's access rules} */
    public AccessCalls access() {
        return leases().access();
    }

    /** {@return the operator calls for seal keys} */
    public KeyCalls keys() {
        return leases().keys();
    }

    /**
     * {@return the calls behind {@code fencegate init}, which are internal}
     *
     * @hidden
     */
    public RegistryCalls journals() {
        return leases().journals();
    }

    /** {@return the operator calls for the sequencer's limits} */
    public LimitCalls limits() {
        return leases().limits();
    }

    /**
     * Raises the resource's fence to the grant's token, so that holders of older grants can no longer write.
     *
     * @param grant the lease's grant, which may come from another process
     * @return an open writer
     * @throws io.fencegate.client.error.StaleTokenException if a newer grant has been opened
     * @throws io.fencegate.client.error.RefusedException if the gateway refuses for another reason
     * @throws io.fencegate.client.error.NotReachableException if the gateway does not respond in time
     * @throws IllegalStateException if this client has read the last record since its acquire, and an earlier holder
     *     has changed it since then. That holder is now fenced, so open and read again
     */
    public FencedWriter open(final Grant grant) {
        final FencedWriter writer = raiseFence(grant);
        try {
            checkEarlyRead(grant);
            return writer;
        } catch (final RuntimeException | Error failure) {
            writer.close();
            throw failure;
        }
    }

    private void checkEarlyRead(final Grant grant) {
        final Long positionRead = earlyReads.positionRead(grant.resource());
        final boolean isOutdated = positionRead != null && hasEarlierHolderWritten(grant, positionRead);
        earlyReads.forget(grant.resource());
        if (isOutdated) {
            throw new IllegalStateException("An earlier holder has changed the record that was read before the open:"
                    + " resource=" + grant.resource() + ". Open the grant first, and then read.");
        }
    }

    private boolean hasEarlierHolderWritten(final Grant grant, final long positionRead) {
        try {
            final LastRecord last = read(grant.resource());
            return last.position() != positionRead && last.token() < grant.token();
        } catch (final RefusedException refused) {
            if (!meansNoRecord(refused)) {
                throw refused;
            }
            return positionRead != EarlyReads.NO_RECORD;
        }
    }

    private static boolean meansNoRecord(final RefusedException refused) {
        final Verdict verdict = refused.verdict();
        return verdict == Verdict.NO_RECORD || verdict == Verdict.UNKNOWN_RESOURCE || verdict == Verdict.TRIMMED;
    }

    private FencedWriter raiseFence(final Grant grant) {
        thread.enterAlone();
        try {
            return new FencedWriter(gatewayLink(grant.resource()), grant, config, this::logCalls).awaitOpen();
        } finally {
            thread.exit(true);
        }
    }

    /**
     * Like {@link #open}, but recovers from a rebuilt sequencer or a restored gateway. If the grant is fenced although
     * this client still holds the lease, it raises the token floor and replaces the lease, up to three times. Use
     * {@link FencedWriter#grant()} afterwards. A replacement that cannot be opened is released.
     *
     * @param grant the lease's grant; close its keeper first
     * @return an open writer
     * @throws io.fencegate.client.error.FencedException if recovery fails; the suppressed exceptions give the cause
     */
    public FencedWriter openOrHeal(final Grant grant) {
        return HealingOpen.open(this, grant, config.times().callTimeoutNs());
    }

    /**
     * Starts an {@link #open} that advances in {@link FencedWriter#poll} or {@link #poll()}.
     *
     * @param grant the lease's grant, which may come from another process
     * @return a writer that accepts offers once its state is OPEN
     * @throws IllegalStateException if this client has read the last record since its acquire, which only {@link #open}
     *     can check
     */
    public FencedWriter openAsync(final Grant grant) {
        final boolean isOutermost = thread.enter();
        try {
            if (earlyReads.positionRead(grant.resource()) != null) {
                throw new IllegalStateException("The resource was read while an earlier holder could still write:"
                        + " resource=" + grant.resource() + ". Read after the open, or call open().");
            }
            earlyReads.forget(grant.resource());
            return new FencedWriter(gatewayLink(grant.resource()), grant, config, this::logCalls);
        } finally {
            thread.exit(isOutermost);
        }
    }

    /** Starts to open for a log, which reads after the open whatever the application has read before. */
    FencedWriter openForLog(final Grant grant, final WriteWindow window) {
        final boolean isOutermost = thread.enter();
        try {
            earlyReads.forget(grant.resource());
            return new FencedWriter(gatewayLink(grant.resource()), grant, config, this::logCalls, window);
        } finally {
            thread.exit(isOutermost);
        }
    }

    /**
     * Reads the last accepted record of a resource, which is never a chunk of a snapshot. Reads are linearizable with writes.
     *
     * @param resource the resource name
     * @return the record
     * @throws io.fencegate.client.error.RefusedException if the gateway refuses; with NO_RECORD or TRIMMED if there is
     *     no record
     * @throws io.fencegate.client.error.NotReachableException if the gateway does not respond in time
     */
    public LastRecord read(final String resource) {
        thread.enterAlone();
        try {
            final GatewayLink gateway = gatewayLink(resource);
            if (!ResourceName.isValid(resource)) {
                throw new RefusedException(Verdict.MALFORMED, String.valueOf(resource), 0, ResourceName.RULE);
            }
            final LastRecord last = new PendingRead(gateway, this::fetchLinks, resource).await();
            earlyReads.onRead(resource, last.position());
            return last;
        } catch (final RefusedException refused) {
            if (meansNoRecord(refused)) {
                earlyReads.onRead(resource, EarlyReads.NO_RECORD);
            }
            throw refused;
        } finally {
            thread.exit(true);
        }
    }

    /**
     * Replays a resource's records over a separate gateway session.
     *
     * @param range the records to replay
     * @return the replay, which the caller polls and closes
     */
    public RecordReplay replay(final ReplayRange range) {
        final GatewayLink gateway = gatewayLink(range.resource());
        final CallTimer timer = timer(() -> pollGateway() + pollLeases());
        return new RecordReplay(fetches, gateway, timer, range);
    }

    /**
     * Starts to read a resource from a bookmark, up to the last record that is acknowledged now. The read is complete or
     * fails, and is linearizable with writes. A resource without records is empty.
     *
     * @param resource the resource name
     * @param from {@link Bookmark#START}, or a bookmark of this resource
     * @return the reader, which the caller polls and closes
     * @throws IllegalArgumentException if the name is invalid, or the bookmark is of another resource
     */
    public LogReader read(final String resource, final Bookmark from) {
        return new LogReader(logCalls(), ReadStart.of(resource, from), false);
    }

    /**
     * Starts to read a resource from an offset, as {@link #read(String, Bookmark)} does. An offset does not identify a
     * history. Only one that this client has returned lately is checked like a bookmark.
     *
     * @param resource the resource name
     * @param offset of the first record, or {@link io.fencegate.client.log.Offsets#FIRST}
     * @return the reader, which the caller polls and closes
     * @throws IllegalArgumentException if the name or the offset is invalid
     */
    public LogReader read(final String resource, final long offset) {
        return new LogReader(logCalls(), returnedOffsets.startAt(resource, offset), false);
    }

    /**
     * Starts to follow a resource: to read it from a bookmark, and then each new record. All reads and follows share one
     * connection to each gateway.
     *
     * @param resource the resource name, which need not exist yet
     * @param from {@link Bookmark#START}, or a bookmark of this resource
     * @return the reader, which the caller polls and closes
     * @throws IllegalArgumentException if the name is invalid, or the bookmark is of another resource
     */
    public LogReader follow(final String resource, final Bookmark from) {
        return new LogReader(logCalls(), ReadStart.of(resource, from), true);
    }

    /**
     * Starts to follow a resource from an offset, which is checked as by {@link #read(String, long)}.
     *
     * @param resource the resource name, which need not exist yet
     * @param offset of the first record, at most the next one; or one of the {@link io.fencegate.client.log.Offsets}
     * @return the reader, which the caller polls and closes
     * @throws IllegalArgumentException if the name or the offset is invalid
     */
    public LogReader follow(final String resource, final long offset) {
        return new LogReader(logCalls(), returnedOffsets.startAt(resource, offset), true);
    }

    /**
     * Starts to maintain a state from a resource's records and snapshots.
     *
     * @param resource the resource name
     * @param state an empty state
     * @return the log, which the caller polls and closes
     * @throws IllegalArgumentException if the name is invalid
     */
    public PolledLog log(final String resource, final LogState state) {
        final LogCalls calls = logCalls();
        return new PolledLog(
                this, resource, state, (request, isFollowing) -> new PolledFeed(calls, request), new LogWarmUp());
    }

    /**
     * Lists the resources that have records or are marked as kept, and that this client may use, in all partitions. It
     * throws what {@link
     * #list(String, String, int)} throws.
     *
     * @param prefix the start of the resource names; empty matches all
     * @return the resources, in byte order of their names
     */
    public List<ResourceInfo> list(final String prefix) {
        return list(prefix, "", Integer.MAX_VALUE);
    }

    /**
     * Returns one page of {@link #list(String)}.
     *
     * @param prefix the start of the resource names; empty matches all
     * @param after the last name of the previous page; empty for the first page
     * @param limit the most entries; only the last page has fewer
     * @return the resources, in byte order of their names
     * @throws io.fencegate.client.error.RefusedException if a gateway refuses
     * @throws io.fencegate.client.error.NotReachableException if any partition does not respond in time
     */
    public List<ResourceInfo> list(final String prefix, final String after, final int limit) {
        return logCalls().list(new PendingList(prefix, after, limit));
    }

    ClientConfig config() {
        return config;
    }

    /** Returns the resources for which a log campaigns. */
    Set<String> campaigns() {
        return campaigns;
    }

    ClientThread thread() {
        return thread;
    }

    boolean isOpen() {
        return !isClosed;
    }

    ReturnedOffsets returnedOffsets() {
        return returnedOffsets;
    }

    private LogCalls logCalls() {
        fetchLinks();
        return new LogCalls(this, thread, betweenPolls(() -> pollTransport() + pollGateway() + pollLeases()), config);
    }

    /**
     * Runs one non-blocking duty cycle: receives responses, renews kept leases, calls listeners, reconnects and sends
     * keep-alives.
     *
     * @return the amount of work done
     */
    public int poll() {
        thread.enterAlone();
        try {
            // Leases come last, because they call the application's listeners, which may throw.
            return isClosed ? 0 : pollTransport() + pollGateway() + pollLeases();
        } finally {
            thread.exit(true);
        }
    }

    private int pollTransport() {
        return relay == null ? link.poll() : relay.poll();
    }

    private int pollLeases() {
        return leases == null ? 0 : leases.poll();
    }

    private int pollGateway() {
        return gateways == null ? 0 : gateways.poll() + fetches.poll();
    }

    /** {@return an Agrona agent whose duty cycle is {@link #poll()} and which closes this client when it closes} */
    public Agent agent() {
        return new ClientAgent(this);
    }

    private LeaseCalls leases() {
        if (isClosed || leases == null) {
            throw new IllegalStateException(
                    isClosed
                            ? "The client is closed."
                            : "The client has no sequencer. Use ClientConfig.withSequencer.");
        }
        return leases;
    }

    /**
     * Internal: for callers that enforce their own timeout.
     *
     * @return a sentence to append to its details while no member of a replicated gateway leads; otherwise empty
     * @hidden
     */
    public String noLeaderReport() {
        return gateways == null ? "" : gateways.noLeaderReport();
    }

    /**
     * Internal: for callers that report outages. From this call on, polls keep connecting to the sequencer, and to a
     * gateway that was needed but unreachable, even if no call waits for them.
     *
     * @return the sequencer or the gateway while that server has no session with this client; otherwise
     *     null
     * @hidden
     */
    public Server unreachableServer() {
        if (leases != null && (isClosed || !leases.checkSession())) {
            return Server.SEQUENCER;
        }
        return gateways != null && (isClosed || !gateways.checkSessions() || fetches.isAnyMissed())
                ? Server.GATEWAY
                : null;
    }

    /**
     * Returns the partition that has a resource.
     *
     * @param resource the resource name
     * @return its index among the configured gateways; 0 if there is only one, or none
     */
    public int partitionOf(final String resource) {
        return gateways == null ? 0 : gateways.indexOf(resource);
    }

    /**
     * Internal: gives the thread-safe API access to the lease engine.
     *
     * @return the sequencer calls
     * @hidden
     */
    public LeaseCalls leaseCalls() {
        return leases();
    }

    /**
     * Internal: for callers that sleep between polls.
     *
     * @return whether requests wait for responses to earlier ones, so that a long sleep would lower the throughput
     * @hidden
     */
    public boolean hasBacklog() {
        return leases != null && leases.link().engine().hasBacklog() || gateways != null && gateways.hasBacklog();
    }

    /**
     * Internal: gives the thread-safe API access to the writers of a resource's partition.
     *
     * @param resource the resource name
     * @return the link to its gateway
     * @hidden
     */
    public GatewayLink gatewayLink(final String resource) {
        checkGateway();
        return gateways.of(resource);
    }

    /**
     * Internal: for callers that supervise the sessions themselves.
     *
     * @return the links to the gateways of all partitions, in order
     * @hidden
     */
    public List<GatewayLink> gatewayLinks() {
        checkGateway();
        return gateways.all();
    }

    /**
     * Internal: gives the thread-safe API access to reads and follows.
     *
     * @return the links that carry them
     * @hidden
     */
    public FetchLinks fetchLinks() {
        checkGateway();
        return fetches;
    }

    /**
     * Internal: returns the measured delay of a direct connection.
     *
     * @return the delay, which stays 0 over IPC and through a proxy
     * @hidden
     */
    public LinkDelay directDelay() {
        return link.delay();
    }

    /**
     * {@return whether a gateway is configured} Internal.
     *
     * @hidden
     */
    public boolean hasGateway() {
        return gateways != null;
    }

    private void checkGateway() {
        if (isClosed || gateways == null) {
            throw new IllegalStateException(
                    isClosed ? "The client is closed." : "The client has no gateway. Use ClientConfig.withGateway.");
        }
    }

    /**
     * Ends the sessions, after waiting up to three seconds for unanswered releases and interrupted acquires. Other leases
     * run on until they are released or expire. The interrupt flag is preserved.
     */
    @Override
    public void close() {
        thread.enterAlone();
        final boolean wasInterrupted = Thread.interrupted();
        try {
            isClosed = true;
            CloseHelper.quietCloseAll(fetches, gateways, leases, link, relay, ownHosts, source);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
            thread.exit(true);
        }
    }
}
