package io.fencegate.verification.hosts;

import io.fencegate.journal.recovery.RecordView;
import io.fencegate.verification.history.Journals;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The acknowledged writes of a holder that writes 0, 1, 2 and so on under one lock. Thread-safe. */
final class HolderTracker {
    private final String resource;
    private long token;
    private int writes;
    private long acknowledgedNs;
    private long gapMaxNs;

    HolderTracker(final String resource) {
        this.resource = resource;
    }

    String resource() {
        return resource;
    }

    synchronized void onAcknowledged(final long heldToken) {
        final long nowNs = System.nanoTime();
        if (writes++ == 0) {
            token = heldToken;
        } else {
            gapMaxNs = Math.max(gapMaxNs, nowNs - acknowledgedNs);
        }
        acknowledgedNs = nowNs;
    }

    synchronized long token() {
        return token;
    }

    synchronized int writes() {
        return writes;
    }

    /** Returns the longest time between two acknowledgements. */
    synchronized long gapMaxMs() {
        return TimeUnit.NANOSECONDS.toMillis(gapMaxNs);
    }

    /** Returns the violation, unless a journal has each write once, in order and under the first token. */
    synchronized Optional<String> compare(final Path journal) {
        final List<String> stored = new ArrayList<>();
        Journals.read(journal, record -> {
            if (record.kind() == RecordView.Kind.WRITE_ACCEPTED && record.token() == token) {
                stored.add(record.bytes()
                        .getStringWithoutLengthUtf8(0, record.bytes().capacity()));
            }
        });
        int matching = 0;
        while (matching < stored.size() && stored.get(matching).equals(Integer.toString(matching))) {
            matching++;
        }
        if (matching == writes && stored.size() == writes) {
            return Optional.empty();
        }
        return Optional.of("the journal differs from a holder's writes: resource=" + resource + " acknowledged="
                + writes + " stored=" + stored.size() + " firstDifference=" + matching);
    }
}
