package io.fencegate.client.connection;

import io.aeron.driver.MediaDriver;
import io.aeron.exceptions.StorageSpaceException;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.EmbeddedDriver;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.connection.address.GatewayDiscovery;
import io.fencegate.client.connection.address.GatewayWatch;
import io.fencegate.client.connection.address.HostLookup;
import io.fencegate.client.connection.address.HostTracker;
import io.fencegate.client.connection.address.LocalEndpoints;
import io.fencegate.client.connection.engine.loop.ClientSource;
import io.fencegate.client.connection.engine.loop.LossReason;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.gateway.GatewayPlace;
import io.fencegate.client.lease.PendingDescribe;
import io.fencegate.client.link.AeronLink;
import io.fencegate.client.link.CallTimer;
import io.fencegate.client.link.DriverWait;
import io.fencegate.client.link.JvmFlags;
import io.fencegate.client.link.Libraries;
import io.fencegate.client.link.OutOfMemory;
import io.fencegate.client.link.ResponseWait;
import io.fencegate.client.link.ServerList;
import io.fencegate.client.login.Login;
import io.fencegate.client.login.LoginFile;
import io.fencegate.client.sequencer.SequencerLink;
import io.fencegate.core.grant.ResourceName;
import io.fencegate.transport.driver.ErrorTexts;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;

/** Turns a connection string into a polling client. Used on the connection's thread. */
final class Connector implements ClientSource {
    private static final long RECHECK_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** A discovery blocks the connection's thread, so it is repeated rather than long. */
    private static final Duration DISCOVERY_TIMEOUT = Duration.ofSeconds(2);

    private final long clientId = new SecureRandom().nextLong();
    private final ConnectionString url;
    private final long timeoutNs;
    private final boolean needsSequencer;
    private final Path directory;
    private final Login login;
    private volatile LocalEndpoints local;
    private volatile NotReachableException connectFailure;
    private MediaDriver driver;

    /** It outlives a client, because the configured hosts may all be gone when the next one connects. */
    private HostTracker hosts;

    private List<String> trackedServers;

    /** Kept between attempts, because a driver whose clock is off shows only by a heartbeat that advances. */
    private AeronLink driverProbe;

    private String probedDirectory;
    private long checkedNs = System.nanoTime();
    private boolean isReset;
    private volatile Throwable driverError;
    private volatile String gateway;

    /** Whether the hosts are still to be asked for the gateways. */
    private volatile boolean isDiscovering;

    /** Null unless the hosts have reported that there is no gateway. */
    private GatewayWatch gatewayWatch;

    /** Once a node has shown a gateway, another that knows none proves nothing. */
    private boolean isGatewayRequired;

    Connector(final ConnectionString url, final Duration timeout, final boolean needsSequencer) {
        if (needsSequencer) {
            Libraries.checkClusterClient();
        }
        if (!url.isLocal() && url.aeronDirectory().isEmpty()) {
            Libraries.checkDriver();
        }
        this.needsSequencer = needsSequencer;
        this.url = url;
        this.timeoutNs = timeout.toNanos();
        this.directory = url.directory().orElseGet(() -> LocalEndpoints.defaultDirectory(System.getenv()));
        this.login = loginOf(url);
        this.isDiscovering = url.isGatewayDiscovered();
        this.isGatewayRequired = url.hasGatewayParameter();
    }

    /** Retries until the timeout while the local server is not up, or a host does not resolve. */
    @Override
    public FencegateClient connect() {
        final long startNs = System.nanoTime();
        // The first attempt ends by the client's own timeout, whose exception is more specific.
        long limitNs = Long.MAX_VALUE;
        while (true) {
            try {
                local = url.isLocal() ? LocalEndpoints.read(directory) : null;
                final FencegateClient client = connectWith(checkedConfig(local));
                return needsSequencer ? awaitSequencer(client, startNs, limitNs) : client;
            } catch (final NotReachableException failure) {
                if (isPermanent(failure) || System.nanoTime() - startNs >= timeoutNs) {
                    throw failure;
                }
            }
            limitNs = timeoutNs + RECHECK_NS;
            LockSupport.parkNanos(RETRY_NS);
        }
    }

    private FencegateClient connectWith(final ClientConfig config) {
        final List<String> servers = Arrays.asList(config.ingressEndpoints(), config.gatewayChannel());
        if (!servers.equals(trackedServers)) {
            CloseHelper.close(hosts);
            hosts = FencegateClient.newHostTracker(config, HostTracker.CLIENT_INTERVAL);
            trackedServers = servers;
        }
        return FencegateClient.connect(config, hosts);
    }

    @Override
    public void connectLater() {
        if (!url.isLocal()) {
            checkNamesSequencer(null);
        }
        gateway = url.gatewayChannel().orElse(null);
        isReset = true;
        checkedNs = System.nanoTime() - RECHECK_NS;
    }

    @Override
    public NotReachableException connectFailure() {
        return connectFailure;
    }

    @Override
    public long clientId() {
        return clientId;
    }

    private boolean isPermanent(final NotReachableException failure) {
        final boolean isLocated = local != null || !url.isLocal();
        return failure.getCause() instanceof IOException || needsSequencer && isLocated && sequencerOf(local) == null;
    }

    private FencegateClient awaitSequencer(final FencegateClient client, final long startNs, final long limitNs) {
        try {
            final PendingDescribe probe = client.offerDescribe(ResourceName.PROBE);
            while (probe.state() == null) {
                if (client.poll() == 0) {
                    LockSupport.parkNanos(POLL_NS);
                }
                if (System.nanoTime() - startNs > limitNs || hasDriverFailed() || hasMoved()) {
                    throw new NotReachableException(
                            "The sequencer did not respond in time: unreachable=sequencer endpoints="
                                    + sequencerOf(local) + ". Check that its nodes are running"
                                    + (url.isLocal()
                                            ? "."
                                            : ", and can reach this client. " + SequencerLink.NAT_ADVICE),
                            client.loginRefusal());
                }
            }
        } catch (final LeaseRefusedException ignored) {
            // Any response proves the address and the login.
        } catch (final RuntimeException | LinkageError failure) {
            client.close();
            if (failure instanceof NotReachableException) {
                checkHosts(sequencerOf(local), failure);
            }
            throw failure;
        }
        return client;
    }

    /** A restarted {@code fencegate up} picks new sequencer ports. The client follows a cluster by itself. */
    private boolean hasMoved() {
        if (local == null || System.nanoTime() - checkedNs < RECHECK_NS || hosts != null && hosts.isFollowing()) {
            return false;
        }
        checkedNs = System.nanoTime();
        try {
            return !LocalEndpoints.read(directory).equals(local);
        } catch (final NotReachableException stillDown) {
            return false;
        }
    }

    @Override
    public FencegateClient reconnectIfMoved() {
        if (isReset ? System.nanoTime() - checkedNs < RECHECK_NS : !hasMoved()) {
            return null;
        }
        try {
            final LocalEndpoints found = url.isLocal() ? LocalEndpoints.read(directory) : null;
            final ClientConfig config = checkedConfig(found);
            checkDriver(config);
            final FencegateClient client = connectWith(config);
            local = found;
            isReset = false;
            connectFailure = null;
            return client;
        } catch (final NotReachableException stillDown) {
            connectFailure = stillDown;
            return null;
        } finally {
            checkedNs = System.nanoTime();
        }
    }

    @Override
    public boolean hasFailed() {
        return hasDriverFailed() || gatewayWatch != null && gatewayWatch.poll();
    }

    private boolean hasDriverFailed() {
        if (driverError instanceof LinkageError permanent && !OutOfMemory.isCauseOf(permanent)) {
            throw permanent;
        }
        return driverError != null;
    }

    @Override
    public LossReason failureReason() {
        return driverError == null ? LossReason.GATEWAY_ADDED : ClientSource.super.failureReason();
    }

    @Override
    public void reset() {
        CloseHelper.quietClose(driver);
        driver = null;
        driverError = null;
        isReset = true;
        isDiscovering |= gatewayWatch != null;
        isGatewayRequired |= gatewayWatch != null && gatewayWatch.hasFound();
        gatewayWatch = null;
    }

    private String sequencerOf(final LocalEndpoints found) {
        return found != null ? found.sequencer() : url.sequencerEndpoints().orElse(null);
    }

    private void checkNamesSequencer(final LocalEndpoints found) {
        if (needsSequencer && sequencerOf(found) == null) {
            throw new NotReachableException(
                    (found != null ? LocalEndpoints.file(directory) : "The connection string")
                            + " names no sequencer. Give its hosts in the connection string, or connect with a"
                            + " LockService.",
                    null);
        }
    }

    private ClientConfig checkedConfig(final LocalEndpoints found) {
        checkNamesSequencer(found);
        final String sequencer = sequencerOf(found);
        final ServerList current = hosts == null ? ServerList.CONFIGURED : hosts.current();
        // The reply address is chosen by the route to a node, so one of them must resolve first.
        if (needsSequencer && !HostLookup.isAnyKnown(current.sequencerOr(sequencer))) {
            checkHosts(sequencer, null);
        }
        if (isDiscovering) {
            final Duration timeout = Duration.ofNanos(Math.min(timeoutNs, DISCOVERY_TIMEOUT.toNanos()));
            gateway =
                    GatewayDiscovery.find(sequencer, timeout, isGatewayRequired).orElse(null);
            gatewayWatch = gateway == null ? new GatewayWatch(sequencer) : null;
            isDiscovering = false;
        }
        final ClientConfig config = config(Optional.ofNullable(found), sequencer);
        if (gateway != null && current.gateway() == null && !HostLookup.isAnyMemberKnown(gateway)) {
            checkHosts(gateway, null);
        }
        return config;
    }

    /** Throws at once if no media driver runs. A connect would wait for one, and so block every call and the close. */
    private void checkDriver(final ClientConfig config) {
        if (driver != null) {
            return;
        }
        JvmFlags.check();
        if (!config.aeronDirectoryName().equals(probedDirectory)) {
            driverProbe = new AeronLink(config.aeronDirectoryName(), config.connectTimeoutNs());
            probedDirectory = config.aeronDirectoryName();
        }
        try {
            driverProbe.await(new CallTimer(() -> 0), 0);
            probedDirectory = null;
        } finally {
            driverProbe.close();
        }
    }

    private ClientConfig config(final Optional<LocalEndpoints> found, final String sequencer) {
        final String aeronDirectory = url.aeronDirectory()
                .map(Path::toString)
                .or(() -> found.map(LocalEndpoints::aeronDirectory))
                .orElseGet(this::embeddedDriver);
        gateway = url.gatewayChannel()
                .or(() -> found.map(LocalEndpoints::gateway))
                .orElse(url.isGatewayDiscovered() ? gateway : null);
        final ClientConfig config = configOf(url, aeronDirectory, clientId, timeoutNs)
                .withGateway(gateway)
                .withLogin(login);
        return needsSequencer
                ? config.withSequencer(
                        sequencer, url.replyChannel().orElseGet(() -> HostLookup.replyChannel(sequencer)))
                : config;
    }

    private String embeddedDriver() {
        if (driver == null) {
            try {
                driver = EmbeddedDriver.launchOn(this::newDriverThread);
            } catch (final Exception failure) {
                if (!mayPass(failure)) {
                    throw failure;
                }
                throw new NotReachableException(
                        "Cannot start the embedded media driver: unreachable=mediaDriver cause=\"" + failure
                                + "\". Check the space and the permissions of /dev/shm or, if that is read-only, of"
                                + " java.io.tmpdir.",
                        failure);
            }
        }
        return driver.aeronDirectoryName();
    }

    /** Space, permissions and file descriptors may come back. Aeron's settings are fixed for the life of the JVM. */
    private static boolean mayPass(final Throwable failure) {
        return failure instanceof IOException
                || failure instanceof StorageSpaceException
                || ErrorTexts.isDirectoryFailure(failure)
                || failure.getCause() != null && mayPass(failure.getCause());
    }

    private Thread newDriverThread(final Runnable runner) {
        final Thread thread = new Thread(runner);
        thread.setUncaughtExceptionHandler((dead, error) -> driverError = error);
        return thread;
    }

    private static void checkHosts(final String addresses, final Throwable cause) {
        final Set<String> unknown = HostLookup.unknownHosts(addresses);
        if (!unknown.isEmpty()) {
            throw new NotReachableException(
                    "Cannot resolve " + String.join(", ", unknown) + ". Check the hosts in the connection string.",
                    cause);
        }
    }

    static Login loginOf(final ConnectionString url) {
        final Login given =
                url.credentialsFile().map(Connector::readLogin).or(url::login).orElse(Login.NONE);
        return url.isSignatureRequired() ? given : given.acceptingUnsignedServers();
    }

    /** Returns the settings that do not depend on the transport. */
    static ClientConfig configOf(
            final ConnectionString url, final String aeronDirectory, final long clientId, final long timeoutNs) {
        final ClientConfig config = ClientConfig.of(aeronDirectory)
                .withClientId(clientId)
                .withTimeouts(timeoutNs, Math.min(timeoutNs, ClientConfig.ATTEMPT_TIMEOUT_DEFAULT_NS), timeoutNs / 2);
        return url.label().map(config::withLabel).orElse(config);
    }

    private static Login readLogin(final Path file) {
        try {
            return LoginFile.read(file);
        } catch (final IOException unreadable) {
            throw new IllegalArgumentException("Cannot read credentials=" + file + ": " + unreadable, unreadable);
        }
    }

    @Override
    public ResponseWait newResponseWait() {
        return driver != null && needsSequencer && isGatewayReplicated() ? DriverWait.of(driver) : null;
    }

    private boolean isGatewayReplicated() {
        return gateway != null
                && GatewayPlace.partitions(gateway).stream()
                        .allMatch(channel -> !GatewayPlace.of(channel).members().isEmpty());
    }

    @Override
    public boolean hasGateway() {
        // A local server that has not been found yet will name its gateway.
        return isDiscovering || gateway != null || url.isLocal() && local == null;
    }

    @Override
    public boolean hasSequencer() {
        return needsSequencer;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(hosts, driver);
    }
}
