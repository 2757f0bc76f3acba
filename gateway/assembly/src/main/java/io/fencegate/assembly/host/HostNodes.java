package io.fencegate.assembly.host;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.control.HostList;
import io.fencegate.assembly.control.HostSlot;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.init.HostBootstrap;
import io.fencegate.assembly.init.Preparation;
import io.fencegate.assembly.init.StartChecks;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.registry.Site;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.restore.RestoreInfoWriter;
import io.fencegate.assembly.role.GatewayMembers;
import io.fencegate.assembly.role.OwnAddress;
import io.fencegate.assembly.role.Sequencers;
import io.fencegate.assembly.secret.Admissions;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.assembly.threads.Pinning;
import io.fencegate.cluster.login.LoginConfig;
import io.fencegate.cluster.maintenance.NodeState;
import io.fencegate.core.grant.SealKey;
import io.fencegate.journal.Floor;
import io.fencegate.replica.GatewayMember;
import io.fencegate.replica.service.ReplicaService;
import io.fencegate.sequencer.SequencerNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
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
    /** For the registry of a sequencer whose node on this host is ready. */
    private static final Duration CREATION_WAIT = Duration.ofMinutes(1);

    private static final long TASK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final HostSetup setup;
    private final Path directory;
    private final int node;
    private final Optional<Pinning> pinning;
    private final Components components;
    private final HostAddressBook addresses;
    private final Thread thread;
    private final Consumer<RuntimeException> onFailure;
    private volatile Configuration configuration;
    private volatile SequencerNode sequencer;
    private volatile GatewayMembers members;
    private volatile boolean isStarted;
    private volatile boolean isClosing;
    private volatile boolean isAbandoned;
    private StartChecks checks;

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
        this.pinning = pinning;
        this.onFailure = onFailure;
        directory = setup.directory();
        node = slot.node();
        configuration = setup.configurationOf(slot.list());
        addresses = new HostAddressBook(slot.list().epoch(), configuration);
        components = parent.nested(() -> isClosing);
        thread = new Thread(() -> run(isFounding), "host-nodes");
        thread.start();
    }

    /** Returns whether both servers have been ready. */
    boolean isStarted() {
        return isStarted;
    }

    boolean isReady() {
        return isStarted
                && sequencer.readiness() == NodeState.READY
                && member().filter(member -> member.state() == NodeState.READY).isPresent();
    }

    Optional<SequencerNode> sequencer() {
        return Optional.ofNullable(sequencer);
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
        return Optional.ofNullable(members)
                .flatMap(all -> all.launched().stream().findFirst());
    }

    private void run(final boolean isFounding) {
        try (components) {
            try {
                Configuration reported = configuration;
                start(isFounding ? withoutWarmUp(reported) : reported, isFounding);
                isStarted = true;
                while (!isClosing) {
                    if (reported != configuration) {
                        reported = configuration;
                        restartCheckIns(reported);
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

    private void start(final Configuration settings, final boolean isFounding) {
        // 1. Validate the data directory and the addresses.
        final Site site = new Site(settings, directory, OptionalInt.of(node)).requireValid();
        members = GatewayMembers.one(
                OwnAddress.awaitOfNode(settings, Settings.GATEWAY_MEMBERS, node, components),
                directory,
                setup.listener(),
                node);

        // 2. Start the sequencer node. A new cluster forms only if the operator has asked for it on the first host.
        final HostBootstrap bootstrap = new HostBootstrap(settings, directory, node);
        final Optional<SealKeyFile> keys = SealKeyFile.configured(settings);
        final LoginConfig admission = Admissions.ofSequencer(settings, components);
        sequencer = Sequencers.startNode(
                OwnAddress.awaitOfNode(settings, Settings.SEQUENCER_MEMBERS, node, components),
                node,
                DataDirectory.sequencer(directory),
                keys.<SealKey.Source>map(file -> file::all).orElseGet(SealKey.Source::of),
                admission,
                new Sequencers.Joining(bootstrap, addresses.ofSequencer(), true),
                components);

        // 3. Do the work of init. Only the operator's request creates a journal, whatever clients have done so far.
        if (!isFounding) {
            initialize(site, bootstrap);
        }

        // 4. Start the member and its check-ins, and wait for both clusters.
        checks = StartChecks.ofGateway(settings, setup.checkWait(), setup.listener());
        components.<AutoCloseable>add(() -> checks.close());
        members.launch(
                keys,
                Floor.NOT_GIVEN,
                isFounding ? checks.onlyAfterStart() : checks,
                member -> Pinning.placement(pinning).apply(member.withTopology(addresses.ofGateway())),
                components);
        checks.startReports();
        Sequencers.awaitReady(sequencer, settings, components);
        Admissions.report(admission, setup.listener());
        bootstrap.complete();
        RestoreInfoWriter.start(
                directory, () -> configuration.get(Settings.SEQUENCER_MEMBERS), sequencer::counters, components);

        // 5. Publish the endpoints, and free the disk.
        components.add(HostEndpoints.publish(settings, directory, setup.listener()));
        new ResizeFiles(directory).deletePrevious();
    }

    /** The JVM has run these servers before, and clients are waiting. */
    private static Configuration withoutWarmUp(final Configuration settings) {
        return settings.with(Map.of(Settings.GATEWAY_WARM_UP, "0"), "a resize");
    }

    private void initialize(final Site site, final HostBootstrap bootstrap) {
        bootstrap.finishRestore(sequencer, components);
        if (node == 0 && !site.stored().exists()) {
            Sequencers.awaitReady(sequencer, site.configuration(), components);
        }
        try {
            if (bootstrap.createsJournal()) {
                Preparation.run(site, Floor.NOTHING_LOST, false, CREATION_WAIT, setup.checkWait(), setup.listener());
            } else if (site.stored().exists()) {
                Preparation.run(site, Floor.NOT_GIVEN, false, CREATION_WAIT, setup.checkWait(), setup.listener());
            }
        } catch (final AssemblyException refused) {
            throw StartChecks.atStart(refused);
        }
    }

    /** A check-in names the members. */
    private void restartCheckIns(final Configuration settings) {
        final GatewayMember member = member().orElseThrow();
        checks.close();
        checks = StartChecks.ofGateway(settings, setup.checkWait(), setup.listener());
        checks.onStarted(settings, directory, OptionalInt.of(node), member::position, member::fenceHighest);
        checks.startReports();
    }

    /** Each leader lingers when it stops, and a retired sequencer would keep the last check-in waiting. */
    private void stopTogether() {
        final List<Thread> closers = List.of(
                new Thread(() -> CloseHelper.quietClose(sequencer), "host-stop"),
                new Thread(() -> member().ifPresent(CloseHelper::quietClose), "host-stop"));
        closers.forEach(Thread::start);
        if (checks != null) {
            checks.abandon();
        }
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
