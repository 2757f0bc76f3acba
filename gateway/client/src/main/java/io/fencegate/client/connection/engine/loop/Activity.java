package io.fencegate.client.connection.engine.loop;

/** What a task needs from the loop, which decides how the loop may sleep. They are in ascending order of demand. */
public enum Activity {
    /** Nobody waits for the task, so the loop may sleep longer. */
    RESTING,

    /** The loop may sleep until the sequencer grants a queued acquire, or for 10 ms. */
    AWAITING_GRANT,

    BUSY;

    Activity max(final Activity other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
