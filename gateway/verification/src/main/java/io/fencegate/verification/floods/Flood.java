package io.fencegate.verification.floods;

import io.fencegate.verification.harness.Faults;

/** What a hostile client can pour at a gateway without end. */
enum Flood {
    /** Random bytes, half of them behind a good header. */
    GARBAGE,
    /** Clients that connect, say hello and vanish, in a loop. */
    HELLOS,
    /** Connections by the hundred, which are turned away. */
    CROWDS,
    /** Writes with an old token to one resource after the other, which are journaled. */
    HANDLES,
    /** Opens of new names with good seals. */
    NAMES,
    /** Opens with forged seals, which are journaled. */
    FORGERIES,
    /** Writes with a token that is fenced, which are journaled. */
    STALE,
    /** Writes with a sequence that is far ahead. */
    GAPS,
    /** Reads of a record of 4 KiB. */
    READS,
    /** Reads of a record of 64 KiB. */
    LONGREADS,
    /** Reads whose answers are never taken. */
    DEAF,
    /** Replays of 200 records of 4 KiB, eight at a time, in a loop. */
    REPLAYS;

    @Override
    public String toString() {
        return Faults.nameOf(this);
    }
}
