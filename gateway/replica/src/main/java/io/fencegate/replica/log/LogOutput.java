package io.fencegate.replica.log;

import org.agrona.DirectBuffer;

/**
 * Appends to the Raft log during one period of leadership. Entries arrive in order and without gaps, or stop arriving.
 */
@FunctionalInterface
public interface LogOutput {
    /** Appends a copy of an entry if there is room. Returns false if it must be offered again. */
    boolean tryAppend(DirectBuffer buffer, int offset, int length);
}
