package io.fencegate.app.stat;

import static java.util.Map.entry;

import io.fencegate.core.access.AccessTable;
import io.fencegate.core.metrics.TimeMetric;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The counters of each role, and the HELP text of their Prometheus metrics. Thread-safe. */
final class MetricHelp {
    static final String INFO = "Always 1; the labels describe the running server.";

    /** Of every role. */
    private static final Map<String, String> PROCESS = Map.ofEntries(
            entry("up", "1 while the server runs, otherwise 0."),
            entry("ready", "1 while the server is ready, otherwise 0."),
            entry("pid", "Process id."));

    /** Of a sequencer node, and of a gateway, which needs to be a member for all but the disk's size. */
    private static final Map<String, String> NODE = Map.ofEntries(
            entry("diskBytes", "Size of the file system that holds the server's data."),
            entry("diskFreeBytes", "Bytes of that file system that the server may still use."),
            entry("syncNs", "Duration of the last sync of the disk, or of the current one if longer, in nanoseconds."),
            entry("commitNs", "Duration of the last Raft commit, or of the current one if longer, in nanoseconds."),
            entry("commitPendingNs", "Time for which a log entry has been awaiting its commit, in nanoseconds."),
            entry("leadershipTerm", "Current Raft leadership term."),
            entry("elections", "Elections that this node took part in."),
            entry("logEntries", "Raft log entries with a command or a batch of records that this node has applied."),
            entry("positionCommitted", "Committed log position, in bytes."),
            entry("positionSnapshot", "Log position of this node's newest snapshot, or -1 if it has none."),
            entry("positionLogStart", "First log position that this node retains, in bytes."),
            entry("snapshotsFailed", "Snapshots that this node requested as leader and that failed."),
            entry("members", "Size of the cluster."),
            entry("membersHeard", "Cluster members that this node receives messages from, including itself."),
            entry("strangersHeard", "Membership messages from nodes outside this cluster."),
            entry(
                    "datagramsDropped",
                    "Datagrams dropped as forged, changed, replayed, unsealed, or of an ended session."),
            entry("errors", "Errors since this node started, excluding warnings."));

    /** Of a gateway and of a media driver. */
    private static final Map<String, String> ERROR_LOG =
            Map.of("errorLog", "Occurrences of each distinct error in the error log.");

    private static final Map<String, String> GATEWAY = Map.ofEntries(
            entry("sessions", "Open client sessions, including those still in the handshake."),
            entry("sessionsEnded", "Sessions closed because the client did not consume its responses."),
            entry("sessionsMax", "Maximum number of established sessions."),
            entry("syncs", "Journal syncs that responses waited for."),
            entry("keyFailures", "Failed attempts to reload the seal keys."),
            entry("journalPosition", "Position of the last journal record."),
            entry("journalSynced", "Highest journal position known to be on disk."),
            entry("journalSegment", "Number of the journal segment being written."),
            entry("journalReserve", "Bytes left for writes in the allocated journal segments."),
            entry("diskFull", "1 while there is no space for the next journal segment, otherwise 0."),
            entry("keptBytes", "Bytes of records that are kept beyond the retained history."),
            entry("retainBytes", "The limit journal.retain.length in bytes, or 0 if it is not set."),
            entry("fences", "Resources whose fences cannot be reclaimed."),
            entry("fencesMax", "The limit fences.capacity; for a member, the lowest of its cluster."),
            entry("nameBytes", "Total length of the names that cannot be reclaimed."),
            entry("nameBytesMax", "The limit fences.names.length; for a member, the lowest of its cluster."),
            entry("answers", "Responses, by verdict."),
            entry("payloadBytes", "Payload bytes of accepted writes."),
            entry("backPressure", "Times that responses to a client became back-pressured."),
            entry("turnLongestNs", "Longest event loop duty cycle that did work, in nanoseconds."),
            entry("turnsLong", "Event loop duty cycles longer than 1 ms."),
            entry("checkpointsMissed", "Checkpoints that could not be written and were postponed."),
            entry("replays", "Replays in progress."),
            entry("replaysBounded", "Replays in progress that do not follow."),
            entry("replaysBoundedMax", "Maximum number of replays that do not follow."),
            entry("sessionsRelayed", "Open sessions of Java clients behind proxies."),
            entry("sessionsRelayedMax", "Limit on the sessions of Java clients behind proxies."),
            entry("replaysFollowing", "Replays in progress that follow."),
            entry("readers", "Clients that are connected to read by offset."),
            entry(
                    "readersMax",
                    "Maximum number of readers, and of replays that follow: gateway.sessions, at least 32."),
            entry("replaysRefused", "Replays refused or ended early by the gateway, by verdict."),
            entry("clientsRefused", "Clients refused before their first request, by verdict."),
            entry(
                    "backupTimeSeconds",
                    "Unix time at which the last complete backup of this host began; 0 if none has."));

    private static final Map<String, String> SEQUENCER = Map.ofEntries(
            entry("clientTimeouts", "Client sessions that timed out."),
            entry("positionApplied", "Log position that this node has applied, in bytes."),
            entry("leases", "Leases currently held."),
            entry("waiters", "Requests waiting for a lease or a permit."),
            entry("clients", "Clients that count towards the limit of the lease table."),
            entry("watches", "Active watches."),
            entry("waitersPerResource", "Length of the longest queue."),
            entry("watchesPerSession", "Watches of the client that has the most."),
            entry("accessRules", "Access rules, of which there can be " + AccessTable.RULES_MAX + "."),
            entry("journals", "Gateway journals in the registry."),
            entry("watchesDropped", "Times that a watcher fell behind."),
            entry("leaseEvents", "Lease events in the log so far."),
            entry("egressFailures", "Responses that could not be sent to their client."),
            entry("founded", "1 once the cluster is bootstrapped, otherwise 0."),
            entry("foundingsIgnored", "Bootstrap commands ignored after the first."),
            entry("sessions", "Open client sessions."),
            entry("sessionsRefused", "Clients refused because of the session limit."),
            entry("loginsRefused", "Clients refused because of a missing or failed login."),
            entry("refusals", "Refused commands, by verdict."),
            entry("limits", "Current value of each limit."),
            entry("keysRevision", "Number of changes to the live seal keys."),
            entry("grantsWithheldMs", "Time for which a rebuilt sequencer still withholds grants, in milliseconds."),
            entry("featureLevel", "Feature level of the cluster."));

    private static final Map<String, Map<String, String>> BY_ROLE = Map.of(
            "gateway",
            union(List.of(PROCESS, NODE, ERROR_LOG, GATEWAY)),
            "sequencer",
            union(List.of(PROCESS, NODE, SEQUENCER)),
            ProxyStats.ROLE,
            union(List.of(PROCESS, ProxyStats.help())),
            "driver",
            union(List.of(PROCESS, ERROR_LOG)));

    private MetricHelp() {}

    /** Returns the text of a role's counters by their names. It leaves out Aeron's own. */
    static Map<String, String> of(final String role) {
        return BY_ROLE.get(role);
    }

    static String of(final String role, final String counter) {
        final String owner = role.equals("driver")
                ? "Aeron media driver"
                : Character.toUpperCase(role.charAt(0)) + role.substring(1);
        return of(role).getOrDefault(counter, owner + " counter: " + words(counter) + ".");
    }

    static String of(final TimeMetric metric) {
        return switch (metric) {
            case WRITE -> "Time from accepting a write or batch until it is durable.";
            case ACQUIRE -> "Time from the leader's receipt of an acquire until it is granted, denied or queued.";
            case WAIT -> "Time that a waiter has spent in a queue, whether or not it got the lease.";
            case HOLD -> "Time from a grant until its lease was released, expired or revoked.";
        };
    }

    private static Map<String, String> union(final List<Map<String, String>> parts) {
        final Map<String, String> all = new HashMap<>();
        parts.forEach(all::putAll);
        return all;
    }

    private static String words(final String counter) {
        return counter.replaceAll("([a-z])([A-Z])", "$1 $2").toLowerCase(Locale.ROOT);
    }
}
