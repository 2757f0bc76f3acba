package io.fencegate.storage.durability;

import io.fencegate.journal.Journal;
import io.fencegate.journal.disk.Background;
import org.agrona.concurrent.Agent;

/**
 * Syncs and closes the segments that the event loop has filled. That can take as long as writing a whole segment, and
 * must delay neither the next segment's allocation nor a response.
 *
 * <p>Has its own thread.
 */
public final class SealingAgent implements Agent {
    public static final String ROLE_NAME = "gate-sealing";

    /** The pause between idle duty cycles. */
    public static final long IDLE_MS = 10;

    private static final long REST_US = 500;

    private final Journal journal;

    public SealingAgent(final Journal journal) {
        this.journal = journal;
    }

    @Override
    public void onStart() {
        Background.enter(REST_US, journal::isSealUrgent);
    }

    @Override
    public int doWork() {
        return journal.seal();
    }

    @Override
    public String roleName() {
        return ROLE_NAME;
    }
}
