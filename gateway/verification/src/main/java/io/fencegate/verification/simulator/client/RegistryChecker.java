package io.fencegate.verification.simulator.client;

import io.fencegate.core.grant.Partition;
import io.fencegate.core.registry.JournalChange;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.RegistryPage;
import io.fencegate.verification.simulator.environment.FaultCounters;
import io.fencegate.verification.simulator.environment.FaultKind;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Checks the registry's responses to {@link InitClient}s. Two journals that share names are never both acknowledged, and
 * an acknowledged journal is never refused, unless one with the same partition and a higher floor replaces it. When the
 * sequencer loses acknowledged log entries, earlier acknowledgements no longer count.
 *
 * <p>Assumes that a journal keeps its partition and floor, and is never forgotten. One thread.
 */
public final class RegistryChecker {
    private final FaultCounters counters;
    private final Set<JournalEntry> requested = new HashSet<>();

    /** For each journal, the number of leader changes before its first acknowledgement. */
    private final Map<JournalEntry, Long> acknowledged = new LinkedHashMap<>();

    private long losses;
    private String violation;

    /** A request, with the number of log losses and the acknowledged journals at its start. */
    record Call(JournalChange change, long losses, Set<JournalEntry> acknowledged) {}

    /** Creates a checker that reads the sequencer's faults from the counters, and counts its own coverage there. */
    public RegistryChecker(final FaultCounters counters) {
        this.counters = counters;
    }

    /** {@return a description of the first violation, or null if there is none} */
    public String violation() {
        return violation;
    }

    Call onRequest(final JournalChange change) {
        forgetIfLogLost();
        requested.add(change.journal());
        return new Call(change, losses, Set.copyOf(acknowledged.keySet()));
    }

    void onResponse(final Call call, final RegistryPage response) {
        forgetIfLogLost();
        if (call.losses() != losses) {
            // The response may come from the lost entries.
            return;
        }
        if (response.outcome().isRefusal()) {
            checkRefused(call, response);
        } else {
            checkAccepted(call);
        }
    }

    private void checkAccepted(final Call call) {
        final JournalEntry journal = call.change().journal();
        for (final JournalEntry other : acknowledged.keySet()) {
            if (other.equals(journal) || !sharesNames(journal.partition(), other.partition())) {
                continue;
            }
            // A concurrent replacement may be acknowledged before the journal that it replaced.
            final boolean mayBeReplacedLater =
                    replaces(other, journal) && !call.acknowledged().contains(other);
            if (!replaces(journal, other) && !mayBeReplacedLater) {
                report("the registry acknowledged two journals for the same names: first=" + other + " second="
                        + call.change());
            } else if (!acknowledged.containsKey(journal)) {
                counters.count(FaultKind.JOURNAL_REPLACED);
            }
        }
        final long leaderChanges = counters.of(FaultKind.TERM_CHANGED);
        if (acknowledged.computeIfAbsent(journal, first -> leaderChanges) < leaderChanges) {
            counters.count(FaultKind.JOURNAL_REPEATED);
        }
    }

    private void checkRefused(final Call call, final RegistryPage response) {
        final JournalEntry journal = call.change().journal();
        if (call.acknowledged().contains(journal)) {
            // The replacement's own response may have been lost.
            if (response.journals().stream()
                    .noneMatch(other -> requested.contains(other) && replaces(other, journal))) {
                report("the registry refused a journal that it had acknowledged: request=" + call.change()
                        + " response=" + response);
            }
        } else if (response.journals().stream().anyMatch(acknowledged::containsKey)) {
            counters.count(FaultKind.JOURNAL_REFUSED);
        }
    }

    private void forgetIfLogLost() {
        final long lossesNow = counters.of(FaultKind.SUFFIX_LOST) + counters.of(FaultKind.AMNESIA);
        if (lossesNow != losses) {
            losses = lossesNow;
            acknowledged.clear();
        }
    }

    private void report(final String description) {
        if (violation == null) {
            violation = description;
        }
    }

    private static boolean replaces(final JournalEntry newer, final JournalEntry older) {
        return newer.partition().equals(older.partition()) && newer.floor() > older.floor();
    }

    /** Searches for a hash that both partitions own, so that it does not depend on the registry's formula. */
    private static boolean sharesNames(final Partition a, final Partition b) {
        return IntStream.range(0, a.count() * b.count())
                .anyMatch(hash -> hash % a.count() == a.index() && hash % b.count() == b.index());
    }
}
