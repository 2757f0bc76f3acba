package io.fencegate.codecs.wakeup;

/**
 * Gets a client's datagrams through its media driver without waiting for the driver's timer. A {@link LocalDriver} is run on
 * the client's thread, a Fencegate driver in another process is woken, and any other driver is left to poll.
 *
 * <p>One thread at a time.
 */
public final class DriverAccess implements AutoCloseable {
    private final LocalDriver local;
    private final DoorbellRinger ringer;

    /** Connects to a driver that runs. @param aeronDirectory of the driver */
    public DriverAccess(final String aeronDirectory) {
        local = LocalDriver.find(aeronDirectory).orElse(null);
        ringer = new DoorbellRinger(DoorbellAddress.ofDriver(aeronDirectory));
        ringer.connect();
    }

    /** Wakes the driver's own thread, for a command or to move a publication's limit. */
    public void wake() {
        ringer.ring();
    }

    /** Announces a UDP message. If the client polls a local driver, the message leaves with the next poll. */
    public void onPublished() {
        if (local == null || !local.isPolled()) {
            ringer.ring();
        }
    }

    /** Sends and receives, if the driver is in this process. */
    public void poll() {
        if (local != null) {
            local.poll();
        }
    }

    /** Sends the last messages, and hands a local driver back to its thread. */
    @Override
    public void close() {
        if (local != null) {
            local.tryFlush();
            local.handBack();
        }
        ringer.ring();
        ringer.close();
    }
}
