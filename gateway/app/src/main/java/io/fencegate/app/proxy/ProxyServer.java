package io.fencegate.app.proxy;

import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.lifecycle.ProcessHalt;
import io.fencegate.app.output.ServerLog;
import io.fencegate.assembly.config.ClientSettings;
import io.fencegate.assembly.config.ClusterSecret;
import io.fencegate.assembly.config.ClusterSettings;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.ConfigurationException;
import io.fencegate.assembly.config.Setting;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.control.HostReports;
import io.fencegate.assembly.control.ProxyState;
import io.fencegate.assembly.directory.ServerEndpoints;
import io.fencegate.assembly.driver.ProxyCountersFile;
import io.fencegate.assembly.host.HostProxy;
import io.fencegate.assembly.host.TcpPort;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Preset;
import io.fencegate.assembly.plan.Role;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.connection.address.HostPort;
import io.fencegate.client.login.Login;
import io.fencegate.proxy.Proxy;
import io.fencegate.proxy.ProxyConfig;
import io.fencegate.proxy.engine.ClientBackend;
import io.fencegate.proxy.metrics.ProxyCounter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.agrona.CloseHelper;
import org.slf4j.event.Level;

/**
 * Runs a proxy: launches it, publishes its counters, and launches it again on the same port when its servers have moved
 * other than by a change of a cluster's hosts.
 * Beside the servers of {@code fencegate server} it does so after a failure too, which otherwise halts the process.
 *
 * <p>Runs on the main thread.
 */
public final class ProxyServer implements HostProxy {
    /** The names are those that {@code status} and the health checks show. */
    private enum Readiness {
        STARTING,
        READY,
        NO_SEQUENCER,
        NO_GATEWAY,
        STOPPING
    }

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** How long the start waits for the servers, so that a health check right after it passes if they run. */
    private static final Duration CONNECT_WAIT = Duration.ofSeconds(3);

    private final Plan plan;
    private final Components components;
    private final Configuration configuration;
    private final Login login;

    /** Its faults must not stop the servers beside it, so it is launched again until its files and port can be used. */
    private final boolean isRestarted;

    private final ProxyThreads threads = new ProxyThreads(this::onFailure);
    private volatile Throwable failure;
    private volatile ProxyState state = ProxyState.USABLE;

    /** What the last check has made of the certificate. */
    private ProxyState onceStarted = ProxyState.USABLE;

    private ProxyConfig config;
    private ProxyCountersFile counters;

    /** Null while it does not listen. */
    private Proxy proxy;

    private Map<Setting<?>, String> servers = Map.of();
    private Readiness readiness = Readiness.STARTING;
    private String lastWarning;

    private ProxyServer(final Plan plan, final Components components) {
        this.plan = plan;
        this.components = components;
        isRestarted = plan.preset() == Preset.SERVER;
        configuration = isRestarted ? ProxySettings.withinFileLimit(plan.configuration()) : plan.configuration();
        ProxySettings.requireSequencerTokens(configuration);
        if (plan.runs(Role.GATEWAY)) {
            ProxySettings.requireFitForOwnServers(configuration);
        }
        config = ProxySettings.read(configuration, ProxySettings.port(configuration));
        // The operator's login is for check-ins, and is not passed on to the proxy's anonymous clients.
        final boolean isOperators = configuration
                .get(Settings.CLIENT_CREDENTIALS_FILE)
                .flatMap(ClusterSecret::read)
                .isPresent();
        // A proxy's host may lack the secret file that a shared configuration names.
        login = isRestarted || isOperators || ClusterSettings.isLoginDerived(configuration)
                ? Login.NONE
                : ClientSettings.login(configuration);
        if (isRestarted) {
            return;
        }
        try {
            config.checkTlsFiles();
        } catch (final IllegalArgumentException unusable) {
            throw new ConfigurationException(unusable.getMessage());
        }
    }

    /**
     * Validates the settings, and starts nothing.
     *
     * @return empty if the plan runs no proxy
     * @throws ConfigurationException if they are invalid
     */
    public static Optional<HostProxy> of(final Plan plan, final Components components) {
        return plan.runs(Role.PROXY) ? Optional.of(new ProxyServer(plan, components)) : Optional.empty();
    }

    /** Checks the TLS files and the port, and logs what is in the way. */
    @Override
    public void check() {
        // Clients know a proxy that listens on every address by the host's name in its cluster.
        final String ownHost =
                HostPort.parse("member", plan.ownAddresses().getFirst(), 0).host();
        try {
            config.checkTlsFiles();
            final boolean isWildcard = config.listen().getAddress().isAnyLocalAddress();
            final boolean isNamed = config.isCertifiedFor(isWildcard ? ownHost : ProxySettings.host(configuration));
            onceStarted = isNamed ? ProxyState.USABLE : ProxyState.UNNAMED;
            TcpPort.requireFree(config.listen());
            state = onceStarted;
        } catch (final IllegalArgumentException | AssemblyException unusable) {
            state = ProxyState.blockedBy(unusable.getMessage());
            warn("the proxy cannot start: " + unusable.getMessage());
        }
    }

    @Override
    public ProxyState state() {
        return state;
    }

    /**
     * Starts to listen as soon as the servers' addresses are known, even if they are down.
     *
     * @return the address, as {@code host:port} with the bound port
     * @throws ConfigurationException if a TLS file is unusable, or the address cannot be bound
     */
    @Override
    public String launch(final ServerEndpoints own) {

        final ProxyTarget target = new ProxyTarget(plan.withConfiguration(configuration), own, components);
        counters = ProxyCountersFile.create(configuration, plan.directory(), components);
        components.<AutoCloseable>add(this::stop);
        if (isRestarted) {
            follow(target);
        } else {
            start(awaitAddresses(target));
        }
        components.await(() -> proxy == null || proxy.unreachableServer() == null, CONNECT_WAIT);
        publish();
        components.addTask(() -> follow(target));
        components.addTask(this::publish);
        // The clients of a whole deployment can move nowhere, so its stop closes all connections at once.
        if (!plan.preset().isWholeDeployment()) {
            components.addDrain(this::moveClients);
        }
        return address();
    }

    private Map<Setting<?>, String> awaitAddresses(final ProxyTarget target) {
        Map<Setting<?>, String> addresses = target.current();
        if (addresses.isEmpty()) {
            ServerLog.writeLater(
                    Level.WARN,
                    "the proxy waits for fencegate up: dir=" + plan.directory()
                            + "; for other servers, set client.sequencer.endpoints and client.gateway.channel");
        }
        while (addresses.isEmpty()) {
            publish();
            components.pause(POLL_INTERVAL);
            addresses = target.current();
        }
        return addresses;
    }

    private void start(final Map<Setting<?>, String> addresses) {
        try {
            final Configuration settings = configuration.with(addresses, "the servers");
            ProxySettings.requireSequencerTokens(settings);
            final ClientConfig client = ClientSettings.of(settings, settings.text(Settings.CLIENT_AERON_DIRECTORY))
                    .withLogin(login);
            proxy = threads.launch(() -> Proxy.launch(
                    config,
                    isRestarted
                            ? ClientBackend.connectOnHost(client, HostReports.of(configuration, plan.directory())::ask)
                            : ClientBackend.connect(client),
                    this::onFailure));
        } catch (final IllegalArgumentException | UncheckedIOException unusable) {
            throw new ConfigurationException(unusable.getMessage());
        }
        servers = addresses;
        state = onceStarted;
        config = ProxySettings.read(configuration, proxy.address().getPort());
        ServerLog.writeLater(
                Level.INFO,
                "proxy started: listen=" + address() + " tls=" + config.hasTls() + " loginRequired="
                        + config.loginRequired());
        if (login.principal().isNamed() && !config.loginRequired()) {
            ServerLog.writeLater(
                    Level.WARN,
                    "connections without AUTH have the rights of client.credentials.file: principal="
                            + login.principal().name());
        }
    }

    /** A restarted {@code up} has new ports. A failed launch is repeated, because the cause may be temporary. */
    private void follow(final ProxyTarget target) {
        try {
            if (failure != null) {
                ServerLog.writeLater(
                        Level.ERROR, "the proxy has failed, and starts again: " + FailureText.describe(failure));
                stopAfterFailure();
            }
            final Map<Setting<?>, String> addresses = target.current();
            if (!addresses.isEmpty() && (proxy == null || !addresses.equals(servers) && !proxy.followsCluster())) {
                if (proxy != null) {
                    ServerLog.writeLater(Level.INFO, "the servers have moved, so the proxy closes its connections");
                    stop();
                }
                start(addresses);
            }
        } catch (final ConfigurationException unusable) {
            state = ProxyState.blockedBy(unusable.getMessage());
            warn((isRestarted ? "the proxy cannot start, and keeps trying: " : "the proxy cannot follow its servers: ")
                    + unusable.getMessage());
        } catch (final RuntimeException unexpected) {
            if (!isRestarted || unexpected instanceof Components.StoppedException) {
                throw unexpected;
            }
            failure = unexpected;
        }
    }

    /** Any thread. */
    private void onFailure(final Throwable cause) {
        if (isRestarted) {
            failure = cause;
        } else {
            ProcessHalt.halt(ExitCode.IMPOSSIBLE, "role=proxy", cause);
        }
    }

    private boolean moveClients() {
        if (proxy == null || proxy.moveClients(Duration.ofSeconds(1))) {
            return true;
        }
        warn("the proxy closes its connections gradually; a second signal stops it at once");
        changeTo(Readiness.STOPPING);
        publish();
        return false;
    }

    private void stopAfterFailure() {
        CloseHelper.quietClose(this::stop);
        failure = null;
    }

    private void stop() {
        final Proxy stopped = proxy;
        proxy = null;
        CloseHelper.close(stopped);
    }

    /** A stuck event loop stops the heartbeat, and so fails the liveness check. */
    private void publish() {
        if (proxy != null && !proxy.isRunning()) {
            return;
        }
        if (readiness != Readiness.STOPPING) {
            changeTo(currentReadiness());
        }
        final Map<String, Object> values = new LinkedHashMap<>();
        values.put("READINESS", readiness);
        values.put("LISTEN", address());
        values.put("CONNECTIONS_MAX", config.connections());
        for (final ProxyCounter counter : ProxyCounter.values()) {
            values.put(counter.name(), proxy == null ? 0 : proxy.counter(counter));
        }
        try {
            counters.write(values);
        } catch (final IOException | AssemblyException unwritable) {
            warn("the proxy cannot publish its counters: " + FailureText.reason(unwritable));
        }
    }

    private Readiness currentReadiness() {
        if (proxy == null) {
            return Readiness.STARTING;
        }
        return switch (proxy.unreachableServer()) {
            case null -> Readiness.READY;
            case "sequencer" -> Readiness.NO_SEQUENCER;
            default -> Readiness.NO_GATEWAY;
        };
    }

    private void changeTo(final Readiness next) {
        if (next != readiness) {
            ServerLog.writeLater(Level.INFO, "the proxy's state has changed: readiness=" + next);
            readiness = next;
        }
    }

    /** Logs a recurring problem once. */
    private void warn(final String message) {
        if (!message.equals(lastWarning)) {
            ServerLog.writeLater(Level.WARN, message);
            lastWarning = message;
        }
    }

    private String address() {
        return ProxySettings.host(configuration) + ":" + config.listen().getPort();
    }
}
