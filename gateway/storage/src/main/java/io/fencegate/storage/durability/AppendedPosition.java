package io.fencegate.storage.durability;

import java.util.concurrent.atomic.AtomicLong;

/** The journal position that should be synced. The event loop publishes it, and the sync agent reads it. */
public final class AppendedPosition {
    private final AtomicLong position = new AtomicLong();

    /** Publishes the position of the last appended record. Event loop only. */
    public void publish(final long appended) {
        if (appended != position.getPlain()) {
            position.setRelease(appended);
        }
    }

    /** Returns the position that was last published. Any thread. */
    public long get() {
        return position.getAcquire();
    }
}
