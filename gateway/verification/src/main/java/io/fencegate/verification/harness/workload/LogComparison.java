package io.fencegate.verification.harness.workload;

import io.fencegate.core.grant.Token;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.verification.checker.fact.Findings;
import io.fencegate.verification.history.Journals;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Compares a journal with what the holders of logs saw, in one pass: each record was sent, each acknowledged trim is
 * stored, and each take-over of the ledger had the state of all records with lower tokens. Not thread-safe.
 */
final class LogComparison {
    private final Map<Integer, String> names = new HashMap<>();
    private final Map<String, NavigableMap<Long, Long>> trimsByToken = new HashMap<>();
    private final NavigableMap<Long, Long> digestsByToken = new TreeMap<>();
    private final Set<RemoteHistory.Write> sent;
    private final Set<Long> trackedTokens;
    private final List<String> violations = new ArrayList<>();
    private long offset;
    private long digest;
    private long reclaims;

    /**
     * Starts before the journal's first record.
     *
     * @param trackedTokens those whose records {@code JournalComparison} checks
     */
    LogComparison(final Set<RemoteHistory.Write> sent, final Set<Long> trackedTokens) {
        this.sent = sent;
        this.trackedTokens = trackedTokens;
    }

    void read(final Path journal) {
        Journals.read(journal, this::onRecord);
    }

    private void onRecord(final RecordView record) {
        final String name = names.get(record.handle());
        switch (record.kind()) {
            case FENCE_RAISED -> names.put(record.handle(), Journals.nameOf(record));
            case FENCE_RECLAIMED -> reclaims++;
            case RESOURCE_TRIMMED -> onTrim(name, record.token(), record.offsetTrimmed());
            case WRITE_ACCEPTED ->
                onWrite(
                        new RemoteHistory.Write(name, record.token(), record.sequence(), record.payloadCrc()),
                        (record.flags() & RecordView.FLAG_CHUNK) != 0);
            default -> {
                // No holder depends on the others.
            }
        }
    }

    void onTrim(final String resource, final long token, final long before) {
        final NavigableMap<Long, Long> trims = trimsByToken.computeIfAbsent(resource, name -> new TreeMap<>());
        trims.put(token, Math.max(before, upTo(trims, token)));
    }

    void onWrite(final RemoteHistory.Write write, final boolean isChunk) {
        final boolean isLedger = LedgerHolder.RESOURCE.equals(write.resource());
        if (!(isLedger && isChunk) && !trackedTokens.contains(write.token()) && !sent.contains(write)) {
            violations.add("the journal holds a write that nobody sent: " + write);
        }
        if (isLedger) {
            digest = isChunk ? digest : LedgerHolder.digest(digest, offset, write.token(), write.crc());
            digestsByToken.put(write.token(), digest);
            offset++;
        }
    }

    void checkTrims(final String resource, final Trims trims) {
        final NavigableMap<Long, Long> stored = trimsByToken.getOrDefault(resource, new TreeMap<>());
        trims.acknowledgedByToken().forEach((token, before) -> {
            if (upTo(stored, token) < before) {
                violations.add("an acknowledged trim is lost: resource=" + resource + " token=" + Token.describe(token)
                        + " before=" + before);
            }
        });
    }

    void checkTakeOver(final long token, final long state) {
        if (state != upTo(digestsByToken, token - 1)) {
            violations.add("S8: a new holder's state is not that of the records with lower tokens: resource="
                    + LedgerHolder.RESOURCE + " token=" + Token.describe(token));
        }
    }

    long reclaims() {
        return reclaims;
    }

    /** Returns the first few violations. */
    List<String> violations() {
        return violations.subList(0, Math.min(violations.size(), Findings.KEPT_MAX));
    }

    private static long upTo(final NavigableMap<Long, Long> byToken, final long token) {
        final Map.Entry<Long, Long> entry = byToken.floorEntry(token);
        return entry == null ? 0 : entry.getValue();
    }
}
