package io.fencegate.storage.durability;

import io.fencegate.journal.Journal;
import io.fencegate.journal.disk.Background;
import java.util.function.LongSupplier;
import org.agrona.concurrent.Agent;

/**
 * Syncs and closes the segments that the event loop has filled. That can take as long as writing a whole segment, and
 * must delay neither the next segment's allocation nor a response. It also syncs the open segment on request.
 *
 * <p>Has its own thread.
 */
public final class SealingAgent implements Agent {
    public static final String ROLE_NAME = "gate-sealing";

    /** The pause between idle duty cycles. */
    public static final long IDLE_MS = 10;

    private static final long REST_US = 500;

    private final Journal journal;
    private final LongSupplier positionToSync;

    /**
     * Creates the agent.
     *
     * @param positionToSync see {@link CheckpointAgent#positionToSync()}
     */
    public SealingAgent(final Journal journal, final LongSupplier positionToSync) {
        this.journal = journal;
        this.positionToSync = positionToSync;
    }

    /** Returns whether there is a segment to seal or to sync. Any thread. */
    public boolean hasWork() {
        return journal.isSealDue() || isSyncDue();
    }

    private boolean isSyncDue() {
        return journal.syncedPosition() < positionToSync.getAsLong();
    }

    @Override
    public void onStart() {
        Background.enter(REST_US, journal::isSealUrgent);
    }

    @Override
    public int doWork() {
        final int sealed = journal.seal();
        if (sealed == 0 && isSyncDue()) {
            journal.sync();
            return 1;
        }
        return sealed;
    }

    @Override
    public String roleName() {
        return ROLE_NAME;
    }
}
