package io.fencegate.app.status;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * One server of a deployment, as it has described itself. Immutable.
 *
 * @param role sequencer, gateway, proxy or, on this host, driver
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

    private static final long SLOW_SYNC_MS = 500;

    /** A write may wait for two syncs, and clients give up after 10 s by default. */
    private static final long STALLED_SYNC_MS = 5000;

    /** Returns a server of this host, whose counters have neither an address nor a version. */
    static Server local(final Map<String, String> fields) {
        return new Server(
                fields.get("role"),
                Integer.parseInt(fields.getOrDefault("partition", "0")),
                Integer.parseInt(fields.get("node")),
                "local",
                "local",
                fields);
    }

    /** Returns the name of its cluster, for messages. */
    String cluster() {
        return role.equals(GATEWAY) ? "the gateway of partition " + partition : "the " + role;
    }

    /** Returns its readiness, unless its disk has stalled, or is so full that it refuses writes. */
    String state() {
        if (syncMs() >= STALLED_SYNC_MS) {
            return "DISK_STALLED";
        }
        final String state = fields.getOrDefault("state", UNREACHABLE);
        return state.equals("READY") && number("diskFull").orElse(0) == 1 ? "DISK_FULL" : state;
    }

    /** Returns what its readiness probe does, which a full or stalled disk does not fail. */
    boolean reportsReady() {
        return "READY".equals(fields.get("state"));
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

    /** Returns whether it serves only until its host's proxy has closed its connections. */
    boolean isAboutToStop() {
        return isReady() && "STOPPING".equals(fields.get("missing"));
    }

    /** Returns the key with which a sequencer node seals grants, which is {@code none} if it seals nothing. */
    Optional<String> sealingKey() {
        return Optional.ofNullable(fields.get("liveKeys")).map(keys -> keys.split(",")[0]);
    }

    /** A gateway without a key file checks no seal. One whose file is unusable keeps keys that it does not report. */
    boolean refusesKey(final String key) {
        final String accepted = fields.getOrDefault("acceptedKeys", "");
        return !accepted.isEmpty() && !List.of(accepted.split(",")).contains(key);
    }

    boolean hasSlowDisk() {
        return syncMs() >= SLOW_SYNC_MS;
    }

    long syncMs() {
        return TimeUnit.NANOSECONDS.toMillis(number("syncNs").orElse(0));
    }

    /** Returns for how long a log entry has been awaiting its commit, or 0. */
    long commitPendingMs() {
        return TimeUnit.NANOSECONDS.toMillis(number("commitPendingNs").orElse(0));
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
