package io.fencegate.journal.chain;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.kept.KeptDirectory;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hashes the records that one step of retention removes, so that retention can never outrun the chain. A record that
 * survives gets a row of its own, against which it can be verified later. The rows count once the step has moved the
 * start of history to their end. Until then, readers ignore them.
 *
 * <p>Not thread-safe. Requires the retention lock.
 */
public final class RemovalChain implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(RemovalChain.class);

    private final NodeHasher hasher = new NodeHasher();
    private final JournalDirectory directory;
    private final NodeWriter writer;
    private final long lengthMax;
    private final long positionStart;
    private final long rowsBefore;
    private long survivorsMerged;

    /** Begins a step at the current start of history. */
    public RemovalChain(final JournalDirectory directory) throws IOException {
        this.directory = directory;
        // Retention must be able to free a full disk, even if survivors then cannot be verified.
        lengthMax = new KeptDirectory(directory).freeLength() / 2;
        try (RemovedNodes removed = RemovedNodes.open(directory)) {
            if (removed.count() == 0 && removed.file().count() > 0) {
                LOGGER.warn(
                        "the hash chain lacks removed records, and starts again: directory={} positionFirst={}",
                        directory.root(),
                        removed.chainFirst());
            }
            positionStart = removed.last();
            rowsBefore = removed.count();
            writer = new NodeWriter(removed.file().path(), rowsBefore, positionStart + 1);
        }
    }

    /** Adds the next record. */
    public void add(final RecordView record, final boolean isSurvivor) {
        if (isSurvivor && writer.lengthAdded() < lengthMax) {
            writer.addAlone(hasher.leafOf(record));
        } else {
            survivorsMerged += isSurvivor ? 1 : 0;
            writer.add(hasher.leafOf(record));
        }
    }

    /** Makes the rows durable. Call it before the step commits, which syncs the directory. */
    public void sync() throws IOException {
        writer.sync();
        if (survivorsMerged > 0) {
            LOGGER.warn(
                    "the disk has no space for the hashes of kept records, so an audit cannot verify them:"
                            + " directory={} records={}",
                    directory.root(),
                    survivorsMerged);
        }
    }

    /** Frees the rows' space if the step was not committed. */
    @Override
    public void close() throws IOException {
        try (writer) {
            if (directory.trimmed().stream().allMatch(position -> position <= positionStart)) {
                writer.truncate(rowsBefore);
            }
        }
    }
}
