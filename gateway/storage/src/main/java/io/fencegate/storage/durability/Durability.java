package io.fencegate.storage.durability;

/**
 * The failures that an acknowledged write survives. At both levels, a raised fence, or a
 * token ceiling above it, is synced to disk before the open is acknowledged.
 */
public enum Durability {
    /**
     * The default. The write is in the page cache: it survives a gateway crash, but not power loss or a kernel crash.
     */
    PROCESS,
    /** The write is synced to disk before it is acknowledged, so it also survives power loss. */
    DISK
}
