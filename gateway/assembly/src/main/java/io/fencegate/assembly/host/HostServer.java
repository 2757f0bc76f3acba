package io.fencegate.assembly.host;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.control.ControlClient;
import io.fencegate.assembly.control.ControlServer;
import io.fencegate.assembly.control.HostList;
import io.fencegate.assembly.control.HostState;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.ServerEndpoints;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.role.OwnAddress;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.assembly.secret.StoredSealing;
import io.fencegate.assembly.secret.StoredSealing.Role;
import io.fencegate.assembly.threads.Pinning;
import io.fencegate.client.connection.address.GatewayAddress;
import io.fencegate.client.connection.address.HostPort;
import io.fencegate.core.grant.SealKey;
import io.fencegate.transport.link.Sealing;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * What {@code fencegate server} runs: a sequencer node and a gateway member, a control port through which the cluster
 * changes its hosts, and a proxy if there is one. The proxy and the process outlive a resize.
 *
 * <p>Runs on the main thread, except for {@link #statusFields} and {@link #members}.
 */
public final class HostServer {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final int POLLS_PER_PROXY_CHECK = 20;

    /** A host that has left goes on showing clients the new list, for this many seconds after the new hosts serve. */
    private static final int LINGER_SECONDS = 3;

    private static final int LINGER_SECONDS_MAX = 30;

    private final HostSetup setup;
    private final Components components;
    private final SealKey.Source keys;
    private Sealing sealing;
    private ControlClient client;
    private volatile Host host;
    private int secondsRemoved;
    private int secondsServed;

    /** Starts nothing. The settings must name a seal key. */
    public HostServer(final HostSetup setup, final Components components) {
        this.setup = setup;
        this.components = components;
        keys = SealKeyFile.configured(setup.configuration()).orElseThrow()::live;
    }

    /**
     * Starts the host, and waits until it is ready. That includes waiting to be added to the cluster.
     *
     * @param proxy is checked during that wait, so that a resize can refuse this host, and started after it
     * @return the client settings that reach the cluster
     */
    public ServerEndpoints start(final Optional<HostProxy> proxy) {
        // 1. Lock the data directory, validate the cores, and find this host's place.
        components.add(DataDirectory.lock(setup.directory(), "server"));
        sealing = StoredSealing.open(setup.configuration(), setup.directory(), Role.SEQUENCER);
        client = new ControlClient(keys, sealing);
        final Optional<Pinning> pinning = Pinning.ofMember(setup.configuration(), setup.node());
        host = components.add(new Host(setup, pinning, proxy, components));
        requireMember();
        proxy.ifPresent(HostProxy::check);

        // 2. Start the servers, once the other hosts do not show that this one must wait.
        if (setup.canChange()) {
            followChanges();
        } else {
            host.run();
        }
        awaitServers(proxy);
        components.addTask(this::stopIfRemoved);
        new HostFiles(setup.directory()).onStarted(host.slot());

        // 3. Start the proxy, and place the threads.
        final ServerEndpoints endpoints =
                HostEndpoints.overUdp(setup.configurationOf(host.slot().list()));
        final Optional<String> listen = proxy.map(own -> own.launch(endpoints));
        pinning.map(Pinning::apply).ifPresent(setup.listener()::onNotice);
        listen.ifPresent(address -> endpoints.with(Settings.PROXY_LISTEN, address));
        return endpoints;
    }

    /** Returns the current hosts. */
    public List<String> members() {
        return (host == null ? setup.givenSlot() : host.slot()).list().members();
    }

    /** Returns the fields of the status report from which clients learn the current hosts. */
    public Map<String, String> statusFields() {
        if (host == null || !setup.canChange()) {
            return Map.of();
        }
        final HostState state = host.state();
        final HostList list = state.list();
        final Map<String, String> fields = new HashMap<>();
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

    private void awaitServers(final Optional<HostProxy> proxy) {
        for (long poll = 1; host.nodes().filter(HostNodes::isStarted).isEmpty(); poll++) {
            requireMember();
            components.checkDuringStartUp();
            if (poll % POLLS_PER_PROXY_CHECK == 0) {
                proxy.ifPresent(HostProxy::check);
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }

    private void followChanges() {
        final ResizeFiles resize = new ResizeFiles(setup.directory());
        final ListFollower follower = new ListFollower(host, resize, client);
        final JournalCopy copy =
                new JournalCopy(resize, StoredSealing.open(setup.configuration(), setup.directory(), Role.GATEWAY));
        final ControlHandler handler =
                components.add(new ControlHandler(host, follower, resize, new Preflight(setup, client), copy));
        final HostPort own = HostPort.parse("member", host.slot().address(), 0);
        final Configuration bound =
                OwnAddress.awaitOfNode(setup.configuration(), Settings.SEQUENCER_MEMBERS, setup.node(), components);
        components.add(new ControlServer(
                bound.get(Settings.BIND_ADDRESS).orElse(own.host()),
                own.port(),
                keys,
                sealing,
                handler::handle,
                setup.listener()));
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
