package io.fencegate.app.audit;

import io.fencegate.journal.JournalReader;
import io.fencegate.journal.JournalTrimmedException;
import io.fencegate.journal.Replay;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/**
 * Finds who raised a fence, or opened a resource last, before a given position. It reads backwards on demand, in
 * growing steps, until it has found that record.
 *
 * <p>Not thread-safe.
 */
public final class EarlierFences {
    private static final int FIRST_STEP = 4096;
    private static final int GROWTH = 8;
    private static final int POLL_LIMIT = 1024;

    private final Path journal;
    private final long end;
    private final boolean isCopy;
    private RecordIdentities fences = new RecordIdentities();
    private long step = FIRST_STEP;
    private boolean hasReadAll;

    /**
     * Creates a look-up, without reading yet.
     *
     * @param journal the journal's directory
     * @param end the first position that the caller reads itself
     * @param isCopy whether the journal may have a torn tail
     */
    public EarlierFences(final Path journal, final long end, final boolean isCopy) {
        this.journal = journal;
        this.end = end;
        this.isCopy = isCopy;
        hasReadAll = end <= 1;
    }

    /**
     * Returns who raised a fence. The identity is empty unless the token was the handle's fence at the position, and
     * its record is retained.
     */
    public Identity of(final int handle, final long token) {
        return hasFence(handle) ? fences.ofFence(handle, token) : Identity.NONE;
    }

    /** Returns whether a retained record before the position raised the handle's fence. */
    public boolean hasFence(final int handle) {
        return readUntil(() -> fences.hasFence(handle));
    }

    /** Returns who could write with a token at the position. The identity is empty unless that record is retained. */
    public Identity senderOf(final int handle, final long token) {
        return hasSender(handle) ? fences.ofSender(handle, token) : Identity.NONE;
    }

    /** Returns whether a retained record before the position raised the handle's fence or reopened it. */
    public boolean hasSender(final int handle) {
        return readUntil(() -> fences.hasSender(handle));
    }

    private boolean readUntil(final BooleanSupplier isFound) {
        while (!hasReadAll && !isFound.getAsBoolean()) {
            read(Math.max(1, end - step));
            step *= GROWTH;
        }
        return isFound.getAsBoolean();
    }

    private void read(final long first) {
        final Replay replay = Replay.of(journal)
                .positions(first, end - 1)
                .kinds(RecordView.Kind.FENCE_RAISED, RecordView.Kind.RESOURCE_REOPENED)
                .nameless();
        final RecordIdentities found = new RecordIdentities();
        try (JournalReader reader = (isCopy ? replay.copy() : replay).open()) {
            hasReadAll = first <= reader.positionFirst();
            int polled;
            do {
                polled = reader.poll(found::next, POLL_LIMIT);
            } while (polled > 0);
            fences = found;
        } catch (final JournalTrimmedException | JournalCorruptException unreadable) {
            // What was read up to there may be outdated at the position, and would name the wrong sender.
            hasReadAll = true;
        }
    }
}
