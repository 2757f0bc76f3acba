package io.fencegate.verification.floods;

import io.fencegate.verification.harness.Faults;

/** What a hostile client can pour at a gateway without end. */
enum Flood {
    /** Random bytes, some behind a header that is right. */
    GARBAGE("random bytes, half of them behind a good header"),
    /** Sessions that begin and vanish. */
    HELLOS("clients that connect, say hello and vanish, in a loop"),
    /** More connections than there can be, before anybody has said anything. */
    CROWDS("connections by the hundred, which are turned away"),
    /** A zombie everywhere: each resource has a right to its refusals in the journal. */
    HANDLES("writes with an old token to one resource after the other, which are journaled"),
    /** Every open raises a fence, until the table is full. */
    NAMES("opens of new names with good seals"),
    /** Seals that nobody gave. */
    FORGERIES("opens with forged seals, which are journaled"),
    /** A zombie in a loop. */
    STALE("writes with a token that is fenced, which are journaled"),
    /** A holder that counts wrongly. */
    GAPS("writes with a sequence that is far ahead"),
    /** The answers are much longer than the requests. */
    READS("reads of a record of 4 KiB"),
    /** Each answer is as long as answers get. */
    LONGREADS("reads of a record of 64 KiB"),
    /** Its answers fill its stream, and then wait in the gateway. */
    DEAF("reads whose answers are never taken"),
    /** Each of them reads the journal's files. */
    REPLAYS("replays of 200 records of 4 KiB, eight at a time, in a loop");

    private final String description;

    Flood(final String description) {
        this.description = description;
    }

    /** What is poured, for people. @return in a few words */
    String description() {
        return description;
    }

    @Override
    public String toString() {
        return Faults.nameOf(this);
    }
}
