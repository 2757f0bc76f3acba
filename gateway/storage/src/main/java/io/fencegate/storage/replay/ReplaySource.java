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
 * The journal as replays read it: from its files, as any other process could, and not beyond what is durable.
 *
 * <p>The replay agent's thread.
 */
public final class ReplaySource implements AutoCloseable {
    /** A reader, and its memory, is taken once in so long, in nanoseconds: who comes and goes in a loop costs no more. */
    static final long OPEN_INTERVAL_NS = 50_000_000L;

    /** Files that retention has removed are let go of once in so long, in nanoseconds. */
    private static final long TEND_INTERVAL_NS = 10_000_000_000L;

    private static final int TOLD_MAX = 100;

    private static final Logger LOGGER = LoggerFactory.getLogger(ReplaySource.class);

    private final Journal journal;
    private final Path directory;
    private final ErrorHandler errors;
    private final ReplayBounds bounds;
    private final StoredRecords stored;
    private Partition partition = Partition.WHOLE;
    private long openedNs;
    private long tendedNs;
    private final Set<String> told = new HashSet<>();

    /**
     * Opens no file yet.
     *
     * @param journal that is being written
     * @param directory of the journal
     * @param durability at which a record may be told of
     * @param errors told of records that cannot be told
     * @param nowNs of a clock that only rises, in nanoseconds
     */
    public ReplaySource(
            final Journal journal,
            final Path directory,
            final Durability durability,
            final ErrorHandler errors,
            final long nowNs) {
        this(journal, directory, ReplayBounds.of(journal, durability), errors, nowNs);
    }

    /**
     * Opens no file yet.
     *
     * @param journal that is being written
     * @param directory of the journal
     * @param bounds how much of it may be sent
     * @param errors receives failures to read a record
     * @param nowNs of a monotonic clock, in nanoseconds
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
        tendedNs = nowNs;
    }

    /** Up to where records may be told of. */
    long durablePosition() {
        return bounds.durablePosition();
    }

    /**
     * Restricts replays to one partition's names. Call it before the replay agent starts.
     *
     * @param only the gateway's partition
     * @return this
     */
    public ReplaySource of(final Partition only) {
        partition = only;
        return this;
    }

    boolean contains(final DirectBuffer name, final int length) {
        return partition.contains(name, 0, length);
    }

    boolean isServing() {
        return bounds.isServing();
    }

    /** Gives the disk the space back of records that were read and are removed now. */
    void tend(final long nowNs) {
        if (nowNs - tendedNs >= TEND_INTERVAL_NS) {
            tendedNs = nowNs;
            stored.closeRemoved();
        }
    }

    /** What is said of a record that is durable, and does not come. */
    JournalCorruptException missing(final long position) {
        return new JournalCorruptException(directory.toString(), position, "a durable record cannot be read");
    }

    /** Whether a reader may be opened now. */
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

    /** The generation of the last record that retention has removed, or 0. */
    long generationTrimmed() {
        try (TrimmedHistory history = TrimmedHistory.open(new JournalDirectory(directory))) {
            return history.checkpoint().generation();
        }
    }

    /** Says why a record cannot be told, once for all who ask for it; of very many the error log alone tells. */
    void tell(final RuntimeException cause) {
        errors.onError(cause);
        if (told.size() < TOLD_MAX && told.add(String.valueOf(cause.getMessage()))) {
            LOGGER.error(
                    "cannot read a record for a client; the gateway continues to serve: directory={}",
                    directory,
                    cause);
        }
    }

    /** Records by their locator. */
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
