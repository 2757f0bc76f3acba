package io.fencegate.client;

import io.aeron.driver.MediaDriver;
import io.fencegate.client.connection.address.HostTracker;
import org.agrona.CloseHelper;

/** An embedded media driver that starts when it is first needed. Thread-safe. */
final class LazyDriver implements HostTracker.SpareDriver {
    /** Of this type, because an IPC client need not have the driver's library. */
    private AutoCloseable driver;

    private String directory;
    private boolean isClosed;

    @Override
    public synchronized String launch() {
        if (driver == null && !isClosed) {
            try {
                final MediaDriver launched = EmbeddedDriver.launch();
                driver = launched;
                directory = launched.aeronDirectoryName();
            } catch (final RuntimeException | LinkageError unavailable) {
                // The client stays with the configured driver, which can send over UDP too.
                return null;
            }
        }
        return directory;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        CloseHelper.quietClose(driver);
    }
}
