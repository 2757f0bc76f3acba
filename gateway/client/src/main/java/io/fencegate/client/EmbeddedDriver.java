package io.fencegate.client;

import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.client.link.ClientDriverDirectories;
import io.fencegate.client.link.JvmFlags;
import io.fencegate.client.link.Libraries;
import io.fencegate.transport.driver.ClockStepGuard;
import io.fencegate.transport.driver.DriverExecutor;
import io.fencegate.transport.driver.client.ClientEndpoints;
import io.fencegate.transport.wakeup.LocalDriver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;

/**
 * A media driver inside a client's process, for a client that reaches sequencer and gateway over UDP. The client's thread
 * sends and receives its own datagrams while it calls or polls, which saves two thread hand-offs per request.
 *
 * <pre>{@code
 * try (MediaDriver driver = EmbeddedDriver.launch();
 *         FencegateClient client = FencegateClient.connect(
 *                 ClientConfig.of(driver.aeronDirectoryName()).withGateway(udpChannel))) {
 *     ...
 * }
 * }</pre>
 *
 * <p>A write that is offered leaves with the next poll, or after at most 40 ms. Any thread.
 */
public final class EmbeddedDriver {
    private EmbeddedDriver() {}

    /**
     * Starts a driver in a new directory that only this user can read, and which is removed when it closes. Directories
     * that killed processes of this user left behind are removed first.
     *
     * @return the driver
     */
    public static MediaDriver launch() {
        return launchOn(Thread::new);
    }

    /**
     * Starts a driver as {@link #launch()} does, on the caller's threads. An {@link Error} ends such a thread, and the
     * driver must then be replaced.
     *
     * @param threads creates the driver's threads
     * @return the driver
     */
    public static MediaDriver launchOn(final ThreadFactory threads) {
        JvmFlags.check();
        Libraries.checkDriver();
        return launchIn(
                Path.of(CommonContext.generateRandomDirName()).toAbsolutePath().getParent(), threads);
    }

    /** Uses the temporary directory if shared memory is not writable, as in a container with read-only mounts. */
    static MediaDriver launchIn(final Path sharedMemory, final ThreadFactory threads) {
        final Path parent = Files.isWritable(sharedMemory)
                ? sharedMemory
                : Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath();
        ClientDriverDirectories.reclaim(parent);
        final MediaDriver.Context context = ClientDriverDirectories.newContext(parent);
        final MediaDriver driver = launch(DriverExecutor.threadFactory(context.sharedThreadFactory(threads), threads));
        try {
            Files.setPosixFilePermissions(
                    Path.of(driver.aeronDirectoryName()), PosixFilePermissions.fromString("rwx------"));
        } catch (final IOException refused) {
            driver.close();
            throw new UncheckedIOException(
                    "cannot make the media driver's directory private: dir=" + driver.aeronDirectoryName(), refused);
        }
        return driver;
    }

    /**
     * Starts a driver with the caller's settings.
     *
     * @param context the settings; its threading mode, cached epoch clock and idle strategies are replaced
     * @return the driver
     */
    public static MediaDriver launch(final MediaDriver.Context context) {
        JvmFlags.check();
        Libraries.checkDriver();
        final LocalDriver local = new LocalDriver(context.aeronDirectoryName());
        ClientEndpoints.install(context, local);
        ClockStepGuard.install(context)
                .threadingMode(ThreadingMode.SHARED)
                .sharedThreadFactory(
                        local.threadFactory(Objects.requireNonNullElse(context.sharedThreadFactory(), Thread::new)))
                .sharedIdleStrategy(local.idleStrategy());
        return MediaDriver.launch(DriverExecutor.idleStrategy(context, local.executorIdleStrategy(local::wake)));
    }
}
