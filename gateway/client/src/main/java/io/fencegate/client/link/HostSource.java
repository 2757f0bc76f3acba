package io.fencegate.client.link;

/** Supplies the current addresses of a client's servers. Thread-safe; nothing blocks. */
@FunctionalInterface
public interface HostSource {
    /** For servers that never move. */
    HostSource NONE = () -> ServerList.CONFIGURED;

    /** Returns the same object until the list changes. It does not allocate. */
    ServerList current();

    /** Notes that a server is needed and does not respond, so it may have moved. It is cheap to call in each poll. */
    default void onMissed() {}
}
