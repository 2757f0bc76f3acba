package io.fencegate.benchmarks.run;

import java.util.Locale;

/** How messages travel. */
public enum Transport {
    /** Shared memory: no driver on the way. */
    IPC,
    /** UDP over the loopback interface: the media driver and the kernel's sockets are on the way, both ways. */
    UDP;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
