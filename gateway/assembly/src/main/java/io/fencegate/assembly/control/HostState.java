package io.fencegate.assembly.control;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What a host reports about itself at its control port. Immutable.
 *
 * @param list the one that it uses; that has no cluster while the host has no data
 * @param status how far it has come
 * @param featureLevel its sequencer's, or 0
 * @param gatewayCluster the ID that a copy of its journal must name, or 0 if it has no open journal
 * @param decided the ID of the plan that it knows to have retired the sequencer, or 0
 * @param hasFinalStates whether it has stored those for that plan
 * @param secrets fingerprints of its secret file and seal keys
 * @param plans of the resizes that it is prepared for
 * @param proxy whether it can serve clients over TCP
 */
public record HostState(
        HostList list,
        Status status,
        int featureLevel,
        long gatewayCluster,
        long decided,
        boolean hasFinalStates,
        String secrets,
        List<HostList> plans,
        ProxyState proxy) {
    /** How far a host has come. The names are sent. */
    public enum Status {
        /** It has neither a log nor a journal. */
        EMPTY,
        /** It has some data, and does not serve. */
        STARTING,
        /** Its sequencer node and its gateway member are ready. */
        READY,
        /** It has left the cluster, and is about to exit. Its list is the one that lacks it. */
        REMOVED
    }

    /** Copies the plans. */
    public HostState {
        plans = List.copyOf(plans);
    }

    /** Returns whether the host has, or had, the data of a known cluster. */
    public boolean hasCluster() {
        return list.cluster() != 0;
    }

    /** Returns the plan with an ID, if the host has stored it. */
    public Optional<HostList> plan(final long id) {
        return plans.stream().filter(plan -> plan.plan() == id).findFirst();
    }

    /** Returns the response to {@link Request#STATE}. */
    public Message toMessage() {
        return Message.EMPTY
                .with(list)
                .with("status", status)
                .with("featureLevel", featureLevel)
                .with("gatewayCluster", gatewayCluster)
                .with("decided", decided)
                .with("hasFinalStates", hasFinalStates)
                .with("secrets", secrets)
                .with("proxy", proxy.text())
                .with("plans", plans.stream().map(HostList::toString).collect(Collectors.joining("\n")));
    }

    static HostState of(final Message message) {
        return new HostState(
                message.list(),
                Status.valueOf(message.text("status")),
                (int) message.number("featureLevel"),
                message.number("gatewayCluster"),
                message.number("decided"),
                Boolean.parseBoolean(message.text("hasFinalStates")),
                message.text("secrets"),
                message.text("plans").lines().map(HostList::parse).toList(),
                new ProxyState(message.text("proxy")));
    }
}
