package io.fencegate.benchmarks.run;

import java.util.Locale;

/** How messages travel. */
public enum Transport {
    /** Shared memory, without the media driver on the path. */
    IPC,
    /** Loopback, with the media driver and the kernel's sockets on the path in both directions. */
    UDP;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
