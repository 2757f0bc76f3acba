package io.fencegate.assembly;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.directory.PartitionDirectories;
import io.fencegate.assembly.directory.ServerEndpoints;
import io.fencegate.assembly.driver.DriverFiles;
import io.fencegate.assembly.driver.Drivers;
import io.fencegate.assembly.init.StartChecks;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.registry.RuleFollower;
import io.fencegate.assembly.registry.SequencerRegistry;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.role.Creation;
import io.fencegate.assembly.role.GatewayMembers;
import io.fencegate.assembly.role.Gateways;
import io.fencegate.assembly.role.LocalGateways;
import io.fencegate.assembly.role.NodeGuard;
import io.fencegate.assembly.role.OwnAddress;
import io.fencegate.assembly.role.Sequencers;
import io.fencegate.assembly.secret.Admissions;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.assembly.threads.Pinning;
import io.fencegate.cluster.login.LoginConfig;
import io.fencegate.core.grant.SealKey;
import io.fencegate.journal.Floor;
import io.fencegate.storage.Gateway;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The servers of one process: a role, or a combination of roles. Each {@code start} method returns once its servers are
 * ready, with the client settings that reach them. If it throws an {@link AssemblyException}, what it has started stays
 * in the {@link Components}. Closing those stops the servers in reverse order.
 *
 * <p>Runs on the main thread.
 */
public final class Deployment {
    private final Configuration configuration;
    private final Path directory;
    private final AssemblyListener listener;
    private final Components components;

    /** Starts a proxy in front of the servers of this process. The proxy's module is no dependency of this one. */
    @FunctionalInterface
    public interface ProxyLauncher {
        /** Starts the proxy, adds it to the components, and returns its address as {@code host:port}. */
        String launch(ServerEndpoints servers);
    }

    /**
     * Starts nothing.
     *
     * @param directory the data directory
     * @param components receives everything that is started, and has the listener for its events
     */
    public Deployment(final Configuration configuration, final Path directory, final Components components) {
        this.configuration = configuration;
        this.directory = directory;
        this.components = components;
        listener = components.listener();
    }

    /** Starts the media driver that a single gateway shares with its clients on this host. */
    public ServerEndpoints startDriver() {
        final Optional<Pinning> pinning = Pinning.besideGateway(configuration);
        final ServerEndpoints endpoints = new ServerEndpoints().with(Settings.CLIENT_AERON_DIRECTORY, launchDriver());
        pinning.map(Pinning::keepOffEventLoopCore).ifPresent(listener::onNotice);
        return endpoints;
    }

    /**
     * Starts a sequencer.
     *
     * @param node the index in {@code sequencer.members} of the one node that runs here; empty to run all of them
     */
    public ServerEndpoints startSequencer(final OptionalInt node) {
        // 1. Validate the cores, and find the seal keys and logins.
        final Optional<Pinning> pinning = Pinning.besideGateway(configuration);
        final SealKey.Source keys = sequencerKeys();
        final LoginConfig admission = Admissions.ofSequencer(configuration, components);

        // 2. Start the nodes, each with its own media driver.
        final String ingress;
        if (node.isEmpty()) {
            final Creation creation = new Creation(directory);
            final Path state = DataDirectory.sequencer(directory);
            ingress = Sequencers.launch(
                    configuration, state, keys, admission, () -> creation.require(configuration), components);
            creation.complete();
        } else {
            final Configuration bound =
                    OwnAddress.awaitOfNode(configuration, Settings.SEQUENCER_MEMBERS, node.getAsInt(), components);
            ingress = Sequencers.launchNode(bound, node.getAsInt(), directory, keys, admission, components);
        }
        Admissions.report(admission, listener);

        // 3. Place the threads.
        pinning.map(Pinning::keepOffEventLoopCore).ifPresent(listener::onNotice);
        return new ServerEndpoints().with(Settings.CLIENT_SEQUENCER_ENDPOINTS, ingress);
    }

    /**
     * Starts a single gateway on the running media driver of the data directory.
     *
     * @param floor the operator's token floor, or {@link Floor#NOT_GIVEN}
     * @param checkWait how long to wait for the sequencer's registry before going on without it; empty for no limit
     */
    public ServerEndpoints startGateway(final Floor floor, final Optional<Duration> checkWait) {
        // 1. Validate the data directory and the cores, and find the media driver and the seal keys.
        PartitionDirectories.requireOneGateway(directory);
        if (Settings.isReplicated(configuration)) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "a replicated gateway runs one process for each member; pass --node I,"
                            + " or run all members here with: fencegate up --gateways 3");
        }
        GatewayDirectory.requireSingle(directory);
        final Optional<Pinning> pinning = Pinning.ofSingle(configuration);
        final String aeronDirectory =
                Drivers.directory(configuration, directory).toString();
        final Optional<SealKeyFile> keys = SealKeyFile.ofRole(configuration);

        // 2. Check the journal against the sequencer's registry.
        final StartChecks checks = startChecks(OptionalInt.empty(), checkWait);
        final Floor checked = checks.beforeStart(configuration, directory, List.of(), floor);

        // 3. Start the gateway and its check-ins.
        final Gateway gateway = Gateways.launch(configuration, directory, aeronDirectory, keys, checked, components);
        checks.onStarted(configuration, directory, OptionalInt.empty(), gateway::position, gateway::fenceHighest);
        Gateways.report(gateway, configuration, keys.isPresent(), listener);
        checks.startReports();

        // 4. Watch the media driver, and place the threads.
        DriverFiles.watchShared(Path.of(aeronDirectory), components);
        pinning.map(Pinning::apply).ifPresent(listener::onNotice);
        return new ServerEndpoints()
                .with(Settings.CLIENT_AERON_DIRECTORY, aeronDirectory)
                .with(Settings.CLIENT_GATEWAY_CHANNEL, Gateways.CHANNEL);
    }

    /**
     * Starts one member of a replicated gateway, with its own media driver.
     *
     * @param node its index in {@code gateway.members}
     * @param floor the operator's token floor, or {@link Floor#NOT_GIVEN}
     * @param checkWait how long to wait for the sequencer's registry before going on without it; empty for no limit
     */
    public ServerEndpoints startMember(final int node, final Floor floor, final Optional<Duration> checkWait) {
        // 1. Validate the data directory, the member's address and the cores, and find the seal keys.
        PartitionDirectories.requireOneGateway(directory);
        final Configuration bound = OwnAddress.awaitOfNode(configuration, Settings.GATEWAY_MEMBERS, node, components);
        final GatewayMembers member = GatewayMembers.one(bound, directory, listener, node);
        final Optional<Pinning> pinning = Pinning.ofMember(configuration, node);
        final Optional<SealKeyFile> keys = SealKeyFile.ofRole(configuration);

        // 2. Check the member against the sequencer's registry, and start it and its check-ins.
        final NodeGuard guard = new NodeGuard(List.of(GatewayDirectory.member(directory, node)), NodeGuard.REFOUND);
        if (SequencerRegistry.endpointsOf(configuration).isEmpty()) {
            guard.awaitCurrent(configuration.get(Settings.GATEWAY_MEMBERS), node, "gateway", components);
        }
        final StartChecks checks = startChecks(OptionalInt.of(node), checkWait);
        final String channel = member.launch(keys, floor, checks, Pinning.placement(pinning), components);
        checks.startReports();
        guard.keepOriginal(components);

        // 3. Place the threads.
        pinning.map(Pinning::apply).ifPresent(listener::onNotice);
        return new ServerEndpoints().with(Settings.CLIENT_GATEWAY_CHANNEL, channel);
    }

    /**
     * Starts a media driver, all nodes of the sequencer, and the gateway or all members of each partition. This is what
     * {@code fencegate up} runs.
     *
     * @param floor the operator's token floor, or {@link Floor#NOT_GIVEN}
     * @param replaces whether a gateway that would be refused starts with a new floor instead
     */
    public ServerEndpoints startAll(final Floor floor, final boolean replaces, final Optional<ProxyLauncher> proxy) {
        // 1. Validate the cores, lock and validate the data directory, and find or create the seal key.
        final Optional<Pinning> pinning = Pinning.of(configuration);
        components.add(DataDirectory.lock(directory, "up"));
        final LocalGateways gateways = new LocalGateways(configuration, directory, floor, replaces, components);
        final boolean isExternal = configuration.get(Settings.TOKENS_ISSUER).isExternal();
        final Optional<SealKeyFile> keys = isExternal ? Optional.empty() : Optional.of(configuredOrOwnKeys());

        // 2. Start the media driver of the gateway and its clients.
        final String aeronDirectory = launchDriver();
        final ServerEndpoints endpoints = new ServerEndpoints().with(Settings.CLIENT_AERON_DIRECTORY, aeronDirectory);

        // 3. Start the sequencer, unless tokens are external.
        if (keys.isPresent()) {
            endpoints.with(Settings.CLIENT_SEQUENCER_ENDPOINTS, launchOwnSequencer(keys.get(), floor, aeronDirectory));
        }

        // 4. Start the gateways, which check in with that sequencer.
        final String sequencer = endpoints.values().getOrDefault(Settings.CLIENT_SEQUENCER_ENDPOINTS.name(), "");
        final StartChecks checks =
                components.add(StartChecks.ofUp(configuration, directory, sequencer, keys, replaces, listener));
        endpoints.with(
                Settings.CLIENT_GATEWAY_CHANNEL,
                gateways.launch(aeronDirectory, keys, checks, Pinning.placement(pinning)));
        checks.startReports();

        // 5. Start the proxy, if there is one, and place the threads.
        final Optional<String> listen = proxy.map(launcher -> launcher.launch(endpoints));
        pinning.map(Pinning::apply).ifPresent(listener::onNotice);

        // 6. Publish the endpoints, so that other commands can connect.
        if (isExternal) {
            endpoints.with(Settings.TOKENS_ISSUER, configuration.text(Settings.TOKENS_ISSUER));
        }
        configuration
                .get(Settings.MEMORY_DIRECTORY)
                .ifPresent(memory -> endpoints.with(Settings.MEMORY_DIRECTORY, memory.toString()));
        components.add(endpoints.write(directory));
        // This is no client setting, so the endpoints file does not have it.
        listen.ifPresent(address -> endpoints.with(Settings.PROXY_LISTEN, address));
        return endpoints;
    }

    /** Starts the sequencer of {@code up}, and returns its ingress endpoints. */
    private String launchOwnSequencer(final SealKeyFile keys, final Floor floor, final String aeronDirectory) {
        final LoginConfig admission = Admissions.ofSequencer(configuration, components);
        final Path state = DataDirectory.sequencer(directory);
        final Creation creation = new Creation(directory);
        if (floor.equals(Floor.NOTHING_LOST)) {
            Sequencers.guardOfAll(state).acceptCopies();
        }
        final String ingress = Sequencers.launch(
                configuration,
                state,
                keys::all,
                admission,
                () -> creation.requireUnlessFirst(configuration),
                components);
        creation.completeFirst();
        Sequencers.publishIpc(configuration, state, ingress, aeronDirectory, listener);
        Admissions.report(admission, listener);
        return ingress;
    }

    /** Returns the checks of a gateway or member, once the sequencer can make them, or the operator's wait has passed. */
    private StartChecks startChecks(final OptionalInt member, final Optional<Duration> checkWait) {
        final StartChecks checks = components.add(
                StartChecks.ofGateway(configuration, checkWait.orElse(StartChecks.WAIT_DEFAULT), listener));
        if (checkWait.isEmpty()) {
            checks.awaitSequencer(configuration, directory, member, components::checkDuringStartUp);
        }
        RuleFollower.start(configuration, components);
        return checks;
    }

    private SealKey.Source sequencerKeys() {
        return SealKeyFile.ofRole(configuration)
                .<SealKey.Source>map(file -> file::all)
                .orElseGet(SealKey.Source::of);
    }

    private String launchDriver() {
        return Drivers.launch(configuration, directory, components).aeronDirectoryName();
    }

    private SealKeyFile configuredOrOwnKeys() {
        return SealKeyFile.configured(configuration).orElseGet(() -> {
            final Path own = DataDirectory.sealKey(directory);
            if (!Files.exists(own)) {
                SealKeyFile.create(own);
            }
            return new SealKeyFile(own);
        });
    }
}
