package io.fencegate.storage.durability;

import io.fencegate.journal.Journal;
import io.fencegate.journal.fencelog.FenceLog;
import org.agrona.concurrent.Agent;

/**
 * Brings one stream to disk: one sync for all that arrived meanwhile, so that the line never waits. Fences and records have
 * an agent each, so that the sync of an open never stands behind a long one of writes. A sync that failed is never tried
 * again: what it was to write may be gone from the page cache, and the exception stops the process.
 *
 * <p>Always has a thread of its own.
 */
public final class SyncAgent implements Agent {
    /** Name of the agent that syncs fences and its thread. */
    public static final String FENCES_ROLE_NAME = "gate-fences";

    /** Name of the agent that syncs records and its thread. */
    public static final String RECORDS_ROLE_NAME = "gate-records";

    private final String roleName;
    private final SyncStream stream;

    private SyncAgent(final String roleName, final SyncStream stream) {
        this.roleName = roleName;
        this.stream = stream;
    }

    /**
     * Brings fences to disk, at every durability.
     *
     * @param fenceLog that the line appends to
     * @return the agent
     */
    public static SyncAgent ofFences(final FenceLog fenceLog) {
        return new SyncAgent(FENCES_ROLE_NAME, new Fences(fenceLog));
    }

    /**
     * Brings records to disk, at {@link Durability#DISK}.
     *
     * @param journal that the line appends to
     * @param appended how far the line has come
     * @param synced told after each sync
     * @return the agent
     */
    public static SyncAgent ofRecords(final Journal journal, final AppendedPosition appended, final Runnable synced) {
        return new SyncAgent(RECORDS_ROLE_NAME, new Records(journal, appended, synced));
    }

    /** Whether something was appended that is not on disk. Any thread. @return true until it is */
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
