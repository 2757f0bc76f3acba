package io.fencegate.assembly.driver;

import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.exceptions.ActiveDriverException;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.ConfigurationException;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.secret.RoleSealing;
import io.fencegate.assembly.threads.DriverThreads;
import io.fencegate.assembly.threads.PinnedThreads;
import io.fencegate.assembly.threads.Processors;
import io.fencegate.client.EmbeddedDriver;
import io.fencegate.client.link.ClientDriverDirectories;
import io.fencegate.cluster.ReceiveBuffers;
import io.fencegate.cluster.driver.WakingDriver;
import io.fencegate.codecs.internal.FileTree;
import io.fencegate.transport.driver.ClockStepGuard;
import io.fencegate.transport.driver.DriverExecutor;
import io.fencegate.transport.driver.DriverLogs;
import io.fencegate.transport.driver.DriverSealing;
import io.fencegate.transport.driver.server.MemberSendEndpoint;
import io.fencegate.transport.driver.server.ReservedPortBinder;
import io.fencegate.transport.driver.server.ValidatingReceiveEndpoint;
import io.fencegate.transport.heartbeat.Heartbeat;
import io.fencegate.transport.link.Sealing;
import io.fencegate.transport.wakeup.LocalDriver;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Launches media drivers for servers and client commands.
 *
 * <p>Runs on the main thread.
 */
public final class Drivers {
    private static final int SMALL_TERM_LENGTH = 1 << 20;

    private Drivers() {}

    /**
     * Returns the driver directory that belongs to a data directory; it may not exist. {@code aeron.dir} takes
     * precedence over {@code memory.directory}.
     */
    public static Path directory(final Configuration configuration, final Path directory) {
        final String configured = System.getProperty(CommonContext.AERON_DIR_PROP_NAME);
        return configured != null
                ? Path.of(configured).toAbsolutePath()
                : SharedMemory.of(configuration).driver(directory);
    }

    /**
     * Starts a data directory's only driver, with Aeron's own settings. Files left by a killed driver are removed.
     *
     * @throws AssemblyException INVALID if another driver is running there, or there is no space
     * @throws ConfigurationException if a core is unavailable, or a spinning thread has none
     */
    public static MediaDriver launch(
            final Configuration configuration, final Path directory, final Components components) {
        final PinnedThreads threads = DriverThreads.of(configuration, Processors.ofMachine());
        final boolean isOurs = System.getProperty(CommonContext.AERON_DIR_PROP_NAME) == null;
        if (isOurs) {
            components.add(DataDirectory.lock(directory, "driver"));
        }
        final Path aeronDirectory = directory(configuration, directory);
        SharedMemory.require(List.of(aeronDirectory));
        if (!isOurs) {
            // No lock guards this directory, and Aeron refuses it until a killed driver's heartbeat has timed out.
            Heartbeat.advances(aeronDirectory, new MediaDriver.Context().driverTimeoutMs());
        }
        try {
            final MediaDriver.Context context = ValidatingReceiveEndpoint.install(new MediaDriver.Context())
                    .aeronDirectoryName(aeronDirectory.toString())
                    .dirDeleteOnStart(isOurs)
                    .dirDeleteOnShutdown(true)
                    .warnIfDirectoryExists(false);
            MemberSendEndpoint.install(context);
            DriverSealing.install(context, RoleSealing.ofDriver(configuration));
            ClockStepGuard.install(context);
            ReservedPortBinder.install(context);
            final Optional<DriverLogs.Group> group =
                    configuration.get(Settings.DRIVER_GROUP).map(DriverGroup::new);
            final Optional<DriverLogs.Overflow> overflow =
                    isOurs ? SharedMemory.of(configuration).driverOverflow(directory) : Optional.empty();
            final Optional<DriverLogs> logs = group.isPresent() || overflow.isPresent()
                    ? Optional.of(DriverLogs.install(context, group, overflow))
                    : Optional.empty();
            final MediaDriver driver = components.add(
                    MediaDriver.launch(DriverThreads.sleepUntilWoken(DriverThreads.pin(threads, context))));
            SharedMemory.protect(aeronDirectory);
            logs.ifPresent(DriverLogs::onLaunched);
            DriverFiles.watchOwn(aeronDirectory, components);
            return driver;
        } catch (final ActiveDriverException active) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "another media driver is using the directory: aeronDirectory=" + aeronDirectory + "; stop it");
        }
    }

    /** Starts a small driver that keeps its files inside a data directory, and ignores Aeron's own settings for them. */
    public static MediaDriver launchInside(final Path directory) {
        final MediaDriver.Context context = ClientDriverDirectories.newContext(directory)
                .aeronDirectoryName(directory.resolve("aeron").toString())
                .threadingMode(ThreadingMode.SHARED)
                .publicationTermBufferLength(SMALL_TERM_LENGTH)
                .ipcTermBufferLength(SMALL_TERM_LENGTH)
                .termBufferSparseFile(true);
        ReservedPortBinder.install(context);
        return MediaDriver.launch(WakingDriver.configure(
                context.sharedThreadFactory(Thread::new), new LocalDriver(context.aeronDirectoryName())));
    }

    /**
     * Starts an embedded driver for one command. Its directory is removed at exit, even after a signal.
     *
     * @throws AssemblyException INVALID if there is no space
     */
    public static MediaDriver launchEmbedded(final Configuration configuration) {
        return launchEmbedded(configuration, Sealing.NONE);
    }

    /** Like {@link #launchEmbedded(Configuration)}, for a command that has the seal keys. */
    public static MediaDriver launchEmbedded(final Configuration configuration, final Sealing sealing) {
        return launchUntilExit(
                DriverSealing.install(SharedMemory.of(configuration).command(), sealing));
    }

    /**
     * Like {@link #launchEmbedded(Configuration)}, for a proxy, whose Java clients each have buffers in it.
     *
     * @param directory the data directory
     */
    public static MediaDriver launchForProxy(
            final Configuration configuration, final Path directory, final Sealing sealing) {
        final SharedMemory memory = SharedMemory.of(configuration);
        final MediaDriver.Context context = memory.command(configuration.get(Settings.PROXY_JAVA_CLIENTS));
        ReceiveBuffers.enlarge(context);
        DriverSealing.install(context, sealing);
        context.sharedThreadFactory(UnusedCounters.freeingBefore(Thread::new, Path.of(context.aeronDirectoryName())));
        final DriverLogs logs = DriverLogs.install(
                context,
                Optional.empty(),
                Optional.of(memory.proxyOverflow(directory, Path.of(context.aeronDirectoryName()))));
        final MediaDriver driver = launchUntilExit(context);
        logs.onLaunched();
        return driver;
    }

    private static MediaDriver launchUntilExit(final MediaDriver.Context context) {
        final Path aeronDirectory = Path.of(context.aeronDirectoryName());
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> FileTree.tryDelete(aeronDirectory), "remove-driver-folder"));
        return launchEmbedded(context);
    }

    /**
     * Starts the embedded driver with which a server checks in. The server closes it, and a halt removes its directory.
     *
     * @throws AssemblyException INVALID if there is no space
     */
    public static MediaDriver launchForCheckIns(final Configuration configuration, final Sealing sealing) {
        return launchForCheckIns(SharedMemory.of(configuration), sealing);
    }

    /** Like {@link #launchForCheckIns(Configuration, Sealing)} for {@code up}, which leaves small shared memory to its gateways. */
    public static MediaDriver launchForCheckInsOfUp(final Configuration configuration, final Path directory) {
        return launchForCheckIns(SharedMemory.of(configuration).besideNodes(directory), Sealing.NONE);
    }

    private static MediaDriver launchForCheckIns(final SharedMemory memory, final Sealing sealing) {
        final MediaDriver.Context context = DriverSealing.install(memory.command(), sealing);
        context.sharedThreadFactory(UnusedCounters.freeingBefore(
                DriverThreads.named(Thread::new, "check-driver"), Path.of(context.aeronDirectoryName())));
        DriverExecutor.threadFactory(context, DriverThreads.named(Thread::new, "check-executor"));
        return launchEmbedded(context);
    }

    private static MediaDriver launchEmbedded(final MediaDriver.Context context) {
        final MediaDriver driver = EmbeddedDriver.launch(ValidatingReceiveEndpoint.install(context));
        SharedMemory.protect(Path.of(context.aeronDirectoryName()));
        return driver;
    }
}
