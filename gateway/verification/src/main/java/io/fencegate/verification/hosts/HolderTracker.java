package io.fencegate.verification.hosts;

import io.fencegate.journal.recovery.RecordView;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.history.Journals;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The writes of a holder that writes 0, 1, 2 and so on, and skips a number after a failure. Thread-safe. */
final class HolderTracker {
    private final List<Write> acknowledged = new ArrayList<>();
    private final Set<String> inDoubt = new HashSet<>();
    private final String resource;
    private boolean mayTimeOut;
    private boolean mayFail;
    private int timeouts;
    private long acknowledgedNs;
    private long gapMaxNs;
    private long recentGapMaxNs;

    /** The payload and the token of one write. */
    private record Write(String number, long token) {}

    HolderTracker(final String resource) {
        this.resource = resource;
    }

    String resource() {
        return resource;
    }

    /** Returns the payload of the next write. */
    synchronized String next() {
        return Integer.toString(acknowledged.size() + inDoubt.size());
    }

    synchronized void onAcknowledged(final long token) {
        final long nowNs = System.nanoTime();
        if (!acknowledged.isEmpty()) {
            recentGapMaxNs = Math.max(recentGapMaxNs, nowNs - acknowledgedNs);
            gapMaxNs = Math.max(gapMaxNs, recentGapMaxNs);
            if (!mayFail && token != acknowledged.get(0).token()) {
                throw Checks.violation("a holder's token has changed: resource=" + resource + " token=" + token);
            }
        }
        acknowledged.add(new Write(next(), token));
        acknowledgedNs = nowNs;
    }

    /** Throws a VIOLATION unless failures are allowed. */
    synchronized void onFailed(final String error) {
        if (!mayFail) {
            throw Checks.violation("a holder has lost its lock: resource=" + resource + " error=" + error);
        }
        inDoubt.add(next());
    }

    /** A write has had no response in time, and the holder goes on. Throws a VIOLATION unless that is allowed. */
    synchronized void onUnanswered(final String error) {
        if (!mayTimeOut) {
            throw Checks.violation("a holder's write has timed out: resource=" + resource + " error=" + error);
        }
        timeouts++;
        inDoubt.add(next());
    }

    synchronized void allowTimeouts() {
        mayTimeOut = true;
    }

    /** Lets the holder lose its lock from now on. */
    synchronized void allowFailures() {
        mayFail = true;
    }

    synchronized int writes() {
        return acknowledged.size();
    }

    synchronized int failures() {
        return inDoubt.size() - timeouts;
    }

    synchronized int timeouts() {
        return timeouts;
    }

    /** Returns the longest time between two acknowledgements. */
    synchronized long gapMaxMs() {
        return TimeUnit.NANOSECONDS.toMillis(gapMaxNs);
    }

    /** Returns the longest time between two acknowledgements since the last call. */
    synchronized long takeGapMaxMs() {
        final long gapMs = TimeUnit.NANOSECONDS.toMillis(recentGapMaxNs);
        recentGapMaxNs = 0;
        return gapMs;
    }

    /** Returns the tokens of the resource's writes in a journal. */
    Set<Long> tokensIn(final Path journal) {
        return writesIn(journal).stream().map(Write::token).collect(Collectors.toSet());
    }

    /** Returns the violation, unless a journal has each acknowledged write once, in order and under its token. */
    synchronized Optional<String> compare(final Path journal) {
        final Set<String> optional = new HashSet<>(inDoubt);
        final List<Write> stored = writesIn(journal);
        stored.removeIf(write -> optional.remove(write.number()));
        if (stored.equals(acknowledged)) {
            return Optional.empty();
        }
        int matching = 0;
        while (matching < Math.min(stored.size(), writes())
                && stored.get(matching).equals(acknowledged.get(matching))) {
            matching++;
        }
        return Optional.of("the journal differs from a holder's writes: resource=" + resource + " acknowledged="
                + writes() + " stored=" + stored.size() + " firstDifference=" + matching);
    }

    private List<Write> writesIn(final Path journal) {
        final Map<Integer, String> names = new HashMap<>();
        final List<Write> stored = new ArrayList<>();
        Journals.read(journal, record -> {
            if (record.kind() == RecordView.Kind.FENCE_RAISED) {
                names.put(record.handle(), Journals.nameOf(record));
            } else if (record.kind() == RecordView.Kind.WRITE_ACCEPTED && resource.equals(names.get(record.handle()))) {
                stored.add(new Write(
                        record.bytes()
                                .getStringWithoutLengthUtf8(0, record.bytes().capacity()),
                        record.token()));
            }
        });
        return stored;
    }
}
