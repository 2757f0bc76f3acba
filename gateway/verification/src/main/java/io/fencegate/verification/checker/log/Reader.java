package io.fencegate.verification.checker.log;

import io.fencegate.verification.history.Event;

/** Identifies a reader in a history. Immutable. */
record Reader(String actor, long number) {
    Reader(final Event event) {
        this(event.actor(), event.op());
    }
}
