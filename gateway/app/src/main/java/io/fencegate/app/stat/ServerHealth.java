package io.fencegate.app.stat;

import io.fencegate.storage.eventloop.EventLoopState;

/**
 * The liveness and readiness of one server.
 *
 * @param role driver, gateway, sequencer or proxy
 * @param name of a node, member or partition; otherwise empty
 * @param state {@link #GONE}, {@link #READY}, or the state or readiness that keeps it from serving
 */
record ServerHealth(String role, String name, String state) {
    static final String GONE = "GONE";
    static final String READY = "READY";

    static ServerHealth gone(final String role, final String name) {
        return new ServerHealth(role, name, GONE);
    }

    static ServerHealth of(final ServerStats stat) {
        final String readiness = stat.text("readiness");
        final String state = stat.text("state");
        final String result;
        if (stat.role().equals("driver")) {
            result = READY;
        } else if (!readiness.equals("-")) {
            result = readiness;
        } else if (state.equals(EventLoopState.SERVING.name())) {
            result = READY;
        } else if (state.equals(EventLoopState.CLOSED.name())) {
            result = GONE;
        } else {
            result = state.equals(GONE) || state.equals(EventLoopState.RECOVERING.name()) ? state : "STARTING";
        }
        return new ServerHealth(stat.role(), stat.name(), result);
    }

    boolean isLive() {
        return !state.equals(GONE);
    }

    boolean isReady() {
        return state.equals(READY);
    }

    /** Returns whether this is a member of a replicated gateway. */
    boolean isMember() {
        return role.equals("gateway") && name.contains("node");
    }

    /** Returns the role and, if there is one, the name. */
    String title() {
        return (role + " " + name).strip();
    }
}
