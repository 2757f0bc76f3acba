package io.fencegate.verification.hosts;

import io.fencegate.verification.harness.Faults;

/** The steps of a run after its set-up, in order. */
enum Step {
    /** The host of both leaders is killed, the first time with its disk. */
    DEATH,
    /** Each host is stopped and started. */
    RESTARTS,
    /** Two hosts are killed at once. */
    NO_QUORUM,
    /** The syncs of each host in turn take 1, 2 or 3 s. */
    SLOW_DISK,
    /** The syncs of each host in turn hang for longer than the default TTL. */
    HUNG_DISK,
    /** Another program fills the disk of each host in turn. */
    FULL_DISK,
    /** The holders' secret is replaced, and they have to log in again. */
    ROTATION;

    /** Returns whether the {@link Holders} keep their locks throughout this step. */
    boolean hasHolders() {
        return compareTo(SLOW_DISK) >= 0;
    }

    boolean delaysSyncs() {
        return this == SLOW_DISK || this == HUNG_DISK;
    }

    @Override
    public String toString() {
        return Faults.nameOf(this);
    }
}
