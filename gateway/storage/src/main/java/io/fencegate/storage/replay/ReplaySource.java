package io.fencegate.storage.replay;

import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.grant.Partition;
import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalReader;
import io.fencegate.journal.Replay;
import io.fencegate.journal.StoredRecords;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.TrimmedHistory;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.storage.durability.Durability;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The journal as replays read it: from its files, as another process would, and only up to the durable position.
 *
 * <p>The replay agent's thread.
 */
public final class ReplaySource implements AutoCloseable {
    /**
     * The least time between opening two readers, which bounds the allocation caused by clients that reconnect in a
     * loop.
     */
    static final long OPEN_INTERVAL_NS = 50_000_000L;

    /** The interval at which files that retention has removed are closed. */
    private static final long CLOSE_REMOVED_INTERVAL_NS = 10_000_000_000L;

    private static final int LOGGED_MAX = 100;

    private static final Logger LOGGER = LoggerFactory.getLogger(ReplaySource.class);

    private final Journal journal;
    private final Path directory;
    private final ErrorHandler errors;
    private final ReplayBounds bounds;
    private final StoredRecords stored;
    private Partition partition = Partition.WHOLE;
    private long openedNs;
    private long removedClosedNs;
    private final Set<String> logged = new HashSet<>();

    /** Creates a single gateway's source, which sends records once they are durable at the given level. */
    public ReplaySource(
            final Journal journal,
            final Path directory,
            final Durability durability,
            final ErrorHandler errors,
            final long nowNs) {
        this(journal, directory, ReplayBounds.of(journal, durability), errors, nowNs);
    }

    /**
     * Creates a source without opening any file.
     *
     * @param bounds how much of the journal may be sent
     * @param errors receives failures to read a record
     * @param nowNs the time of a monotonic clock
     */
    public ReplaySource(
            final Journal journal,
            final Path directory,
            final ReplayBounds bounds,
            final ErrorHandler errors,
            final long nowNs) {
        this.journal = journal;
        this.directory = directory;
        this.errors = errors;
        this.bounds = bounds;
        stored = journal.openStored();
        openedNs = nowNs - OPEN_INTERVAL_NS;
        removedClosedNs = nowNs;
    }

    /** Returns the last position that may be sent. */
    long durablePosition() {
        return bounds.durablePosition();
    }

    /** Restricts replays to one partition's names, and returns this. Call it before the replay agent starts. */
    public ReplaySource restrictTo(final Partition only) {
        partition = only;
        return this;
    }

    boolean contains(final DirectBuffer name, final int length) {
        return partition.contains(name, 0, length);
    }

    boolean isServing() {
        return bounds.isServing();
    }

    /** Periodically closes the files that retention has removed, to free their disk space. */
    void closeRemoved(final long nowNs) {
        if (nowNs - removedClosedNs >= CLOSE_REMOVED_INTERVAL_NS) {
            removedClosedNs = nowNs;
            stored.closeRemoved();
        }
    }

    /** Returns the exception for a durable record that cannot be read. */
    JournalCorruptException missing(final long position) {
        return new JournalCorruptException(directory.toString(), position, "a durable record cannot be read");
    }

    boolean mayOpen(final long nowNs) {
        return nowNs - openedNs >= OPEN_INTERVAL_NS;
    }

    /** Opens a reader of a resource's accepted records from a position on. */
    JournalReader open(final String resource, final int handle, final long position, final long nowNs) {
        openedNs = nowNs;
        final Replay replay = Replay.of(directory).resource(resource);
        return (handle == FenceTable.NO_HANDLE ? replay : replay.handle(handle))
                .nameless()
                .kinds(RecordView.Kind.WRITE_ACCEPTED)
                .positions(position, Long.MAX_VALUE)
                .open();
    }

    /** Returns the generation of the last record that retention has removed, or 0. */
    long generationTrimmed() {
        try (TrimmedHistory history = TrimmedHistory.open(new JournalDirectory(directory))) {
            return history.checkpoint().generation();
        }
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

    /** Returns the reader for records by locator. */
    StoredRecords stored() {
        return stored;
    }

    long identity() {
        return journal.identity();
    }

    long generation() {
        return journal.generation();
    }

    @Override
    public void close() {
        stored.close();
    }
}
