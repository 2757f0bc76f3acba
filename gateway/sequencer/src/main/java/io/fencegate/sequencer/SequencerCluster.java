package io.fencegate.sequencer;

import io.aeron.cluster.service.ClusteredService;
import io.fencegate.cluster.config.PortReservation;
import io.fencegate.core.grant.SealKey;
import io.fencegate.sequencer.counters.SequencerCounters;
import io.fencegate.sequencer.login.Admission;
import io.fencegate.sequencer.service.StopListener;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;

/**
 * A complete sequencer cluster in one process, for development and tests. Launching does not wait for an election; call
 * {@link #awaitLeader}. The overloads that take a directory use {@link SequencerConfig#embedded}, whose log does not
 * survive power loss.
 *
 * <p>Launch and close it on one thread. Any thread may call the accessors.
 */
public final class SequencerCluster implements AutoCloseable {
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final List<MemberEndpoints> members;
    private final List<SequencerNode> nodes;

    /** Null if the caller chose the ports. */
    private PortReservation ports;

    private SequencerCluster(final List<MemberEndpoints> members, final List<SequencerNode> nodes) {
        this.nodes = nodes;
        this.members = members;
    }

    /**
     * Starts a cluster on free localhost ports.
     *
     * @param members the number of nodes: 1, 3 or 5
     * @param directory the cluster's data directory; existing state is recovered
     * @param keyFile the source of the seal keys
     * @param listener notified when a node fails
     * @return the running cluster, possibly without a leader yet; the caller must close it
     * @throws SequencerInUseException if one of the directories is in use
     */
    public static SequencerCluster launch(
            final int members, final Path directory, final SealKey.Source keyFile, final StopListener listener) {
        return launch(members, directory, aeronDirectory(directory), keyFile, listener);
    }

    /**
     * Starts a cluster on free localhost ports, with a given location for its media drivers.
     *
     * @param members the number of nodes: 1, 3 or 5
     * @param directory the cluster's data directory; existing state is recovered
     * @param aeronDirectory the path prefix of the media driver directories, preferably in memory
     * @param keyFile the source of the seal keys
     * @param listener notified when a node fails
     * @return the running cluster, possibly without a leader yet; the caller must close it
     * @throws SequencerInUseException if one of the directories is in use
     */
    public static SequencerCluster launch(
            final int members,
            final Path directory,
            final Path aeronDirectory,
            final SealKey.Source keyFile,
            final StopListener listener) {
        return launchOnFreePorts(
                members,
                endpoints -> SequencerConfig.embedded(endpoints, directory, aeronDirectory, keyFile),
                listener);
    }

    /**
     * Starts a cluster on free localhost ports, with login settings and a session limit.
     *
     * @param members the number of nodes: 1, 3 or 5
     * @param directory the cluster's data directory; existing state is recovered
     * @param aeronDirectory the path prefix of the media driver directories, preferably in memory
     * @param keyFile the source of the seal keys
     * @param admission the login settings and session limit of every node
     * @param listener notified when a node fails
     * @return the running cluster, possibly without a leader yet; the caller must close it
     * @throws SequencerInUseException if one of the directories is in use
     */
    public static SequencerCluster launch(
            final int members,
            final Path directory,
            final Path aeronDirectory,
            final SealKey.Source keyFile,
            final Admission admission,
            final StopListener listener) {
        return launchOnFreePorts(
                members,
                endpoints -> SequencerConfig.embedded(endpoints, directory, aeronDirectory, keyFile).stream()
                        .map(config -> config.withAdmission(admission))
                        .toList(),
                listener);
    }

    /**
     * Starts a cluster on the given endpoints.
     *
     * @param members the endpoints of all nodes, ordered by member ID
     * @param directory the cluster's data directory; existing state is recovered
     * @param keyFile the source of the seal keys
     * @param listener notified when a node fails
     * @return the running cluster, possibly without a leader yet; the caller must close it
     * @throws SequencerInUseException if one of the directories is in use
     */
    public static SequencerCluster launch(
            final List<MemberEndpoints> members,
            final Path directory,
            final SealKey.Source keyFile,
            final StopListener listener) {
        return launch(SequencerConfig.embedded(members, directory, aeronDirectory(directory), keyFile), listener);
    }

    /**
     * Starts a cluster from explicit node configurations.
     *
     * @param configs the configurations of all nodes, ordered by member ID
     * @param listener notified when a node fails
     * @return the running cluster, possibly without a leader yet; the caller must close it
     * @throws SequencerInUseException if one of the directories is in use
     */
    public static SequencerCluster launch(final List<SequencerConfig> configs, final StopListener listener) {
        return launch(configs, UnaryOperator.identity(), listener);
    }

    /**
     * Starts a cluster with custom idle strategies.
     *
     * @param configs the configurations of all nodes, ordered by member ID
     * @param idleDecorator called for each thread to wrap or replace its configured idle strategy
     * @param listener notified when a node fails
     * @return the running cluster, possibly without a leader yet; the caller must close it
     * @throws SequencerInUseException if one of the directories is in use
     */
    public static SequencerCluster launch(
            final List<SequencerConfig> configs,
            final UnaryOperator<IdleStrategy> idleDecorator,
            final StopListener listener) {
        return start(
                configs,
                config -> HostedSequencer.leaseTable(config, listener),
                idleDecorator,
                SelfRepair.NONE,
                listener);
    }

    /**
     * Internal: starts a cluster with a log budget.
     *
     * @param configs the configurations of all nodes, ordered by member ID
     * @param repair the log budget of every node
     * @param listener notified of a failure that a node cannot repair
     * @return the running cluster, possibly without a leader yet; the caller must close it
     * @throws SequencerInUseException if one of the directories is in use
     */
    public static SequencerCluster launchRepairing(
            final List<SequencerConfig> configs, final SelfRepair repair, final StopListener listener) {
        return start(
                configs,
                config -> HostedSequencer.leaseTable(config, listener),
                UnaryOperator.identity(),
                repair,
                listener);
    }

    /**
     * Internal: starts a cluster that hosts another service instead of the lease table, as a benchmark baseline.
     *
     * @param configs the configurations of all nodes, ordered by member ID
     * @param services creates one service for each node
     * @param idleDecorator called for each thread to wrap or replace its configured idle strategy
     * @param listener notified when a node fails
     * @return the running cluster, possibly without a leader yet; the caller must close it
     * @throws SequencerInUseException if one of the directories is in use
     */
    public static SequencerCluster launchHosting(
            final List<SequencerConfig> configs,
            final Supplier<? extends ClusteredService> services,
            final UnaryOperator<IdleStrategy> idleDecorator,
            final StopListener listener) {
        return start(configs, config -> otherService(config, services.get()), idleDecorator, SelfRepair.NONE, listener);
    }

    private static SequencerCluster launchOnFreePorts(
            final int members,
            final Function<List<MemberEndpoints>, List<SequencerConfig>> configs,
            final StopListener listener) {
        final PortReservation ports = PortReservation.udp("localhost", members * MemberEndpoints.PORTS);
        try {
            final SequencerCluster cluster =
                    launch(configs.apply(FreePorts.layOut("localhost", ports.first(), members)), listener);
            cluster.ports = ports;
            return cluster;
        } catch (final Throwable failure) {
            ports.close();
            throw failure;
        }
    }

    private static HostedSequencer otherService(final SequencerConfig config, final ClusteredService service) {
        final SequencerCounters counters = new SequencerCounters();
        // Only the lease service has a bootstrap step.
        counters.onFounded();
        return new HostedSequencer(config, service, counters);
    }

    private static SequencerCluster start(
            final List<SequencerConfig> configs,
            final Function<SequencerConfig, HostedSequencer> hosted,
            final UnaryOperator<IdleStrategy> idleDecorator,
            final SelfRepair repair,
            final StopListener listener) {
        return new SequencerCluster(
                configs.get(0).members(), SequencerNode.launchAll(configs, hosted, idleDecorator, repair, listener));
    }

    /** {@return the endpoints that clients connect to, in the form {@code 0=host:port,1=host:port}} */
    public String ingressEndpoints() {
        return MemberEndpoints.ingressEndpoints(members);
    }

    /** {@return an unmodifiable list of the nodes, ordered by member ID} */
    public List<SequencerNode> nodes() {
        return List.copyOf(nodes);
    }

    /**
     * Blocks until the cluster has a leader and is bootstrapped, so that it can process commands.
     *
     * @param timeoutMs the maximum wait in milliseconds
     * @return true if there is such a leader; false on timeout or interruption, which leaves the interrupt status set
     */
    public boolean awaitLeader(final long timeoutMs) {
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (nodes.stream()
                .noneMatch(node -> node.isLeader() && node.counters().isFounded())) {
            if (System.nanoTime() - deadlineNs > 0 || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(POLL_NS);
        }
        return true;
    }

    /** Stops all nodes, ignoring errors while closing. Their data directories are kept. */
    @Override
    public void close() {
        for (int i = nodes.size() - 1; i >= 0; i--) {
            CloseHelper.quietClose(nodes.get(i));
        }
        CloseHelper.quietClose(ports);
    }

    /** Returns a path that depends only on the data directory, in {@code /dev/shm} if that is writable. */
    private static Path aeronDirectory(final Path directory) {
        final byte[] path = directory.toAbsolutePath().normalize().toString().getBytes(StandardCharsets.UTF_8);
        final CRC32C crc = new CRC32C();
        crc.update(path, 0, path.length);
        final String name = "fencegate-sequencer-" + Long.toHexString(crc.getValue());
        final boolean hasSharedMemory = Files.isWritable(SHARED_MEMORY);
        return (hasSharedMemory ? SHARED_MEMORY : Path.of(System.getProperty("java.io.tmpdir"))).resolve(name);
    }
}
