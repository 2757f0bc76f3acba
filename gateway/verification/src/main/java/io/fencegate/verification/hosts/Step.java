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
    ROTATION,
    /** The cluster goes from one host to 3, has hosts replaced, and goes to 5 and back to 3. */
    RESIZE,
    /** The same changes, with a kill of the command at each step. */
    KILL_COMMAND,
    /** The same changes, with a kill of a host at each step. */
    KILL_HOST,
    /** After the checks of the other steps, all disks are lost twice. */
    RESTORE;

    /** Returns whether the {@link Holders} write throughout this step. */
    boolean hasHolders() {
        return compareTo(SLOW_DISK) >= 0 && this != RESTORE;
    }

    boolean changesHosts() {
        return this == RESIZE || this == KILL_COMMAND || this == KILL_HOST;
    }

    boolean delaysSyncs() {
        return this == SLOW_DISK || this == HUNG_DISK;
    }

    @Override
    public String toString() {
        return Faults.nameOf(this);
    }
}
