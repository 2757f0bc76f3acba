package io.fencegate.verification.simulator.disk;

/** One entry of the fence log: a fence. Damage is done to it in place. One thread. */
final class DiskEntry {
    /** In place of the name of a reclaimed fence. */
    static final String RECLAIM = "";

    final int handle;
    final String name;
    final long token;
    final long clientId;
    final long seal;
    final long syncedOffset;
    boolean isTorn;
    boolean isGone;

    /**
     * An intact entry.
     *
     * @param handle of the resource
     * @param name of the resource
     * @param token of the fence
     * @param clientId of the grant
     * @param seal of the grant
     * @param syncedOffset that was known when it was written
     */
    DiskEntry(
            final int handle,
            final String name,
            final long token,
            final long clientId,
            final long seal,
            final long syncedOffset) {
        this.handle = handle;
        this.name = name;
        this.token = token;
        this.clientId = clientId;
        this.seal = seal;
        this.syncedOffset = syncedOffset;
    }

    boolean isReclaim() {
        return name.equals(RECLAIM);
    }

    DiskEntry copy() {
        final DiskEntry copy = new DiskEntry(handle, name, token, clientId, seal, syncedOffset);
        copy.isTorn = isTorn;
        copy.isGone = isGone;
        return copy;
    }
}
