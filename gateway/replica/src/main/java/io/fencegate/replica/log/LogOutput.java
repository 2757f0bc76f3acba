package io.fencegate.replica.log;

import org.agrona.DirectBuffer;

/** The way into the log for one period of leadership. Entries arrive in order and without gaps, or stop arriving. */
@FunctionalInterface
public interface LogOutput {
    /**
     * Appends an entry if there is room.
     *
     * @param buffer borrowed
     * @param offset of the entry
     * @param length in bytes
     * @return false if it must be offered again
     */
    boolean tryAppend(DirectBuffer buffer, int offset, int length);
}
