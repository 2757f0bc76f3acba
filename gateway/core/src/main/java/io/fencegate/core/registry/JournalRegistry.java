package io.fencegate.core.registry;

import io.fencegate.core.grant.Partition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;

/**
 * Records which journal serves each partition and how far it has got, so that a lost journal cannot pass for a new one,
 * nor an old copy for the current one. No two entries share a name, so there are at most {@link Partition#COUNT_MAX}.
 * {@code Registry.tla} and {@code CheckIn.tla} model the rules for one partition.
 *
 * <p>Deterministic; not thread-safe.
 */
public final class JournalRegistry {
    private static final Comparator<JournalEntry> ORDER = Comparator.<JournalEntry>comparingInt(
                    entry -> entry.partition().count())
            .thenComparingInt(entry -> entry.partition().index());

    private final List<JournalEntry> entries = new ArrayList<>();
    private final Map<Partition, Progress> progress = new HashMap<>();
    private long revision;
    private boolean hasGaps;
    private boolean hasCheckIns;
    private boolean hasForgotten;

    /** Spares most deployments a search at every grant. */
    private boolean mayHaveBoundFloor;

    /** Returns the entries, by partition count and index. The caller must not modify the list. */
    public List<JournalEntry> entries() {
        return entries;
    }

    /** Returns the number of changes. */
    public long revision() {
        return revision;
    }

    /** Returns whether a partition without an entry may have had a journal. */
    public boolean hasGaps() {
        return hasGaps;
    }

    /** Notes evidence that gateways have run which this registry does not know. That is never undone. */
    public void onGap() {
        hasGaps = true;
    }

    /** Applies the rules of the feature level that has check-ins from now on. Earlier ones stay for replays. */
    public void enableCheckIns() {
        hasCheckIns = true;
    }

    /** Returns whether an entry was removed since check-ins were enabled. */
    public boolean hasForgotten() {
        return hasForgotten;
    }

    /** Returns the progress of an entry, which may be null. */
    public Progress progressOf(final JournalEntry entry) {
        return entry == null ? Progress.NONE : progress.getOrDefault(entry.partition(), Progress.NONE);
    }

    /**
     * Returns the entry whose stamps a journal continues, or null. That is the same journal, wherever it runs now, or its
     * parent before a split.
     */
    public JournalEntry entryContinuedBy(final JournalEntry journal) {
        final JournalEntry known = findOverlap(journal.partition());
        final boolean isContinued = known != null
                && journal.journalId() == known.journalId()
                && journal.floor() == known.floor()
                && isPartOf(journal.partition(), known.partition());
        return isContinued ? known : null;
    }

    /** Returns the {@link BoundFloor} of the journal that serves a name, or 0 if it has none. Does not allocate. */
    public long boundFloorOf(final DirectBuffer name, final int offset, final int length) {
        int count = 1;
        int index = 0;
        for (int i = 0; mayHaveBoundFloor && i < entries.size(); i++) {
            final JournalEntry entry = entries.get(i);
            if (entry.partition().count() != count) {
                count = entry.partition().count();
                index = Partition.indexOf(name, offset, length, count);
            }
            if (entry.partition().index() == index) {
                return BoundFloor.is(entry.floor()) ? entry.floor() : 0;
            }
        }
        return 0;
    }

    /** Returns at most {@code countMax} entries from an index on, which may be out of range. */
    public RegistryPage page(final int from, final int countMax) {
        final int first = Math.max(0, Math.min(from, entries.size()));
        final int end = Math.min(entries.size(), first + countMax);
        return new RegistryPage(
                RegistryOutcome.UNCHANGED,
                revision,
                !hasGaps,
                List.copyOf(entries.subList(first, end)),
                end < entries.size());
    }

    /**
     * Decides a request, and applies it. A requester who may not change the registry still learns whether a journal is
     * registered or conflicts, so a gateway's restart needs no rights.
     *
     * @return the response, or null if the request needs a change that the requester may not make
     */
    public RegistryPage change(final JournalChange change, final boolean mayChange) {
        final JournalEntry journal = change.journal();
        final JournalEntry known = findOverlap(journal.partition());
        if (change.action() == RegistryAction.FORGET) {
            return mayChange ? forget(journal, known) : null;
        }
        final RegistryOutcome refusal = refusalOf(change, known);
        if (refusal != null) {
            return response(refusal, known);
        }
        final JournalEntry wanted =
                known == null ? journal : journal.withFloor(Math.max(journal.floor(), known.floor()));
        if (wanted.equals(known)
                || !mayChange && known != null && known.equals(wanted.withLocation(known.location()))) {
            return response(RegistryOutcome.UNCHANGED, known);
        }
        if (!mayChange) {
            return null;
        }
        hasGaps |= known == null && (change.action() == RegistryAction.ADOPT || journal.floor() > 0);
        replace(known, wanted);
        return response(RegistryOutcome.CHANGED, wanted);
    }

    /**
     * Decides a check-in, and applies it. The caller has authenticated it, and has applied its effect on tokens.
     *
     * @param token and {@code nowMs} are passed on in the response
     */
    public Standing checkIn(final CheckIn request, final long token, final long nowMs) {
        final JournalEntry journal = request.journal();
        final JournalEntry known = findOverlap(journal.partition());
        final RegistryOutcome refusal = refusalOf(new JournalChange(RegistryAction.ADOPT, journal), known);
        final RegistryOutcome outcome;
        if (refusal != null) {
            outcome = refusal;
        } else {
            outcome = request.isReport() ? report(request, known, nowMs) : RegistryOutcome.UNCHANGED;
        }
        final JournalEntry stored = findOverlap(journal.partition());
        return new Standing(outcome, stored, progressOf(stored), token, nowMs, hasForgotten);
    }

    /** Notes that the servers which have checked in are stopped, as after a resize. Their stamps stay. */
    public void onServersStopped() {
        progress.replaceAll((partition, before) -> before.ofChild(true));
    }

    /** Restores the revision and the gaps from a snapshot. */
    public void restore(final long snapshotRevision, final boolean snapshotHasGaps) {
        revision = snapshotRevision;
        hasGaps = snapshotHasGaps;
    }

    /**
     * Restores an entry from a snapshot.
     *
     * @throws IllegalStateException if it overlaps an earlier one
     */
    public void restore(final JournalEntry entry) {
        if (findOverlap(entry.partition()) != null) {
            throw new IllegalStateException("overlapping journals in the snapshot: partition=" + entry.partition());
        }
        entries.add(entry);
        mayHaveBoundFloor |= BoundFloor.is(entry.floor());
    }

    /** Restores an entry's progress from a snapshot. */
    public void restoreProgress(final Partition partition, final Progress stored) {
        progress.put(partition, stored);
    }

    /** Restores from a snapshot that an entry was removed. */
    public void restoreForgotten() {
        hasForgotten = true;
    }

    private RegistryOutcome report(final CheckIn request, final JournalEntry known, final long nowMs) {
        final JournalEntry journal = request.journal();
        if (known != null && isReplacement(journal, known)) {
            if (request.kind() != CheckIn.Kind.REPLACE) {
                return RegistryOutcome.TAKEN;
            }
        } else {
            final Stamp stamp =
                    progressOf(known).reports().get(request.member()).stamp();
            if (!stamp.equals(request.expected()) && !stamp.equals(request.next())) {
                return RegistryOutcome.OUTDATED;
            }
        }
        if (!journal.equals(known)) {
            hasGaps |= known == null;
            replace(known, journal);
        }
        final long seenMs = request.isStopping() ? 0 : Math.max(1, nowMs);
        final Report report = new Report(request.next(), request.place(), request.position(), seenMs);
        progress.put(journal.partition(), progressOf(journal).with(request.member(), report, request.tokenHighest()));
        return RegistryOutcome.CHANGED;
    }

    private static boolean isReplacement(final JournalEntry journal, final JournalEntry known) {
        return journal.journalId() != known.journalId() || journal.floor() > known.floor();
    }

    private RegistryOutcome refusalOf(final JournalChange change, final JournalEntry known) {
        final JournalEntry journal = change.journal();
        if (known == null) {
            return change.action() == RegistryAction.CREATE && hasGaps ? RegistryOutcome.UNPROVEN : null;
        }
        final boolean exists = change.action() == RegistryAction.ADOPT;
        final boolean isSame = journal.journalId() == known.journalId() && journal.floor() >= known.floor();
        if (!journal.partition().equals(known.partition())) {
            // Only a split gives a journal's ID a part of its partition.
            return exists && isSame && isPartOf(journal.partition(), known.partition())
                    ? null
                    : RegistryOutcome.OVERLAP;
        }
        return isSame || journal.floor() > known.floor() || exists && isChosenByCluster(journal, known)
                ? null
                : RegistryOutcome.TAKEN;
    }

    /**
     * Member 0 drops the journal that it has registered if another member has one. The disks of a replaced cluster look
     * the same, but have a lower floor, or return after the registered journal has served.
     */
    private boolean isChosenByCluster(final JournalEntry journal, final JournalEntry known) {
        return journal.isSameCluster(known)
                && (!hasCheckIns
                        || journal.floor() == known.floor()
                                && !progressOf(known).hasReports());
    }

    /** After a split, the other parts get entries too, so that none of them can pass for new. */
    private void replace(final JournalEntry known, final JournalEntry wanted) {
        entries.add(wanted);
        mayHaveBoundFloor |= BoundFloor.is(wanted.floor());
        if (known != null) {
            final Progress before = progressOf(known);
            final Progress inherited = wanted.partition().equals(known.partition())
                    ? before
                    : before.ofChild(isReplacement(wanted, known));
            entries.remove(known);
            progress.remove(known.partition());
            progress.put(wanted.partition(), isReplacement(wanted, known) ? inherited.ofReplacement() : inherited);
            final Partition whole = known.partition();
            final int count = wanted.partition().count();
            for (int index = whole.index(); index < count; index += whole.count()) {
                if (index != wanted.partition().index()) {
                    final Partition part = new Partition(index, count);
                    entries.add(new JournalEntry(part, known.journalId(), known.floor(), 0, ""));
                    progress.put(part, inherited);
                }
            }
        }
        entries.sort(ORDER);
        revision++;
    }

    private RegistryPage forget(final JournalEntry journal, final JournalEntry known) {
        if (known == null || !known.partition().equals(journal.partition())) {
            return response(RegistryOutcome.UNCHANGED, null);
        }
        if (known.journalId() != journal.journalId()) {
            return response(RegistryOutcome.TAKEN, known);
        }
        entries.remove(known);
        progress.remove(known.partition());
        hasForgotten = hasCheckIns;
        revision++;
        return response(RegistryOutcome.CHANGED, known);
    }

    private RegistryPage response(final RegistryOutcome outcome, final JournalEntry entry) {
        return new RegistryPage(outcome, revision, !hasGaps, entry == null ? List.of() : List.of(entry), false);
    }

    /** Two partitions share names if their indexes are equal modulo the greatest common divisor of their counts. */
    private JournalEntry findOverlap(final Partition partition) {
        for (final JournalEntry entry : entries) {
            final Partition other = entry.partition();
            if ((partition.index() - other.index()) % commonDivisor(partition.count(), other.count()) == 0) {
                return entry;
            }
        }
        return null;
    }

    private static boolean isPartOf(final Partition part, final Partition whole) {
        return part.count() % whole.count() == 0 && part.index() % whole.count() == whole.index();
    }

    private static int commonDivisor(final int a, final int b) {
        return b == 0 ? a : commonDivisor(b, a % b);
    }
}
