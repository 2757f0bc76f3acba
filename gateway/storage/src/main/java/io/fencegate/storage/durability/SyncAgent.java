package io.fencegate.storage.durability;

import io.fencegate.journal.Journal;
import io.fencegate.journal.fencelog.FenceLog;
import org.agrona.concurrent.Agent;

/**
 * Syncs the fence log or the journal in the background. One sync covers all that was appended during the previous one
 * (group commit). Fences and records each have an agent, so an open never waits for a long sync of writes.
 *
 * <p>A failed sync is never retried, because the kernel may have dropped the dirty pages. Its exception stops the
 * process.
 *
 * <p>Has its own thread.
 */
public final class SyncAgent implements Agent {
    public static final String FENCES_ROLE_NAME = "gate-fences";

    public static final String RECORDS_ROLE_NAME = "gate-records";

    private final String roleName;
    private final SyncStream stream;

    private SyncAgent(final String roleName, final SyncStream stream) {
        this.roleName = roleName;
        this.stream = stream;
    }

    /** Creates the agent that syncs the fence log, which runs at every durability level. */
    public static SyncAgent ofFences(final FenceLog fenceLog) {
        return new SyncAgent(FENCES_ROLE_NAME, new Fences(fenceLog));
    }

    /** Creates the agent that syncs the journal at {@link Durability#DISK}. It runs {@code synced} after each sync. */
    public static SyncAgent ofRecords(final Journal journal, final AppendedPosition appended, final Runnable synced) {
        return new SyncAgent(RECORDS_ROLE_NAME, new Records(journal, appended, synced));
    }

    /** Returns whether anything appended is not yet on disk. Any thread. */
    public boolean hasWork() {
        return stream.synced() < stream.appended();
    }

    @Override
    public int doWork() {
        if (!hasWork()) {
            return 0;
        }
        stream.sync();
        return 1;
    }

    @Override
    public String roleName() {
        return roleName;
    }

    /** A log that the event loop appends to and the agent syncs. */
    private interface SyncStream {
        /** Returns the offset or position appended so far, which never decreases. */
        long appended();

        /** Returns the offset or position that is on disk, which never decreases. */
        long synced();

        /**
         * Syncs everything appended so far.
         *
         * @throws java.io.UncheckedIOException if that fails; the state on disk is then unknown, and the process must
         *     stop
         */
        void sync();
    }

    private record Fences(FenceLog fenceLog) implements SyncStream {
        @Override
        public long appended() {
            return fenceLog.appendedOffset();
        }

        @Override
        public long synced() {
            return fenceLog.syncedOffset();
        }

        @Override
        public void sync() {
            fenceLog.sync();
        }
    }

    private record Records(Journal journal, AppendedPosition position, Runnable onSynced) implements SyncStream {
        @Override
        public long appended() {
            return position.get();
        }

        @Override
        public long synced() {
            return journal.syncedPosition();
        }

        @Override
        public void sync() {
            journal.sync();
            onSynced.run();
        }
    }
}
