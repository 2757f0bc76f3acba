package io.fencegate.benchmarks.latency.system;

import io.fencegate.benchmarks.run.FreeEndpoints;
import java.util.List;
import java.util.Locale;

/** How messages travel. */
public enum Transport {
    /** Shared memory: no driver on the way. */
    IPC,
    /** UDP over the loopback interface: the media driver and the kernel's sockets are on the way, both ways. */
    UDP;

    /** Channels of this kind that nobody uses. @return there and back, as Aeron writes them */
    List<String> channels() {
        return this == IPC
                ? List.of("aeron:ipc", "aeron:ipc")
                : FreeEndpoints.find(2).stream()
                        .map(endpoint -> "aeron:udp?endpoint=" + endpoint)
                        .toList();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
