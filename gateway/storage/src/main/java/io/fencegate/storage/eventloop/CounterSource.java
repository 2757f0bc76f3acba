package io.fencegate.storage.eventloop;

import org.agrona.concurrent.status.AtomicCounter;

/** Allocates counters. Called by the thread that launches a gateway. */
@FunctionalInterface
public interface CounterSource {
    /** Returns a new counter with the value 0. */
    AtomicCounter addCounter(int typeId, String label);
}
