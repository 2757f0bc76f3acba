package io.fencegate.verification.harness.workload;

/** What the clients count. A run may be required to include each. */
public enum Case {
    /** A remote holder has read up to its next offset. */
    TAKE_OVER("takeOvers"),
    /** The last of those records was a Java holder's. */
    TAKE_OVER_FROM_JAVA("takeOversFromJava"),
    /** A remote holder has renewed its lease. */
    RENEWAL("renewals"),
    /** A remote holder's batch was accepted at the offset that it named. */
    APPEND("appends"),
    /** An append whose connection broke or timed out was acknowledged by another proxy. */
    FAILOVER("failovers"),
    /** An append was acknowledged when it was repeated, although a read had found it stored before. */
    REPEAT_OF_STORED("repeatsOfStored"),
    /** A holder paused beyond its TTL and was replaced, and then its renewal and its append were refused. */
    FENCED_AFTER_PAUSE("fencedAfterPause"),
    /** A remote holder's trim was acknowledged. */
    TRIM("trims"),
    /** A read below an acknowledged trim was refused. */
    TRIMMED_READ("trimmedReads"),
    /** A Java standby has taken the ledger over. */
    LEDGER_TAKE_OVER("ledgerTakeOvers"),
    /** Its conditional, atomic batch was accepted. */
    LEDGER_BATCH("ledgerBatches"),
    /** Its conditional append at a wrong offset was refused. */
    OFFSET_MISMATCH("offsetMismatches"),
    /** It has stored a snapshot, and trimmed at it or at the previous one. */
    SNAPSHOT("snapshots"),
    /** A standby has loaded a snapshot. */
    SNAPSHOT_LOAD("snapshotLoads"),
    /** A short-lived name was written and deleted. */
    DELETION("deletions"),
    /** An earlier grant of a short-lived name was refused. */
    STALE_NAME("staleNames"),
    /** All of the many leases were renewed, and have kept their tokens. */
    LEASE_ROUND("leaseRounds");

    private final String field;

    Case(final String field) {
        this.field = field;
    }

    @Override
    public String toString() {
        return field;
    }
}
