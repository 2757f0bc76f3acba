package io.fencegate.assembly.host;

import io.fencegate.assembly.control.ControlClient;
import io.fencegate.assembly.control.FinalStates;
import io.fencegate.assembly.control.HostList;
import io.fencegate.assembly.control.HostSlot;
import io.fencegate.assembly.control.HostState;
import io.fencegate.assembly.control.Message;
import io.fencegate.assembly.control.Request;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.registry.StoredJournal;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.Event;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.role.NodeGuard;
import io.fencegate.replica.MemberConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides what a host does about a newer list, whether a command or another host has shown it. {@code Resize.tla} and
 * {@code Replace.tla} model the rules.
 *
 * <p>Thread-safe.
 */
final class ListFollower {
    private final ClusterHost host;
    private final ResizeFiles resize;
    private final ControlClient client;
    private String reported = "";
    private int epochShown;
    private volatile List<String> hostsToAsk = List.of();
    private volatile boolean isAwaitingResize;

    ListFollower(final ClusterHost host, final ResizeFiles resize, final ControlClient client) {
        this.host = host;
        this.resize = resize;
        this.client = client;
    }

    /**
     * Acts on a list that some host of the cluster uses, or that a command has decided.
     *
     * @throws AssemblyException REFUSED if the list contradicts the host's
     */
    void follow(final HostList list) {
        synchronized (host) {
            final HostSlot own = host.slot();
            final boolean hasLog = own.list().cluster() != 0;
            if (hasLog && own.list().cluster() != list.cluster()) {
                stopIfCreatedInPlaceOf(own, list);
                throw new AssemblyException(FailureKind.REFUSED, "has the data of another cluster");
            }
            if (host.removal().isPresent() || hasLog && own.list().epoch() > list.epoch()) {
                return;
            }
            hostsToAsk = list.members();
            epochShown = Math.max(epochShown, list.epoch());
            if (hasLog && own.list().epoch() == list.epoch()) {
                followReplacement(own, list);
            } else if (!tryFound(list)) {
                joinOrLeave(own, list, hasLog);
            }
        }
    }

    /** Starts the host's servers, unless they run or it has been shown that their epoch has ended. */
    void runIfCurrent() {
        synchronized (host) {
            if (host.slot().list().epoch() >= epochShown) {
                host.run();
            }
        }
    }

    /** Returns the hosts of the last list that this host was shown, which its own may lack. */
    List<String> hostsToAsk() {
        return hostsToAsk;
    }

    /** Has a new host wait for a resize, also if no host of its own list has a cluster. */
    void awaitResize(final HostList plan) {
        isAwaitingResize = true;
        await("for the resize to members=" + plan.membersText());
    }

    boolean isAwaitingResize() {
        return isAwaitingResize;
    }

    /** Has the host wait without servers. They could be taken for those of a listed host, or serve an ended epoch. */
    void await(final String reason) {
        synchronized (host) {
            host.stop();
            if (!reason.equals(reported)) {
                reported = reason;
                host.listener().onBackgroundEvent(Event.info("this host is waiting " + reason));
            }
        }
    }

    /** Returns the reason to wait for a cluster that lacks this host. */
    static String toBeAdded(final HostList list) {
        return "for fencegate server resize or server replace, because the cluster does not list it: members="
                + list.membersText();
    }

    /**
     * A cluster lists only hosts that have been its members. So this host has lost that directory, and was then declared
     * new. Alone, it had nobody to ask. A restored host is the other cluster's successor, and stays.
     */
    private void stopIfCreatedInPlaceOf(final HostSlot own, final HostList list) {
        if (own.list().order() > 0 || own.list().members().size() > 1 || list.slotOf(own.address()) < 0) {
            return;
        }
        final Path directory = resize.directory();
        final StoredJournal journal = StoredJournal.in(MemberConfig.journalOf(GatewayDirectory.member(directory, 0)));
        if (journal.exists() && journal.storedFloor() > 0) {
            return;
        }
        final NodeGuard guard = new NodeGuard(
                List.of(new HostFiles(directory).sequencerNode(0)),
                "move " + directory + " away, and start this host empty, without server create");
        final AssemblyException refusal =
                guard.condemn("another cluster with this secret file lists this host: members=" + list.membersText());
        host.listener().onFatalFailure(refusal.kind(), refusal.getMessage(), null);
    }

    private void followReplacement(final HostSlot own, final HostList list) {
        if (own.list().follows(list)) {
            return;
        }
        if (list.joined().get(own.node()) > own.list().joined().get(own.node())) {
            if (isInForce(new HostSlot(list, own.node()))) {
                host.leave(list);
            }
        } else if (list.follows(own.list())) {
            host.follow(list);
        } else {
            throw new AssemblyException(
                    FailureKind.REFUSED,
                    "has another list: members=" + own.list().membersText() + "; give every host the same --members,"
                            + " and run one replacement at a time");
        }
    }

    /** A replacement that some host has not taken may have lost against another, which still needs this host. */
    private boolean isInForce(final HostSlot successor) {
        final Map<String, HostState> states = client.statesOf(successor.list().members());
        final Predicate<String> hasList = member ->
                states.containsKey(member) && states.get(member).list().follows(successor.list());
        return hasList.test(successor.address()) || othersOf(successor).stream().allMatch(hasList);
    }

    /** A host has started in the list's epoch, so the plan has won, and a majority has the whole journal. */
    private boolean tryFound(final HostList list) {
        final Optional<HostSlot> plan = resize.plan(list.plan())
                .filter(stored -> stored.node() >= 0 && list.joined().get(stored.node()) == 0);
        if (plan.isEmpty()) {
            return false;
        }
        final HostSlot next = new HostSlot(list, plan.get().node());
        if (!resize.isStaged(list)) {
            final Optional<FinalStates> states = fetchFinalStates(next);
            if (states.isEmpty()) {
                return false;
            }
            resize.stage(next, states.get());
        }
        host.enter(next, true);
        return true;
    }

    private Optional<FinalStates> fetchFinalStates(final HostSlot next) {
        for (final String other : othersOf(next)) {
            try {
                final Message response = client.call(other, Request.FINAL_STATES, Message.EMPTY.with(next.list()));
                return Optional.of(FinalStates.of(response.payload()));
            } catch (final AssemblyException downOrNoFounder) {
                continue;
            }
        }
        return Optional.empty();
    }

    /** Until every other host has the list, one of them may still let the slot's earlier host vote. */
    private void joinOrLeave(final HostSlot own, final HostList list, final boolean hasLog) {
        if (own.list().order() == list.order() && own.list().members().equals(list.members())) {
            host.run();
            return;
        }
        final HostSlot next = new HostSlot(list, list.slotOf(own.address()));
        if (next.node() < 0 && hasLog) {
            host.leave(list);
        } else if (next.node() < 0) {
            await(toBeAdded(list));
        } else if (!hasLog && own.list().order() == 0 && host.hasJournal()) {
            await("with a journal that may not be the cluster's; move its directory away, and it copies everything");
        } else {
            final List<String> missing = lacking(next);
            if (missing.isEmpty()) {
                host.enter(next, false);
            } else {
                await("until every other host runs and has the new list: missing=" + String.join(",", missing));
            }
        }
    }

    private List<String> lacking(final HostSlot next) {
        final List<String> others = othersOf(next);
        final Map<String, HostState> states = client.statesOf(others);
        return others.stream()
                .filter(other -> !states.containsKey(other)
                        || states.get(other).hasCluster()
                                && !states.get(other).list().equals(next.list()))
                .toList();
    }

    static List<String> othersOf(final HostSlot slot) {
        return slot.list().members().stream()
                .filter(member -> slot.node() < 0 || !member.equals(slot.address()))
                .toList();
    }
}
