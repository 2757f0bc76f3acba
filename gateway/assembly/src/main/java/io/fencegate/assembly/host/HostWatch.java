package io.fencegate.assembly.host;

import io.fencegate.assembly.change.Resize;
import io.fencegate.assembly.control.ControlClient;
import io.fencegate.assembly.control.HostList;
import io.fencegate.assembly.control.HostSlot;
import io.fencegate.assembly.control.HostState;
import io.fencegate.assembly.control.Message;
import io.fencegate.assembly.control.Request;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.Event;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Asks the other hosts for their lists while this one does not serve. That is how it learns of a change that it has
 * missed. It shows them a list that has changed, because a directory that is lost or rolled back may know of no other
 * host, and its server may be back before anyone has missed it. It also finishes a resize whose command has gone,
 * because the cluster serves nobody until then.
 *
 * <p>It has a thread of its own.
 */
final class HostWatch implements AutoCloseable {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    /** How long the control port has to be idle before the first host takes over a resize. Each other waits a step more. */
    private static final long TAKE_OVER_NS = TimeUnit.SECONDS.toNanos(4);

    private final HostSetup setup;
    private final ClusterHost host;
    private final ListFollower follower;
    private final ResizeFiles resize;
    private final ControlClient client;
    private final LongSupplier idleNs;
    private final Thread thread = new Thread(this::run, "host-watch");
    private final Map<String, Future<Message>> shown = new HashMap<>();
    private volatile boolean isClosed;
    private String reported = "";

    /** {@code idleNs} returns the time since a command last had this host take a step. */
    HostWatch(
            final HostSetup setup,
            final ClusterHost host,
            final ListFollower follower,
            final ControlClient client,
            final LongSupplier idleNs) {
        this.setup = setup;
        this.host = host;
        this.follower = follower;
        this.client = client;
        this.idleNs = idleNs;
        resize = new ResizeFiles(setup.directory());
        thread.setDaemon(true);
    }

    /** Asks once, starts the host's servers unless the others show that it must not, and goes on in the background. */
    void start() {
        if (host.slot().list().members().size() == 1) {
            // Alone it is a majority. If it has been resized and has forgotten that, the others need time to tell it.
            sleep(2 * INTERVAL_NS);
        }
        if (!compare()) {
            follower.runIfCurrent();
        }
        thread.start();
    }

    @Override
    public void close() {
        isClosed = true;
        LockSupport.unpark(thread);
    }

    private void run() {
        while (!isClosed && host.removal().isEmpty()) {
            LockSupport.parkNanos(INTERVAL_NS);
            try {
                if (!isClosed && (!host.isReady() || host.retiredFor() != 0)) {
                    // A host that was told to wait for lack of a log may have got one at the same moment.
                    if (!compare() && host.slot().list().cluster() != 0) {
                        follower.runIfCurrent();
                    }
                    finishAbandonedResize();
                }
                if (!isClosed && host.nodes().flatMap(HostNodes::sequencer).isPresent()) {
                    showList();
                }
            } catch (final RuntimeException failed) {
                warn(failed instanceof AssemblyException ? failed.getMessage() : FailureText.describe(failed));
            }
        }
    }

    /** Returns whether the host waits, or has been given another place. */
    private boolean compare() {
        while (true) {
            final HostSlot own = host.slot();
            final Map<String, HostState> states = client.statesOf(hostsToAsk(own));
            synchronized (host) {
                // A list that another host has shown meanwhile may name other hosts, and starts no servers.
                if (own.equals(host.slot())) {
                    return compare(own, states) || awaitRivals(own, states);
                }
            }
        }
    }

    private boolean compare(final HostSlot own, final Map<String, HostState> states) {
        final long cluster = own.list().cluster();
        final List<HostList> lists = states.values().stream()
                .map(HostState::list)
                .filter(list -> cluster == 0 ? list.cluster() != 0 : list.cluster() == cluster)
                .toList();
        final Optional<HostList> changed = lists.stream()
                .filter(list -> list.order() > own.list().order())
                .max(Comparator.comparingLong(HostList::order));
        if (changed.isPresent()) {
            follower.follow(changed.get());
            return host.slot().list().epoch() < changed.get().epoch() || cluster == 0;
        }
        return cluster == 0 && compareAsEmpty(own, lists, states.keySet().containsAll(ListFollower.othersOf(own)));
    }

    /** Returns whether the host waits. A rival's sequencer would respond to its check-ins, and refuse its journal. */
    private boolean awaitRivals(final HostSlot own, final Map<String, HostState> states) {
        final List<String> rivals = showToRivals(own, states);
        if (rivals.isEmpty() || host.nodes().isPresent()) {
            return false;
        }
        follower.await("until another cluster stops serving at the address of one of its hosts: hosts="
                + String.join(",", rivals));
        return true;
    }

    /** Returns the listed hosts on which another cluster can serve. One that was created by mistake stops at the list. */
    private List<String> showToRivals(final HostSlot own, final Map<String, HostState> states) {
        final List<String> rivals = ListFollower.othersOf(own).stream()
                .filter(other -> states.containsKey(other) && isRival(own.list(), states.get(other)))
                .toList();
        rivals.forEach(rival -> client.start(rival, Request.FOLLOW, Message.EMPTY.with(own.list())));
        return rivals;
    }

    private static boolean isRival(final HostList own, final HostState other) {
        return own.cluster() != 0
                && other.hasCluster()
                && other.list().cluster() != own.cluster()
                && (other.list().members().size() == 1 || other.status() == HostState.Status.READY);
    }

    private boolean isMissingPeer() {
        return host.nodes()
                .flatMap(HostNodes::sequencer)
                .filter(node -> node.counters().featureLevelOfAll() == FeatureLevel.INITIAL)
                .isPresent();
    }

    private List<String> hostsToAsk(final HostSlot own) {
        return Stream.of(
                        own.list().members().stream(),
                        setup.listedHosts().stream(),
                        follower.hostsToAsk().stream(),
                        resize.plans().stream().flatMap(plan -> ListFollower.othersOf(plan).stream()))
                .flatMap(hosts -> hosts)
                .filter(other -> !other.equals(own.address()))
                .toList();
    }

    private void showList() {
        final HostSlot own = host.slot();
        if (own.list().cluster() == 0) {
            return;
        }
        if (own.list().order() == 0) {
            if (isMissingPeer()) {
                showToRivals(own, client.statesOf(ListFollower.othersOf(own)));
            }
            return;
        }
        // No host is waited for, so a dead one delays no other.
        shown.values().removeIf(Future::isDone);
        for (final String other : ListFollower.othersOf(own)) {
            shown.computeIfAbsent(other, idle -> client.start(other, Request.FOLLOW, Message.EMPTY.with(own.list())));
        }
    }

    private static void sleep(final long durationNs) {
        final long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < durationNs) {
            LockSupport.parkNanos(durationNs / 10);
        }
    }

    private boolean compareAsEmpty(final HostSlot own, final List<HostList> lists, final boolean haveAllResponded) {
        if (lists.isEmpty()) {
            final boolean knowsOfCluster =
                    follower.isAwaitingResize() || !follower.hostsToAsk().isEmpty();
            if (haveAllResponded && !host.hasJournal() && !knowsOfCluster) {
                host.runAsGiven();
            }
            return knowsOfCluster;
        }
        final boolean isListed = own.list().order() > 0
                || lists.stream()
                        .anyMatch(list ->
                                list.members().size() == own.list().members().size()
                                        && list.slotOf(own.address()) == own.node());
        if (isListed) {
            host.run();
        } else if (!follower.isAwaitingResize()) {
            follower.await(ListFollower.toBeAdded(lists.get(0)));
        }
        return true;
    }

    private void finishAbandonedResize() {
        final HostSlot own = host.slot();
        final long decided = host.state().decided();
        if (decided != 0
                && idleNs.getAsLong() > TAKE_OVER_NS + own.node() * INTERVAL_NS
                && host.removal().isEmpty()) {
            warn("writes are paused by a resize whose command has ended, so this host finishes it");
            new Resize(client, notice -> setup.listener().onBackgroundEvent(Event.info("resize: " + notice)))
                    .finishUnfinished(own.list().members());
        }
    }

    /** Logs a recurring problem once. */
    private void warn(final String message) {
        if (!message.equals(reported) && !isClosed) {
            reported = message;
            setup.listener().onBackgroundEvent(Event.warning(message));
        }
    }
}
