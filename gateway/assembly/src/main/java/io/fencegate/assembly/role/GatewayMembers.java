package io.fencegate.assembly.role;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.driver.DriverFiles;
import io.fencegate.assembly.driver.SharedMemory;
import io.fencegate.assembly.driver.UnusedCounters;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.Event;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.assembly.secret.Admissions;
import io.fencegate.assembly.secret.LoggingKeySource;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.assembly.secret.StoredSealing;
import io.fencegate.assembly.secret.StoredSealing.Role;
import io.fencegate.cluster.DirectoryInUseException;
import io.fencegate.cluster.NodeListener;
import io.fencegate.cluster.config.ClusterThread;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.cluster.config.ThreadingConfig;
import io.fencegate.cluster.integrity.CorruptFileException;
import io.fencegate.cluster.maintenance.NodeState;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.login.Credentials;
import io.fencegate.journal.Floor;
import io.fencegate.replica.GatewayMember;
import io.fencegate.replica.MemberConfig;
import io.fencegate.storage.GatewayConfig;
import io.fencegate.transport.link.Sealing;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Starts the members of a replicated gateway: all of them in this process, or one.
 *
 * <p>Runs on the main thread.
 */
public final class GatewayMembers {
    /** The heap that one session of a member takes at most, in bytes. */
    private static final long SESSION_LENGTH = 256 << 10;

    private static final long READY_POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long HINT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long LEADER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    private final Configuration configuration;
    private final Path directory;
    private final AssemblyListener listener;
    private final List<MemberAddress> addresses;
    private final List<Integer> ids;
    private final MemberSettings settings;
    private final List<GatewayMember> members = new CopyOnWriteArrayList<>();

    private GatewayMembers(
            final Configuration configuration,
            final Path directory,
            final AssemblyListener listener,
            final List<MemberAddress> addresses,
            final List<Integer> ids) {
        this.configuration = configuration;
        this.directory = directory;
        this.listener = listener;
        this.addresses = addresses;
        this.ids = ids;
        settings = new MemberSettings(configuration, ids.size());
        Gateways.requireHeap(
                configuration.get(Settings.GATEWAY_SESSIONS),
                SESSION_LENGTH,
                Runtime.getRuntime().maxMemory());
        ids.forEach(id -> GatewayDirectory.requireMember(configuration, directory, id));
    }

    /**
     * Validates the settings and the directory for running all members here, and reserves their ports. Starts nothing.
     *
     * @throws AssemblyException INVALID if the settings or the directory are invalid
     */
    static GatewayMembers all(final Configuration configuration, final Path directory, final Components components) {
        final List<MemberAddress> addresses = MemberAddresses.local(configuration, components);
        GatewayDirectory.requireCount(directory, addresses.size());
        final List<Integer> ids = IntStream.range(0, addresses.size()).boxed().toList();
        return new GatewayMembers(configuration, directory, components.listener(), addresses, ids);
    }

    /**
     * Validates the settings and the directory for running one member here. Starts nothing.
     *
     * @throws AssemblyException INVALID if they are invalid
     */
    public static GatewayMembers one(
            final Configuration configuration, final Path directory, final AssemblyListener listener, final int id) {
        return new GatewayMembers(
                configuration, directory, listener, MemberAddresses.deployed(configuration, id), List.of(id));
    }

    /** Returns the members that have been launched, also while {@link #launch} waits for them. Any thread. */
    public List<GatewayMember> launched() {
        return List.copyOf(members);
    }

    /** Returns the size of the cluster. */
    int count() {
        return addresses.size();
    }

    /**
     * Starts the members, and waits until they have joined their cluster.
     *
     * @param keys the seal keys
     * @param given the operator's token floor
     * @param checks of the members' directories
     * @param placement places the members' threads
     * @return the gateway channel for clients
     * @throws AssemblyException INVALID if a directory cannot be used; UNREACHABLE if all members run here and elect no
     *     leader
     */
    public String launch(
            final Optional<SealKeyFile> keys,
            final Floor given,
            final ServerChecks checks,
            final UnaryOperator<MemberConfig> placement,
            final Components components) {
        final SealKey.Source source = keys.<SealKey.Source>map(file -> new LoggingKeySource(file::live, listener))
                .orElseGet(SealKey.Source::of);
        source.read();
        final Floor floor = checks.beforeStart(configuration, directory, ids, given);
        final Sealing sealing = StoredSealing.open(configuration, keys, directory, Role.GATEWAY);
        final UnaryOperator<MemberConfig> sealed =
                config -> placement.apply(config).withSealing(sealing);
        final SharedMemory memory = SharedMemory.of(configuration);
        SharedMemory.requireForMembers(
                ids.stream().map(id -> memory.gatewayMember(directory, id)).toList());
        for (final int id : ids) {
            final Path aeronDirectory = memory.gatewayMember(directory, id);
            final Credentials credentials = Admissions.ofGateway(configuration, components);
            final GatewayConfig gateway = Gateways.config(
                            checks.withSequencer(configuration), directory, aeronDirectory.toString(), source)
                    .withCredentials(credentials);
            final GatewayMember member = components.add(launch(id, aeronDirectory, gateway, floor, sealed, components));
            members.add(member);
            DriverFiles.watchOwn(aeronDirectory, member::isRunning, components);
        }
        if (configuration.get(Settings.GATEWAY_WARM_UP) > 0) {
            LeaderClasses.loadInBackground();
        }
        if (members.size() == 1) {
            awaitReady(members.get(0), components);
        } else {
            awaitLeader(members, components);
        }
        for (final GatewayMember member : members) {
            checks.onStarted(
                    configuration,
                    directory,
                    OptionalInt.of(member.memberId()),
                    member::position,
                    member::fenceHighest);
            listener.onEvent(Event.notice(
                    "gateway member started: node={} members={} leader={} position={}",
                    member.memberId(),
                    count(),
                    member.isLeader(),
                    member.position()));
        }
        Gateways.reportAccess(configuration, keys.isPresent(), listener);
        return MemberConfig.clientChannel(addresses);
    }

    private GatewayMember launch(
            final int id,
            final Path aeronDirectory,
            final GatewayConfig gateway,
            final Floor floor,
            final UnaryOperator<MemberConfig> placement,
            final Components components) {
        final Path own = GatewayDirectory.member(directory, id);
        try {
            final MemberConfig config = settings.config(id, addresses, directory, gateway, floor);
            return GatewayMember.launch(
                    freeingUnusedCounters(placement.apply(config)),
                    new Listener(components),
                    () -> SharedMemory.protect(aeronDirectory));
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
        return config.withNode(node.storage(), threading, node.maintenance());
    }

    private void awaitReady(final GatewayMember member, final Components components) {
        final MemberAddress own = addresses.get(member.memberId());
        NodeState reported = NodeState.READY;
        while (!await(() -> member.state() == NodeState.READY, HINT_NS, components)) {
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
    private static void awaitLeader(final List<GatewayMember> members, final Components components) {
        final BooleanSupplier isUp = () -> members.stream().anyMatch(GatewayMember::isLeader)
                && members.stream().allMatch(member -> member.state() == NodeState.READY);
        long positionsBefore = -1;
        while (!await(isUp, LEADER_TIMEOUT_NS, components)) {
            final long positions =
                    members.stream().mapToLong(GatewayMember::position).sum();
            if (positions == positionsBefore
                    && members.stream().noneMatch(member -> member.state() == NodeState.SEEDING)) {
                throw new AssemblyException(
                        FailureKind.UNREACHABLE,
                        "the gateway's members did not form a cluster in time: states="
                                + members.stream().map(GatewayMember::state).toList());
            }
            positionsBefore = positions;
        }
    }

    private static boolean await(final BooleanSupplier condition, final long timeoutNs, final Components components) {
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            components.checkDuringStartUp();
            if (System.nanoTime() - startNs > timeoutNs) {
                return false;
            }
            LockSupport.parkNanos(READY_POLL_NS);
        }
        return true;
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
