package io.fencegate.journal.index;

import io.fencegate.journal.fencelog.FenceLogFiles;
import io.fencegate.journal.fencelog.TrimmedHistory;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.EntrySource;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalCorruptException;
import java.security.SecureRandom;
import org.agrona.CloseHelper;

/** A table of resources that is loaded from a checkpoint in short steps, so that other reads go on meanwhile. */
final class StoredLedger implements AutoCloseable {
    private static final int STEP_RESOURCES = 1024;

    private final FenceLedger ledger = new FenceLedger(new SecureRandom().nextLong());
    private final FenceState resource = new FenceState();
    private EntrySource source;
    private AutoCloseable file;
    private Checkpoint checkpoint;
    private boolean isNumbered;
    private boolean hasReclaims;

    /** Starts to load the last checkpoint, and takes over its files. */
    void start(final FenceLogFiles stored) {
        start(stored, stored);
    }

    /** Starts to load the start of history, and takes over its file. */
    void start(final TrimmedHistory stored) {
        start(stored, stored);
    }

    private void start(final EntrySource stored, final AutoCloseable storedFile) {
        close();
        source = stored;
        file = storedFile;
        checkpoint = stored.checkpoint();
        isNumbered = stored.isNumbered();
    }

    boolean isStarted() {
        return checkpoint != null;
    }

    /** Loads some resources, and returns whether all are loaded. After a failure the table is empty. */
    boolean loadSome() {
        try {
            for (int i = 0; i < STEP_RESOURCES && source != null; i++) {
                loadNext();
            }
            return source == null;
        } catch (final RuntimeException e) {
            close();
            throw e;
        }
    }

    private void loadNext() {
        String violation = null;
        if (source.nextResource(resource)) {
            violation = ledger.restore(resource);
            hasReclaims |= resource.reclaimedToken() > 0;
        } else if (ledger.size() == checkpoint.resources()) {
            closeFile();
        } else {
            violation = "checkpoint is damaged: resources=" + checkpoint.resources() + " intact=" + ledger.size();
        }
        if (violation != null) {
            throw new JournalCorruptException(source.file(), checkpoint.position(), violation);
        }
    }

    FenceLedger ledger() {
        return ledger;
    }

    Checkpoint checkpoint() {
        return checkpoint;
    }

    /** Returns whether the checkpoint's offsets are final. */
    boolean isNumbered() {
        return isNumbered;
    }

    /** Returns whether any handle had been reclaimed at the checkpoint. */
    boolean hasReclaims() {
        return hasReclaims;
    }

    private void closeFile() {
        CloseHelper.quietClose(file);
        file = null;
        source = null;
    }

    /** Empties the table. It can be started again. */
    @Override
    public void close() {
        closeFile();
        ledger.close();
        checkpoint = null;
        hasReclaims = false;
    }
}
