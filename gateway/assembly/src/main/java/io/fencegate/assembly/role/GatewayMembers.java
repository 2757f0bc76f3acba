package io.fencegate.assembly.role;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.driver.DriverFiles;
import io.fencegate.assembly.driver.SharedMemory;
import io.fencegate.assembly.driver.UnusedCounters;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Preset;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.Event;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.assembly.secret.Admissions;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.assembly.secret.StoredSealing;
import io.fencegate.cluster.DirectoryInUseException;
import io.fencegate.cluster.NodeListener;
import io.fencegate.cluster.config.ClusterThread;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.cluster.config.ThreadingConfig;
import io.fencegate.cluster.integrity.CorruptFileException;
import io.fencegate.cluster.maintenance.NodeState;
import io.fencegate.core.grant.SealKey;
import io.fencegate.journal.Floor;
import io.fencegate.replica.GatewayMember;
import io.fencegate.replica.MemberConfig;
import io.fencegate.storage.GatewayConfig;
import io.fencegate.transport.link.Sealing;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.agrona.CloseHelper;

/**
 * The members of a replicated gateway that run in this process: all of them, or the one of {@code --node}.
 *
 * <p>One thread starts and stops them. Any thread may call {@link #member}.
 */
public final class GatewayMembers implements LocalGateway {
    /** The heap that one session of a member takes at most, in bytes. */
    private static final long SESSION_LENGTH = 256 << 10;

    private static final Duration HINT_INTERVAL = Duration.ofMinutes(1);
    private static final Duration LEADER_TIMEOUT = Duration.ofMinutes(1);

    private final Plan plan;
    private final Configuration configuration;
    private final Path directory;
    private final Components components;
    private final AssemblyListener listener;
    private final List<MemberAddress> addresses;
    private final List<Integer> ids;
    private final MemberSettings settings;
    private final List<GatewayMember> running = new CopyOnWriteArrayList<>();
    private final SealKey processKey = SealKey.parse(SealKeyFile.randomDigits());

    /**
     * Validates the settings, and finds or reserves the ports. Starts nothing.
     *
     * @throws AssemblyException INVALID if they are invalid
     */
    public GatewayMembers(final Plan plan, final Components components) {
        this.plan = plan;
        this.components = components;
        configuration = plan.configuration();
        directory = plan.directory();
        listener = components.listener();
        addresses = MemberAddresses.GATEWAY.of(plan, components);
        ids = plan.ownOf(addresses.size());
        settings = new MemberSettings(configuration, ids.size());
        Gateways.requireHeap(
                configuration.get(Settings.GATEWAY_SESSIONS),
                SESSION_LENGTH,
                Runtime.getRuntime().maxMemory());
    }

    /** Returns the member of {@code --node} once it is launched, also while {@link #start} waits for it. */
    public Optional<GatewayMember> member() {
        return running.stream().findFirst();
    }

    /** Also throws UNREACHABLE if all members run here, and elect no leader. */
    @Override
    public String start(final Floor given, final Launch launch) {
        final List<Integer> stopped = ids.stream()
                .filter(id -> running.stream().noneMatch(member -> member.memberId() == id))
                .toList();
        if (!stopped.isEmpty()) {
            launch(stopped, given, launch);
        }
        if (plan.node().isPresent()) {
            awaitReady(running.getFirst());
        } else {
            awaitLeader();
        }
        running.stream()
                .filter(member -> stopped.contains(member.memberId()))
                .forEach(member -> report(member, launch));
        Gateways.reportAccess(configuration, launch.keys().isPresent(), listener);
        if (plan.node().isEmpty()) {
            GatewayDirectory.mark(directory, addresses.size());
        }
        return MemberConfig.clientChannel(addresses);
    }

    /** Waits for a leader among the members here, and stops it. */
    public void stopLeader() {
        final Optional<GatewayMember> found =
                isRunning() ? components.find(this::leader, LEADER_TIMEOUT) : Optional.empty();
        final GatewayMember leader = found.orElseThrow(this::noCluster);
        running.remove(leader);
        leader.close();
    }

    @Override
    public void stop() {
        try {
            CloseHelper.closeAll(running.reversed());
        } finally {
            running.clear();
        }
    }

    @Override
    public boolean isRunning() {
        return running.size() > addresses.size() / 2;
    }

    @Override
    public List<String> udpEndpoints() {
        return addresses.stream()
                .map(member -> member.endpoint(member.ingressPort()))
                .toList();
    }

    private void launch(final List<Integer> stopped, final Floor given, final Launch launch) {
        final SealKey.Source keys = Gateways.keySource(configuration, launch.keys(), listener);
        final Floor floor =
                launch.isFounding() ? given : launch.checks().beforeStart(configuration, directory, stopped, given);
        final Sealing sealing = sealingOf(launch);
        final UnaryOperator<MemberConfig> sealed =
                config -> launch.placement().apply(config).withSealing(sealing);
        final SharedMemory memory = SharedMemory.of(configuration);
        if (plan.preset() != Preset.EMBEDDED) {
            SharedMemory.requireForMembers(stopped.stream()
                    .map(id -> memory.gatewayMember(directory, id))
                    .toList());
        }
        components.<AutoCloseable>add(this::stop);
        for (final int id : stopped) {
            final Path driver = memory.gatewayMember(directory, id);
            final GatewayConfig gateway = Gateways.config(
                            launch.checks().withSequencer(configuration), directory, driver.toString(), keys)
                    .withCredentials(Admissions.ofGateway(configuration, components));
            final GatewayMember member = launchMember(id, gateway, floor, sealed);
            running.add(member);
            DriverFiles.watchOwn(driver, member::isRunning, components);
        }
        if (configuration.get(Settings.GATEWAY_WARM_UP) > 0) {
            LeaderClasses.loadInBackground();
        }
    }

    /** Members that all run here need no key file to keep other local users away from their ports. */
    private Sealing sealingOf(final Launch launch) {
        final Sealing stored = StoredSealing.open(configuration, launch.keys(), directory, StoredSealing.Role.GATEWAY);
        if (launch.keys().isPresent() || plan.node().isPresent()) {
            return stored;
        }
        final boolean isHeld = Settings.heldFeatureLevel(configuration).isPresent();
        return StoredSealing.fixed(List.of(processKey), isHeld ? Sealing.State.HELD : Sealing.State.ASSUMED);
    }

    private GatewayMember launchMember(
            final int id, final GatewayConfig gateway, final Floor floor, final UnaryOperator<MemberConfig> placement) {
        final Path own = GatewayDirectory.member(directory, id);
        try {
            final MemberConfig config = settings.config(id, addresses, directory, gateway, floor);
            return GatewayMember.launch(
                    freeingUnusedCounters(placement.apply(config)),
                    new Listener(components),
                    () -> SharedMemory.protect(Path.of(gateway.aeronDirectory())));
        } catch (final CorruptFileException damaged) {
            throw new AssemblyException(
                    FailureKind.DAMAGED,
                    damaged.getMessage() + "; delete " + own + ", and the member copies its data from the others");
        } catch (final DirectoryInUseException | IllegalArgumentException unusable) {
            throw new AssemblyException(FailureKind.INVALID, unusable.getMessage());
        } catch (final UncheckedIOException unusable) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "cannot use the member's directory: dir=" + own + " reason=" + FailureText.describe(unusable)
                            + "; make sure that it is a writable directory, or choose another one with --dir");
        }
    }

    private void report(final GatewayMember member, final Launch launch) {
        final int id = member.memberId();
        launch.checks().onStarted(configuration, directory, OptionalInt.of(id), member::position, member::fenceHighest);
        listener.onEvent(Event.notice(
                "gateway member started: node={} members={} leader={} position={}",
                id,
                addresses.size(),
                member.isLeader(),
                member.position()));
    }

    private static MemberConfig freeingUnusedCounters(final MemberConfig config) {
        final NodeConfig node = config.node();
        final ThreadingConfig given = node.threading();
        final ThreadFactory driver = UnusedCounters.freeingBefore(
                given.factories().apply(ClusterThread.DRIVER), node.storage().aeronDirectory());
        final ThreadingConfig threading = new ThreadingConfig(
                given.idlePolicy(),
                thread -> thread == ClusterThread.DRIVER
                        ? driver
                        : given.factories().apply(thread),
                given.idleDecorator());
        return config.withNode(base -> base.with(threading));
    }

    private void awaitReady(final GatewayMember member) {
        final MemberAddress own = addresses.get(member.memberId());
        NodeState reported = NodeState.READY;
        while (!components.await(() -> member.state() == NodeState.READY, HINT_INTERVAL)) {
            if (member.state() != reported) {
                reported = member.state();
                final String activity = reported == NodeState.SEEDING
                        ? "is still recovering or copying its data; if that does not end,"
                        : "is still " + reported + ";";
                listener.onNotice("gateway: member " + member.memberId() + " " + activity
                        + " check that the other members are running and can reach UDP ports " + own.consensusPort()
                        + "-" + own.archivePort() + " and TCP port " + own.archivePort() + " of " + own.host());
            }
        }
    }

    /** Copying or recovering a journal can take any time, so this times out only if no member makes progress. */
    private void awaitLeader() {
        final BooleanSupplier isUp =
                () -> leader().isPresent() && states().stream().allMatch(NodeState.READY::equals);
        long positionsBefore = -1;
        while (!components.await(isUp, LEADER_TIMEOUT)) {
            final long positions =
                    running.stream().mapToLong(GatewayMember::position).sum();
            if (positions == positionsBefore && !states().contains(NodeState.SEEDING)) {
                throw noCluster();
            }
            positionsBefore = positions;
        }
    }

    private Optional<GatewayMember> leader() {
        return running.stream().filter(GatewayMember::isLeader).findFirst();
    }

    private List<NodeState> states() {
        return running.stream().map(GatewayMember::state).toList();
    }

    private AssemblyException noCluster() {
        return new AssemblyException(
                FailureKind.UNREACHABLE, "the gateway's members did not form a cluster in time: states=" + states());
    }

    /** Passes on a member's progress, and that it has failed. */
    private record Listener(Components components) implements NodeListener {
        @Override
        public void onStopped(final int member, final Reason reason, final String message, final Throwable cause) {
            // Without its shared memory, a member can fail in a way that looks like a wrong configuration.
            components.runChecks();
            final FailureKind kind = switch (reason) {
                case CONFIGURATION -> FailureKind.INVALID;
                case DIRECTORY_OUTDATED, FILE_DAMAGED -> FailureKind.DAMAGED;
                case SERVICE_FAILED -> FailureKind.INTERNAL;
                case RESTART_REQUIRED, COMPONENT_LOST -> FailureKind.LOST;
            };
            components.listener().onFatalFailure(kind, message, cause);
        }

        @Override
        public void onProgress(final int member, final String message) {
            components.listener().onBackgroundEvent(Event.info("gateway: " + message));
        }
    }
}
