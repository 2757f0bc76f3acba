package io.fencegate.benchmarks.peers;

/**
 * What all subjects of one line do.
 *
 * @param isLock whether they acquire and release, rather than write
 * @param durability of every subject
 * @param clients threads, each with its own connection
 * @param rate operations a second of each client; 0 for back to back
 */
record Workload(boolean isLock, DurabilityClass durability, int clients, int rate) {
    @Override
    public String toString() {
        return durability + (isLock ? ", clients=" : ", writers=") + clients + (rate == 0 ? "" : ", " + rate + "/s");
    }
}
