package io.fencegate.app.status;

import java.util.Map;
import java.util.OptionalLong;

/**
 * One server of a deployment, as it has described itself. Immutable.
 *
 * @param role sequencer, gateway or proxy
 * @param partition a gateway's, and otherwise 0
 * @param node its index in its cluster
 * @param address where clients reach it
 * @param host what fails together with it: its host's IP address, or the name if that does not resolve
 * @param fields of its status report, with those of its process; at least {@code state}
 */
record Server(String role, int partition, int node, String address, String host, Map<String, String> fields) {
    static final String SEQUENCER = "sequencer";
    static final String GATEWAY = "gateway";
    static final String PROXY = "proxy";

    /** The state of a server whose status port has sent no report. */
    static final String UNREACHABLE = "UNREACHABLE";

    /** Returns the name of its cluster, for messages. */
    String cluster() {
        return role.equals(GATEWAY) ? "the gateway of partition " + partition : "the " + role;
    }

    /** Returns its readiness, or {@code DISK_FULL} for a gateway that is ready but refuses writes. */
    String state() {
        final String state = fields.getOrDefault("state", UNREACHABLE);
        return state.equals("READY") && number("diskFull").orElse(0) == 1 ? "DISK_FULL" : state;
    }

    boolean isReady() {
        return state().equals("READY");
    }

    /** Returns whether it takes itself for the one that serves clients. A deposed leader may do so for a moment. */
    boolean leads() {
        return isReady()
                && (role.equals(GATEWAY)
                        ? "true".equals(fields.get("serving"))
                        : "LEADER".equals(fields.get("nodeRole")));
    }

    /** Returns its Raft term, or 0 if it has none. */
    long term() {
        return number("leadershipTerm").orElse(0);
    }

    /** Returns how far it has applied its log: in records for a gateway, and in bytes for a sequencer node. */
    OptionalLong position() {
        return number(role.equals(GATEWAY) ? "journalPosition" : "positionApplied");
    }

    OptionalLong number(final String name) {
        final String text = fields.getOrDefault(name, "");
        return text.matches("-?\\d{1,18}") ? OptionalLong.of(Long.parseLong(text)) : OptionalLong.empty();
    }
}
