package io.fencegate.assembly.host;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.control.HostList;
import io.fencegate.assembly.control.HostSlot;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.restore.RestoreInfoWriter;
import io.fencegate.assembly.role.GatewayMembers;
import io.fencegate.assembly.role.Sequencers;
import io.fencegate.assembly.threads.Pinning;
import io.fencegate.cluster.maintenance.NodeState;
import io.fencegate.replica.GatewayMember;
import io.fencegate.replica.service.ReplicaService;
import io.fencegate.sequencer.SequencerNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.agrona.CloseHelper;

/**
 * A host's sequencer node and gateway member for one epoch. Neither waits for the other's cluster, except at a first
 * start.
 *
 * <p>A thread of its own starts, tends and stops them, so a start that waits for other hosts can be abandoned. Any thread
 * may call the other methods.
 */
final class HostNodes implements AutoCloseable {
    private static final long TASK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final HostSetup setup;
    private final Servers servers;
    private final Components components;
    private final HostAddressBook addresses;
    private final Thread thread;
    private final Consumer<RuntimeException> onFailure;
    private volatile Configuration configuration;

    private volatile boolean isStarted;
    private volatile boolean isClosing;
    private volatile boolean isAbandoned;

    /**
     * Begins to start the servers.
     *
     * @param isFounding whether the directories were made a moment ago from the last epoch's, and so need no checks
     * @param onFailure receives what has ended the start
     */
    HostNodes(
            final HostSetup setup,
            final HostSlot slot,
            final boolean isFounding,
            final Optional<Pinning> pinning,
            final Components parent,
            final Consumer<RuntimeException> onFailure) {
        this.setup = setup;
        this.onFailure = onFailure;
        final Plan plan = setup.planOf(slot);
        configuration = plan.configuration();
        addresses = new HostAddressBook(slot.list().epoch(), configuration);
        components = parent.nested(() -> isClosing);
        servers =
                new Servers(isFounding ? withoutWarmUp(plan) : plan, addresses.epoch(isFounding), pinning, components);
        thread = new Thread(() -> run(plan.configuration()), "host-nodes");
        thread.start();
    }

    /** Returns whether both servers have been ready. */
    boolean isStarted() {
        return isStarted;
    }

    boolean isReady() {
        return isStarted
                && sequencer()
                        .filter(node -> node.readiness() == NodeState.READY)
                        .isPresent()
                && member().filter(member -> member.state() == NodeState.READY).isPresent();
    }

    Map<String, String> statusFields() {
        return servers.statusFields();
    }

    Optional<SequencerNode> sequencer() {
        return servers.sequencer().flatMap(Sequencers::node);
    }

    /** Returns the member's service once its journal is open. */
    Optional<ReplicaService> gateway() {
        return member().flatMap(GatewayMember::service).filter(ReplicaService::isOpen);
    }

    /** Takes a list in which another host was replaced. No datagram goes to that host once this returns. */
    void follow(final HostList list) {
        configuration = setup.configurationOf(list);
        addresses.update(configuration);
        gateway().ifPresent(ReplicaService::refreshPeersFile);
        LockSupport.unpark(thread);
    }

    /** Stops the servers of an epoch that has ended, as fast as possible. */
    void abandon() {
        isAbandoned = true;
        close();
    }

    @Override
    public void close() {
        isClosing = true;
        LockSupport.unpark(thread);
        join(thread);
    }

    private Optional<GatewayMember> member() {
        return servers.gateway().map(GatewayMembers.class::cast).flatMap(GatewayMembers::member);
    }

    private void run(final Configuration first) {
        try (components) {
            try {
                Configuration reported = first;
                start(first);
                isStarted = true;
                while (!isClosing) {
                    if (reported != configuration) {
                        reported = configuration;
                        servers.restartCheckIns(reported, member().orElseThrow());
                    }
                    components.runTasks();
                    LockSupport.parkNanos(TASK_INTERVAL_NS);
                }
            } finally {
                if (isAbandoned) {
                    stopTogether();
                }
            }
        } catch (final Components.StoppedException closed) {
            // The host is stopping, or starts other servers.
        } catch (final RuntimeException failed) {
            onFailure.accept(failed);
        }
    }

    private void start(final Configuration settings) {
        final Path directory = setup.directory();
        servers.start();
        RestoreInfoWriter.start(
                directory,
                () -> configuration.get(Settings.SEQUENCER_MEMBERS),
                sequencer().orElseThrow()::counters,
                components);
        components.add(
                HostEndpoints.publish(settings, directory, servers.sequencer().orElseThrow()));
        new ResizeFiles(directory).deletePrevious();
    }

    /** The JVM has run these servers before, and clients are waiting. */
    private static Plan withoutWarmUp(final Plan plan) {
        return plan.withConfiguration(plan.configuration().with(Map.of(Settings.GATEWAY_WARM_UP, "0"), "a resize"));
    }

    /** Each leader lingers when it stops, and a retired sequencer would keep the last check-in waiting. */
    private void stopTogether() {
        final List<Thread> closers = List.of(
                new Thread(() -> sequencer().ifPresent(CloseHelper::quietClose), "host-stop"),
                new Thread(() -> member().ifPresent(CloseHelper::quietClose), "host-stop"));
        closers.forEach(Thread::start);
        servers.abandonCheckIns();
        closers.forEach(HostNodes::join);
    }

    private static void join(final Thread other) {
        try {
            other.join();
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the servers were stopping", interrupted);
        }
    }
}
