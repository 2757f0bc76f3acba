package io.fencegate.assembly.host;

import io.fencegate.assembly.control.HostList;
import io.fencegate.assembly.control.HostSlot;
import io.fencegate.assembly.control.HostState;
import io.fencegate.assembly.control.ProxyState;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.registry.Site;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.Event;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.threads.Pinning;
import io.fencegate.replica.service.ReplicaService;
import io.fencegate.sequencer.SequencerNode;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A host's place in its cluster, and the servers that it runs there. It changes as {@link ListFollower} decides.
 *
 * <p>Thread-safe. A caller that decides on a change holds this object's lock; the queries never wait for it.
 */
final class ClusterHost implements AutoCloseable {
    private final HostSetup setup;
    private final Optional<Pinning> pinning;
    private final Optional<HostProxy> proxy;
    private final Components components;
    private final HostFiles files;
    private final ResizeFiles resize;
    private volatile HostSlot slot;

    /** Null while the host waits to be listed, and after it has left. */
    private volatile HostNodes nodes;

    private volatile HostList removal;
    private volatile RuntimeException failure;
    private boolean isClosed;

    /** Completes a change that a crash has interrupted, and starts nothing. */
    ClusterHost(
            final HostSetup setup,
            final Optional<Pinning> pinning,
            final Optional<HostProxy> proxy,
            final Components components) {
        this.setup = setup;
        this.pinning = pinning;
        this.proxy = proxy;
        this.components = components;
        files = new HostFiles(setup.directory());
        resize = new ResizeFiles(setup.directory());
        resize.unfinishedStart().ifPresent(this::finishStart);
        slot = files.slot().orElseGet(setup::givenSlot);
        removal = files.removal().orElse(null);
    }

    /** Returns the slot, whose list has no cluster while the host has no log. */
    HostSlot slot() {
        final HostSlot own = slot;
        final HostList list = own.list();
        return new HostSlot(
                new HostList(files.clusterOf(own), list.epoch(), list.plan(), list.members(), list.joined()),
                own.node());
    }

    Optional<HostNodes> nodes() {
        return Optional.ofNullable(nodes);
    }

    /** Returns the list that has ended this host's membership. */
    Optional<HostList> removal() {
        return Optional.ofNullable(removal);
    }

    boolean hasJournal() {
        return files.hasJournal(slot.node());
    }

    boolean isReady() {
        return nodes().filter(HostNodes::isReady).isPresent();
    }

    /** Returns the ID of the plan that has retired this host's sequencer node, or 0. */
    long retiredFor() {
        return nodes().flatMap(HostNodes::sequencer)
                .map(node -> node.retirement().outcome())
                .map(outcome -> outcome.plan())
                .orElse(0L);
    }

    HostState state() {
        final HostSlot own = slot();
        final List<HostList> plans = resize.plans().stream().map(HostSlot::list).toList();
        final Optional<HostList> staged =
                plans.stream().filter(resize::isStaged).findFirst();
        final Optional<SequencerNode> sequencer = nodes().flatMap(HostNodes::sequencer);
        final Optional<ReplicaService> gateway = nodes().flatMap(HostNodes::gateway);
        return new HostState(
                removal().orElse(own.list()),
                statusOf(own),
                sequencer.map(node -> node.counters().featureLevel()).orElse(0),
                gateway.isPresent() ? files.gatewayCluster(own.node()) : 0,
                staged.map(HostList::plan).orElseGet(this::retiredFor),
                staged.isPresent(),
                setup.secrets(),
                plans,
                proxy.map(HostProxy::state).orElse(ProxyState.NONE));
    }

    /** Throws what keeps the host from serving. */
    void rethrowFailure() {
        if (failure != null) {
            throw failure;
        }
    }

    /** Starts the servers, unless they run. */
    synchronized void run() {
        start(false);
    }

    /** Runs the servers with the operator's list, which an empty host uses unless it learns of another. */
    synchronized void runAsGiven() {
        if (!slot.equals(setup.givenSlot())) {
            stop();
            files.forgetSlot();
            slot = setup.givenSlot();
        }
        start(false);
    }

    /** Stops the servers, as of an empty host that the cluster does not list. */
    synchronized void stop() {
        nodes().ifPresent(HostNodes::abandon);
        nodes = null;
    }

    /** Takes a list in which another host was replaced. */
    synchronized void follow(final HostList list) {
        final HostSlot next = new HostSlot(list, slot.node());
        files.store(next);
        nodes().ifPresent(running -> running.follow(list));
        slot = next;
        listener().onBackgroundEvent(Event.info("a host was replaced: members=" + list.membersText()));
    }

    /** Gives up the host's Raft logs, and starts in another slot or epoch. A host that is no founder copies the logs. */
    synchronized void enter(final HostSlot next, final boolean isFounder) {
        listener()
                .onBackgroundEvent(Event.info("this host is starting as member " + next.node() + ": members="
                        + next.list().membersText()));
        stop();
        try {
            resize.beginStart(next, isFounder);
            finishStart(next);
        } catch (final RuntimeException failed) {
            // The next start goes on from what is stored.
            failure = failed;
            throw failed;
        }
        slot = next;
        start(isFounder);
    }

    /** Stops the servers for good, because a newer list lacks this host. */
    synchronized void leave(final HostList list) {
        files.markRemoved(list);
        stop();
        removal = list;
        listener().onBackgroundEvent(Event.info("this host has left the cluster: members=" + list.membersText()));
    }

    AssemblyListener listener() {
        return setup.listener();
    }

    /** Returns the error for a host that is started after it has left. */
    AssemblyException refusalOf(final HostList list) {
        return new AssemblyException(
                FailureKind.INVALID,
                "this host was removed from its cluster, which now has members=" + list.membersText()
                        + "; to use it again, move " + setup.directory() + " away, and add it as a new host");
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        nodes().ifPresent(HostNodes::close);
        nodes = null;
    }

    private void start(final boolean isFounding) {
        if (nodes == null && !isClosed && removal == null && failure == null) {
            nodes = new HostNodes(setup, slot, isFounding, pinning, components, failed -> failure = failed);
        }
    }

    private void finishStart(final HostSlot next) {
        resize.finishStart(
                next, new Site(setup.configurationOf(next.list()), setup.directory(), OptionalInt.of(next.node())));
    }

    private HostState.Status statusOf(final HostSlot own) {
        if (removal != null) {
            return HostState.Status.REMOVED;
        }
        if (isReady()) {
            return HostState.Status.READY;
        }
        return own.list().cluster() == 0 && !hasJournal() ? HostState.Status.EMPTY : HostState.Status.STARTING;
    }
}
