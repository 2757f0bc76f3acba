package io.fencegate.assembly.host;

import io.aeron.driver.MediaDriver;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.directory.LayoutCheck;
import io.fencegate.assembly.directory.ServerEndpoints;
import io.fencegate.assembly.driver.DriverFiles;
import io.fencegate.assembly.driver.Drivers;
import io.fencegate.assembly.init.HostBootstrap;
import io.fencegate.assembly.init.Preparation;
import io.fencegate.assembly.init.StartChecks;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Preset;
import io.fencegate.assembly.plan.Role;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.registry.RuleFollower;
import io.fencegate.assembly.registry.SequencerRegistry;
import io.fencegate.assembly.registry.Site;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.role.Creation;
import io.fencegate.assembly.role.GatewayMembers;
import io.fencegate.assembly.role.LocalGateway;
import io.fencegate.assembly.role.LocalGateways;
import io.fencegate.assembly.role.MemberAddresses;
import io.fencegate.assembly.role.NodeGuard;
import io.fencegate.assembly.role.Sequencers;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.assembly.threads.Pinning;
import io.fencegate.cluster.config.Topology;
import io.fencegate.journal.Floor;
import io.fencegate.replica.GatewayMember;
import io.fencegate.replica.MemberConfig;
import io.fencegate.sequencer.bootstrap.BootstrapPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Starts the media driver, the sequencer and the gateways of a {@link Plan}, for every preset. A host of a cluster has
 * one instance for each epoch, and the other presets have one for the life of the process.
 *
 * <p>One thread starts and tends it. Any thread may call {@link #sequencer} and {@link #gateway}.
 */
public final class Servers {
    /** For the registry of a sequencer whose node on this host is ready. */
    private static final Duration CREATION_WAIT = Duration.ofMinutes(1);

    private final Plan plan;
    private final Epoch epoch;
    private final Optional<Pinning> pinning;
    private final Components components;
    private final AssemblyListener listener;
    private final ServerEndpoints endpoints = new ServerEndpoints();
    private volatile Sequencers sequencer;
    private volatile LocalGateways gateways;
    private Optional<SealKeyFile> keys;
    private HostBootstrap bootstrap;
    private StartChecks checks;

    /**
     * The addresses that running nodes follow.
     *
     * @param isFounding whether the directories were made a moment ago from the last epoch's, and so need no checks
     */
    public record Epoch(Topology sequencer, Topology gateway, boolean isFounding) {
        /** Of members that the settings list for good. */
        public static final Epoch FIXED = new Epoch(Topology.FIXED, Topology.FIXED, false);
    }

    /** Starts nothing. */
    public Servers(final Plan plan, final Epoch epoch, final Optional<Pinning> pinning, final Components components) {
        this.plan = plan;
        this.epoch = epoch;
        this.pinning = pinning;
        this.components = components;
        listener = components.listener();
    }

    /** Starts the servers, waits until they are ready, and returns the client settings that reach them. */
    public ServerEndpoints start() {
        // 1. Validate the data directory and the addresses, and find the seal keys.
        LayoutCheck.require(plan);
        if (plan.runs(Role.GATEWAY)) {
            gateways = new LocalGateways(plan, components);
        }
        keys = sealKeys();
        if (plan.runs(Role.SEQUENCER)) {
            sequencer = new Sequencers(plan, keys, bootstrapPolicy(), epoch.sequencer(), components);
        }
        // 2. Start the media driver of a single gateway and its clients.
        if (plan.runs(Role.DRIVER)) {
            endpoints.with(Settings.CLIENT_AERON_DIRECTORY, launchDriver().aeronDirectoryName());
        }
        // 3. Start the sequencer. The gateways of up check in with it, so only up waits for it here.
        if (sequencer != null) {
            sequencer.start();
            endpoints.with(Settings.CLIENT_SEQUENCER_ENDPOINTS, sequencer.ingressEndpoints());
        }
        final boolean awaitsSequencerFirst = sequencer != null && plan.preset() == Preset.UP;
        if (awaitsSequencerFirst) {
            awaitSequencer();
            sequencer.publishIpc(driverDirectory());
        }
        // 4. Create the journal of a new cluster, or finish a restore.
        if (bootstrap != null && !epoch.isFounding()) {
            initialize();
        }
        // 5. Start the gateways and their check-ins.
        if (gateways != null) {
            startGateways();
        }
        // 6. Wait for the sequencer, whose election has run meanwhile.
        if (sequencer != null && !awaitsSequencerFirst) {
            awaitSequencer();
        }
        return endpoints;
    }

    /** Returns the sequencer's nodes here, once the start has validated them. */
    public Optional<Sequencers> sequencer() {
        return Optional.ofNullable(sequencer);
    }

    /** Returns the servers' fields of the status report. Any thread. */
    public Map<String, String> statusFields() {
        return sequencer().map(Sequencers::statusFields).orElse(Map.of());
    }

    /** Returns the gateway or its members here, once the start has validated them. With partitions, the first one. */
    public Optional<LocalGateway> gateway() {
        return Optional.ofNullable(gateways).map(LocalGateways::first);
    }

    /** Starts what has been stopped of {@link #gateway}. */
    public void restartGateway(final Floor floor) {
        gateways.first().start(floor, launch());
    }

    /** Reports the member's progress with other settings, because a check-in names the members. */
    void restartCheckIns(final Configuration settings, final GatewayMember member) {
        checks.close();
        checks = new StartChecks(plan.withConfiguration(settings), "", keys, listener);
        checks.onStarted(settings, plan.directory(), plan.node(), member::position, member::fenceHighest);
        checks.startReports();
    }

    /** Ends the check-ins without a last one, because the sequencer is retired. */
    void abandonCheckIns() {
        if (checks != null) {
            checks.abandon();
        }
    }

    private Optional<SealKeyFile> sealKeys() {
        return switch (plan.preset()) {
            case DRIVER, PROXY -> Optional.empty();
            case SERVER, SEQUENCER, GATEWAY -> SealKeyFile.ofRole(plan.configuration());
            case UP, EMBEDDED ->
                plan.runs(Role.SEQUENCER)
                        ? SealKeyFile.configured(plan.configuration()).or(this::ownSealKey)
                        : Optional.empty();
        };
    }

    private Optional<SealKeyFile> ownSealKey() {
        final Path own = DataDirectory.sealKey(plan.directory());
        if (!Files.exists(own)) {
            SealKeyFile.create(own);
        }
        return Optional.of(new SealKeyFile(own));
    }

    private BootstrapPolicy bootstrapPolicy() {
        if (plan.preset() != Preset.SERVER) {
            return () -> new Creation(plan.directory()).obstacle(plan);
        }
        bootstrap = new HostBootstrap(
                plan.configuration(), plan.directory(), plan.node().getAsInt());
        return bootstrap;
    }

    private MediaDriver launchDriver() {
        return plan.preset() == Preset.EMBEDDED
                ? components.add(Drivers.launchInside(plan.directory()))
                : Drivers.launch(plan.configuration(), plan.directory(), components);
    }

    private void awaitSequencer() {
        sequencer.awaitReady();
        sequencer.reportLogins();
        if (bootstrap != null) {
            bootstrap.complete();
        } else {
            new Creation(plan.directory()).complete(plan);
        }
    }

    /** Only the operator's request creates a journal, whatever clients have done so far. */
    private void initialize() {
        final Site site = new Site(plan.configuration(), plan.directory(), plan.node());
        bootstrap.finishRestore(sequencer, listener);
        if (site.member() == 0 && !site.stored().exists()) {
            sequencer.awaitReady();
        }
        final boolean creates = bootstrap.createsJournal();
        try {
            if (creates || site.stored().exists()) {
                final Floor floor = creates ? Floor.NOTHING_LOST : Floor.NOT_GIVEN;
                Preparation.run(
                        site, floor, false, CREATION_WAIT, plan.checkWait().orElse(StartChecks.WAIT_DEFAULT), listener);
            }
        } catch (final AssemblyException refused) {
            throw StartChecks.atStart(refused);
        }
    }

    private void startGateways() {
        final Optional<NodeGuard> guard = guardOfSeparateMember();
        final boolean usesOtherDriver =
                plan.preset() == Preset.GATEWAY && plan.node().isEmpty();
        if (usesOtherDriver) {
            final Path driver = Drivers.directory(plan.configuration(), plan.directory());
            endpoints.with(Settings.CLIENT_AERON_DIRECTORY, driver.toString());
        }
        final String registry = sequencer != null && plan.preset() == Preset.UP ? sequencer.ingressEndpoints() : "";
        checks = new StartChecks(plan, registry, keys, listener);
        components.<AutoCloseable>add(() -> checks.close());
        if (plan.preset() == Preset.GATEWAY && plan.checkWait().isEmpty()) {
            checks.awaitSequencer(components::checkDuringStartUp);
        }
        if (plan.preset() == Preset.GATEWAY) {
            RuleFollower.start(plan, components);
        } else if (plan.preset() == Preset.SERVER) {
            RuleFollower.standIn(plan, this::isMemberLeading, components);
        }
        endpoints.with(Settings.CLIENT_GATEWAY_CHANNEL, gateways.start(launch()));
        checks.startReports();
        guard.ifPresent(own -> own.keepOriginal(components));
        if (usesOtherDriver) {
            DriverFiles.watchShared(Path.of(driverDirectory()), components);
        }
    }

    private boolean isMemberLeading() {
        return gateways.first() instanceof GatewayMembers members
                && members.member().filter(GatewayMember::isLeader).isPresent();
    }

    /** Returns whether a plan runs a member without a sequencer, whose registry would find an earlier state of it. */
    public static boolean isGuardedMember(final Plan plan) {
        return plan.preset() == Preset.GATEWAY
                && SequencerRegistry.endpointsOf(plan.configuration()).isEmpty();
    }

    /** Returns once the member may start. */
    private Optional<NodeGuard> guardOfSeparateMember() {
        if (plan.preset() != Preset.GATEWAY || plan.node().isEmpty()) {
            return Optional.empty();
        }
        final Path own = GatewayDirectory.member(plan.directory(), plan.node().getAsInt());
        final NodeGuard guard = new NodeGuard(List.of(own), NodeGuard.REFOUND);
        if (isGuardedMember(plan)) {
            guard.awaitStart(plan, MemberAddresses.GATEWAY, () -> "", components);
        }
        return Optional.of(guard);
    }

    private LocalGateway.Launch launch() {
        return new LocalGateway.Launch(driverDirectory(), keys, checks, epoch.isFounding(), member -> {
            final MemberConfig following = member.withNode(base -> base.with(epoch.gateway()));
            return pinning.map(layout -> layout.place(following)).orElse(following);
        });
    }

    private String driverDirectory() {
        return endpoints.values().getOrDefault(Settings.CLIENT_AERON_DIRECTORY.name(), "");
    }
}
