package io.fencegate.assembly.host;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.ConfigurationException;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.control.ControlClient;
import io.fencegate.assembly.control.ControlSealing;
import io.fencegate.assembly.control.ControlServer;
import io.fencegate.assembly.control.HostList;
import io.fencegate.assembly.control.HostReports;
import io.fencegate.assembly.control.HostSlot;
import io.fencegate.assembly.control.HostState;
import io.fencegate.assembly.control.Message;
import io.fencegate.assembly.control.Request;
import io.fencegate.assembly.directory.ServerEndpoints;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.restore.FloorReport;
import io.fencegate.assembly.role.OwnAddress;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.assembly.secret.StoredSealing;
import io.fencegate.assembly.secret.StoredSealing.Role;
import io.fencegate.assembly.threads.Pinning;
import io.fencegate.client.connection.address.GatewayAddress;
import io.fencegate.client.connection.address.HostPort;
import io.fencegate.transport.link.Sealing;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Keeps the {@link Servers} of {@code fencegate server} in step with the cluster's host list, which is changed through
 * its control port. The process and its proxy outlive a resize.
 *
 * <p>Runs on the main thread, except for {@link #statusFields}.
 */
public final class HostServer {
    private static final Duration PROXY_CHECK_INTERVAL = Duration.ofSeconds(1);

    /** A host that has left goes on showing clients the new list, for this many seconds after the new hosts serve. */
    private static final int LINGER_SECONDS = 3;

    private static final int LINGER_SECONDS_MAX = 30;

    private final HostSetup setup;
    private final Components components;
    private final SealKeyFile keyFile;
    private final FloorReport floor;
    private final Optional<String> bindAddress;
    private ControlClient client;
    private volatile ClusterHost host;

    /** Null unless the host takes part in changes. */
    private volatile ControlHandler steps;

    private int secondsRemoved;
    private int secondsServed;

    /** Starts nothing, and waits until this host's name resolves. */
    public HostServer(final Plan plan, final List<String> listedHosts, final Components components) {
        if (plan.configuration().get(Settings.TOKENS_ISSUER).isExternal()) {
            throw new ConfigurationException("fencegate server grants its own tokens, but tokens.issuer="
                    + plan.configuration().text(Settings.TOKENS_ISSUER)
                    + "; for external tokens, run fencegate gateway");
        }
        this.components = components;
        setup = new HostSetup(plan, listedHosts, components.listener());
        keyFile = SealKeyFile.configured(plan.configuration())
                .orElseThrow(() -> new ConfigurationException("pass --secret with the cluster's secret file. For a new"
                        + " cluster, create it once with: fencegate server secret FILE"));
        floor = new FloorReport(plan.directory());
        bindAddress = OwnAddress.awaitOfNode(plan.configuration(), Settings.SEQUENCER_MEMBERS, setup.node(), components)
                .get(Settings.BIND_ADDRESS);
    }

    /**
     * Starts the servers, and waits until they are ready. That includes waiting to be added to the cluster.
     *
     * @param proxy is checked during that wait, so that a resize can refuse this host
     * @param report returns the status report of this process
     * @return the client settings that reach the cluster
     */
    public ServerEndpoints start(
            final Optional<Pinning> pinning, final Optional<HostProxy> proxy, final Supplier<byte[]> report) {
        // 1. Compare this host with the others, and find its place.
        final Sealing sealing = StoredSealing.open(setup.configuration(), setup.directory(), Role.SEQUENCER);
        openControlPort(new ControlSealing(sealing, keyFile), report);
        HostChecks.run(setup, new HostReports(sealing), components);
        host = components.add(new ClusterHost(setup, pinning, proxy, components));
        requireMember();
        proxy.ifPresent(HostProxy::check);
        // 2. Start the servers, once the other hosts do not show that this one must wait.
        if (setup.canChange()) {
            followChanges();
        } else {
            host.run();
        }
        while (!components.await(this::hasStarted, PROXY_CHECK_INTERVAL)) {
            proxy.ifPresent(HostProxy::check);
        }
        components.addTask(this::stopIfRemoved);
        new HostFiles(setup.directory()).onStarted(host.slot());
        return HostEndpoints.overUdp(setup.configurationOf(host.slot().list()));
    }

    /** Returns the fields of the status report from which others learn the token floor and the current hosts. */
    public Map<String, String> statusFields() {
        final Map<String, String> fields = new HashMap<>();
        floor.putInto(fields);
        Optional.ofNullable(host).flatMap(ClusterHost::nodes).ifPresent(nodes -> fields.putAll(nodes.statusFields()));
        if (host == null || !setup.canChange()) {
            return fields;
        }
        final HostState state = host.state();
        final HostList list = state.list();
        if (list.order() > 0) {
            final Configuration current = setup.configurationOf(list);
            fields.put("sequencer", list.membersText());
            fields.put("gateway", GatewayAddress.ofChannel(current.get(Settings.CLIENT_GATEWAY_CHANNEL)));
        }
        if (state.hasCluster()) {
            fields.put("cluster", Long.toHexString(list.cluster()));
            fields.put("hostsVersion", Long.toString(list.order()));
            state.plan(state.decided())
                    .or(() -> state.plans().stream().reduce((older, newer) -> newer))
                    .ifPresent(plan -> fields.put("nextHosts", plan.membersText()));
        }
        return fields;
    }

    private boolean hasStarted() {
        requireMember();
        return host.nodes().filter(HostNodes::isStarted).isPresent();
    }

    /** It opens before the checks, so that of two hosts that start together, at least one sees the other. */
    private void openControlPort(final Sealing sealing, final Supplier<byte[]> report) {
        final HostSlot slot = new HostFiles(setup.directory()).slot().orElseGet(setup::givenSlot);
        final HostPort own = HostPort.parse("member", slot.address(), 0);
        client = new ControlClient(keyFile::live, sealing);
        components.add(new ControlServer(
                bindAddress.orElse(own.host()),
                own.port(),
                keyFile::live,
                sealing,
                this::handle,
                report,
                setup.listener()));
    }

    private Message handle(final Request request, final Message message) {
        final ControlHandler current = steps;
        if (current == null) {
            throw new AssemblyException(
                    FailureKind.UNREACHABLE,
                    setup.canChange() ? "is starting or stopping" : "runs without cluster.members");
        }
        return current.handle(request, message);
    }

    private void followChanges() {
        final ResizeFiles resize = new ResizeFiles(setup.directory());
        final ListFollower follower = new ListFollower(host, resize, client);
        final JournalCopy copy =
                new JournalCopy(resize, StoredSealing.open(setup.configuration(), setup.directory(), Role.GATEWAY));
        final ControlHandler handler =
                components.add(new ControlHandler(host, follower, resize, new Preflight(setup, client), copy));
        steps = handler;
        components.<AutoCloseable>add(() -> steps = null);
        components
                .add(new HostWatch(setup, host, follower, client, handler::idleNs))
                .start();
    }

    private void requireMember() {
        host.rethrowFailure();
        final Optional<HostList> removal = host.removal();
        if (removal.isPresent()) {
            throw host.refusalOf(removal.get());
        }
    }

    /** Runs once a second. */
    private void stopIfRemoved() {
        host.rethrowFailure();
        final Optional<HostList> removal = host.removal();
        if (removal.isEmpty()) {
            return;
        }
        final boolean isServed = secondsServed > 0
                || client.statesOf(removal.get().members()).values().stream()
                        .anyMatch(state -> state.status() == HostState.Status.READY);
        secondsServed += isServed ? 1 : 0;
        if (secondsServed > LINGER_SECONDS || ++secondsRemoved > LINGER_SECONDS_MAX) {
            components.requestStop();
        }
    }
}
