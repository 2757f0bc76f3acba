package io.fencegate.storage.replay;

import io.fencegate.core.access.Right;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.Journal;
import io.fencegate.journal.index.JournalIndex;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.storage.session.Session;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The journal as readers see it: through its index, which this class keeps at the durable position.
 *
 * <p>The replay agent's thread.
 */
public final class ReplaySource implements AutoCloseable {
    /** The interval at which failures are retried, and retention's changes are adopted. */
    private static final long HOUSEKEEPING_INTERVAL_NS = 1_000_000_000L;

    /** The interval at which removed segments that were opened for a last record are closed, to free their space. */
    private static final long CLOSE_REMOVED_INTERVAL_NS = 10_000_000_000L;

    /** How long after a write the agent still pauses between steps of work. */
    private static final long QUIET_NS = 1_000_000_000L;

    private static final int LOGGED_MAX = 100;

    private static final Logger LOGGER = LoggerFactory.getLogger(ReplaySource.class);

    private final Set<String> logged = new HashSet<>();
    private final Journal journal;
    private final Path directory;
    private final ErrorHandler errors;
    private final ReplayBounds bounds;
    private final Waiters waiters;
    private final JournalIndex index;
    private final IndexSchedule schedule;
    private Partition partition = Partition.WHOLE;
    private boolean isBehind = true;
    private long housekeepingNs;
    private long removedClosedNs;
    private long positionSeen;
    private long writtenNs;
    private boolean isQuiet;

    /**
     * Creates a source without opening any file.
     *
     * @param freeFloorBytes the disk reserve, which index files leave free
     * @param bounds how much of the journal may be sent
     * @param errors receives failures to read a record
     * @param nowNs the time of a monotonic clock
     */
    public ReplaySource(
            final Journal journal,
            final Path directory,
            final long freeFloorBytes,
            final ReplayBounds bounds,
            final ErrorHandler errors,
            final long nowNs) {
        this.journal = journal;
        this.directory = directory;
        this.errors = errors;
        this.bounds = bounds;
        waiters = new Waiters(journal.followed());
        index = new JournalIndex(journal, directory, freeFloorBytes, waiters);
        housekeepingNs = nowNs;
        removedClosedNs = nowNs;
        writtenNs = nowNs;
        schedule = new IndexSchedule(nowNs, journal.position());
    }

    /** Restricts reads to one partition's names, and returns this. Call it before the replay agent starts. */
    public ReplaySource restrictTo(final Partition only) {
        partition = only;
        return this;
    }

    /**
     * Does one step of indexing. Records that wake nobody do not count as work, so the thread backs off while they
     * arrive, and indexes them in batches.
     */
    int doWork(final long nowNs, final boolean hasReaders) {
        noteWrites(nowNs);
        if (nowNs - housekeepingNs >= HOUSEKEEPING_INTERVAL_NS) {
            housekeepingNs = nowNs;
            index.retry();
            tryRefresh();
        }
        if (nowNs - removedClosedNs >= CLOSE_REMOVED_INTERVAL_NS) {
            removedClosedNs = nowNs;
            index.stored().closeRemoved();
        }
        if (hasReaders || isBehind || schedule.isDue(nowNs, positionSeen)) {
            final long positionBefore = index.position();
            // A member that does not lead learns of no confirmations. It has them all before it serves.
            isBehind = index.advance(bounds.isServing() ? bounds.durablePosition() : journal.position());
            if (index.position() != positionBefore) {
                waiters.onChange(Waiters.ANY_RECORD);
            }
        }
        return (isBehind ? 1 : 0) + index.buildMissing();
    }

    private void noteWrites(final long nowNs) {
        final long position = journal.position();
        if (position != positionSeen) {
            positionSeen = position;
            writtenNs = nowNs;
        }
        isQuiet = nowNs - writtenNs >= QUIET_NS;
    }

    /** Returns whether nothing has been written lately, so that there is no writer to pause for. */
    boolean isQuiet() {
        return isQuiet;
    }

    private boolean tryRefresh() {
        try {
            return index.refresh();
        } catch (final UncheckedIOException unreadable) {
            // The index starts again, and has the failure if that lasts.
            return true;
        }
    }

    /** Returns why a client that reads all partitions may not take this gateway for one of them, or null. */
    Verdict refusalAs(final int partitionIndex, final int partitionCount) {
        final boolean isExpected = partition.index() == partitionIndex && partition.count() == partitionCount;
        return isExpected || partition.count() == 1 ? null : Verdict.WRONG_PARTITION;
    }

    JournalIndex index() {
        return index;
    }

    Waiters waiters() {
        return waiters;
    }

    /** Returns the last position that may be sent. */
    long durablePosition() {
        return bounds.durablePosition();
    }

    /** Returns whether the index is loaded, and has only records that may be sent. */
    boolean isReadable() {
        return index.position() >= 0 && index.position() <= bounds.durablePosition();
    }

    boolean isServing() {
        return bounds.isServing();
    }

    /** Returns whether offsets may be sent. */
    boolean isNumbered() {
        return index.isNumbered() && bounds.isNumbered();
    }

    /** Returns why a session may not read the name that fills a buffer, or null. */
    Verdict refusalOf(final Session session, final DirectBuffer name) {
        if (!session.permit().rights().allows(Right.READ, name, 0, name.capacity())) {
            return Verdict.NOT_ALLOWED;
        }
        return partition.contains(name, 0, name.capacity()) ? null : Verdict.WRONG_PARTITION;
    }

    /** Returns the verdict for a read that failed; or null if it is to be repeated, because retention moved files. */
    Verdict verdictOf(final RuntimeException cause) {
        if (tryRefresh()) {
            return null;
        }
        report(cause);
        return cause instanceof JournalCorruptException ? Verdict.CORRUPT_PAYLOAD : Verdict.OVERLOADED;
    }

    /**
     * Reports an unreadable record to the error log. The first {@value #LOGGED_MAX} distinct messages are also logged,
     * once each.
     */
    void report(final RuntimeException cause) {
        errors.onError(cause);
        if (logged.size() < LOGGED_MAX && logged.add(String.valueOf(cause.getMessage()))) {
            LOGGER.error(
                    "cannot read a record for a client; the gateway continues to serve: directory={}",
                    directory,
                    cause);
        }
    }

    long identity() {
        return journal.identity();
    }

    long generation() {
        return journal.generation();
    }

    @Override
    public void close() {
        index.close();
    }
}
