package io.fencegate.app.stat;

import io.fencegate.core.access.AccessTable;
import java.util.Locale;
import java.util.Objects;

/** HELP text of the Prometheus metrics. Thread-safe. */
final class MetricHelp {
    static final String INFO = "Always 1; the labels describe the running server.";

    private MetricHelp() {}

    static String of(final String role, final String counter) {
        return switch (counter) {
            case "up" -> "1 while the server runs, otherwise 0.";
            case "ready" -> "1 while the server is ready, otherwise 0.";
            case "pid" -> "Process id.";
            case "diskBytes" -> "Size of the file system that holds the server's data.";
            case "diskFreeBytes" -> "Bytes of that file system that the server may still use.";
            case "syncNs" -> "Duration of the last sync of the disk, or of the current one if longer, in nanoseconds.";
            case "commitNs" -> "Duration of the last Raft commit, or of the current one if longer, in nanoseconds.";
            case "commitPendingNs" -> "Time for which a log entry has been awaiting its commit, in nanoseconds.";
            case "errorLog" -> "Occurrences of each distinct error in the error log.";
            default ->
                switch (role) {
                    case "gateway" -> gateway(counter);
                    case "sequencer" -> sequencer(counter);
                    case ProxyStats.ROLE -> proxy(counter);
                    default -> "Aeron media driver counter: " + words(counter) + ".";
                };
        };
    }

    private static String gateway(final String counter) {
        return switch (counter) {
            case "sessions" -> "Open client sessions, including those still in the handshake.";
            case "sessionsEnded" -> "Sessions closed because the client did not consume its responses.";
            case "sessionsMax" -> "Maximum number of established sessions.";
            case "syncs" -> "Journal syncs that responses waited for.";
            case "keyFailures" -> "Failed attempts to reload the seal keys.";
            case "journalPosition" -> "Position of the last journal record.";
            case "journalSynced" -> "Highest journal position known to be on disk.";
            case "journalSegment" -> "Number of the journal segment being written.";
            case "journalReserve" -> "Bytes left for writes in the allocated journal segments.";
            case "diskFull" -> "1 while there is no space for the next journal segment, otherwise 0.";
            case "keptBytes" -> "Bytes of records that are kept beyond the retained history.";
            case "retainBytes" -> "The limit journal.retain.length in bytes, or 0 if it is not set.";
            case "fences" -> "Resources whose fences cannot be reclaimed.";
            case "fencesMax" -> "The limit fences.capacity; for a member, the lowest of its cluster.";
            case "nameBytes" -> "Total length of the names that cannot be reclaimed.";
            case "nameBytesMax" -> "The limit fences.names.length; for a member, the lowest of its cluster.";
            case "answers" -> "Responses, by verdict.";
            case "payloadBytes" -> "Payload bytes of accepted writes.";
            case "backPressure" -> "Times that responses to a client became back-pressured.";
            case "turnLongestNs" -> "Longest event loop duty cycle that did work, in nanoseconds.";
            case "turnsLong" -> "Event loop duty cycles longer than 1 ms.";
            case "checkpointsMissed" -> "Checkpoints that could not be written and were postponed.";
            case "replays" -> "Replays in progress.";
            case "replaysBounded" -> "Replays in progress that do not follow.";
            case "replaysBoundedMax" -> "Maximum number of replays that do not follow.";
            case "sessionsRelayed" -> "Open sessions of Java clients behind proxies.";
            case "sessionsRelayedMax" -> "Limit on the sessions of Java clients behind proxies.";
            case "replaysFollowing" -> "Replays in progress that follow.";
            case "readers" -> "Clients that are connected to read by offset.";
            case "readersMax" ->
                "Maximum number of readers, and of replays that follow: gateway.sessions, at least 32.";
            case "replaysRefused" -> "Replays refused or ended early by the gateway, by verdict.";
            case "clientsRefused" -> "Clients refused before their first request, by verdict.";
            case "leadershipTerm",
                    "elections",
                    "positionCommitted",
                    "positionSnapshot",
                    "positionLogStart",
                    "snapshotsFailed",
                    "members",
                    "membersHeard",
                    "strangersHeard",
                    "errors" -> sequencer(counter);
            default -> "Gateway counter: " + words(counter) + ".";
        };
    }

    private static String sequencer(final String counter) {
        return switch (counter) {
            case "leadershipTerm" -> "Current Raft leadership term.";
            case "elections" -> "Elections that this node took part in.";
            case "clientTimeouts" -> "Client sessions that timed out.";
            case "positionCommitted" -> "Committed log position, in bytes.";
            case "positionApplied" -> "Log position that this node has applied, in bytes.";
            case "positionSnapshot" -> "Log position of this node's newest snapshot, or -1 if it has none.";
            case "positionLogStart" -> "First log position that this node retains, in bytes.";
            case "leases" -> "Leases currently held.";
            case "waiters" -> "Requests waiting for a lease.";
            case "clients" -> "Clients that count towards the limit of the lease table.";
            case "watches" -> "Active watches.";
            case "waitersPerResource" -> "Length of the longest queue.";
            case "watchesPerSession" -> "Watches of the client that has the most.";
            case "accessRules" -> "Access rules, of which there can be " + AccessTable.RULES_MAX + ".";
            case "watchesDropped" -> "Times that a watcher fell behind.";
            case "leaseEvents" -> "Lease events in the log so far.";
            case "egressFailures" -> "Responses that could not be sent to their client.";
            case "founded" -> "1 once the cluster is bootstrapped, otherwise 0.";
            case "foundingsIgnored" -> "Bootstrap commands ignored after the first.";
            case "sessions" -> "Open client sessions.";
            case "sessionsRefused" -> "Clients refused because of the session limit.";
            case "loginsRefused" -> "Clients refused because of a missing or failed login.";
            case "refusals" -> "Refused commands, by verdict.";
            case "limits" -> "Current value of each limit.";
            case "keysRevision" -> "Number of changes to the live seal keys.";
            case "grantsWithheldMs" -> "Time for which a rebuilt sequencer still withholds grants, in milliseconds.";
            case "featureLevel" -> "Feature level of the cluster.";
            case "snapshotsFailed" -> "Snapshots that this node requested as leader and that failed.";
            case "members" -> "Size of the cluster.";
            case "membersHeard" -> "Cluster members that this node receives messages from, including itself.";
            case "strangersHeard" -> "Membership messages from nodes outside this cluster.";
            case "errors" -> "Errors since this node started, excluding warnings.";
            default -> "Sequencer counter: " + words(counter) + ".";
        };
    }

    private static String proxy(final String counter) {
        return counter.equals("connectionsMax")
                ? "Maximum number of open client connections."
                : Objects.requireNonNullElse(ProxyStats.help(counter), "Proxy counter: " + words(counter) + ".");
    }

    private static String words(final String counter) {
        return counter.replaceAll("([a-z])([A-Z])", "$1 $2").toLowerCase(Locale.ROOT);
    }
}
