package io.fencegate.assembly.threads;

import static io.aeron.driver.Configuration.CONDUCTOR_IDLE_STRATEGY_PROP_NAME;
import static io.aeron.driver.Configuration.RECEIVER_IDLE_STRATEGY_PROP_NAME;
import static io.aeron.driver.Configuration.SENDER_IDLE_STRATEGY_PROP_NAME;
import static io.aeron.driver.Configuration.SHARED_IDLE_STRATEGY_PROP_NAME;
import static io.aeron.driver.Configuration.SHARED_NETWORK_IDLE_STRATEGY_PROP_NAME;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.cluster.driver.WakingDriver;
import io.fencegate.transport.driver.DriverExecutor;
import io.fencegate.transport.wakeup.LocalDriver;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.function.UnaryOperator;

/**
 * Pins and names the media driver's threads. Aeron's own settings decide which threads exist and how they idle.
 *
 * <p>Runs on the main thread.
 */
public final class DriverThreads {
    private static final String CONDUCTOR = "conductor";
    private static final String SENDER = "sender";
    private static final String RECEIVER = "receiver";
    private static final String NETWORK = "network";
    private static final String DRIVER = "driver";
    private static final String EXECUTOR = "executor";

    private static final Map<String, String> IDLE_SETTINGS = Map.of(
            CONDUCTOR, CONDUCTOR_IDLE_STRATEGY_PROP_NAME,
            SENDER, SENDER_IDLE_STRATEGY_PROP_NAME,
            RECEIVER, RECEIVER_IDLE_STRATEGY_PROP_NAME,
            NETWORK, SHARED_NETWORK_IDLE_STRATEGY_PROP_NAME,
            DRIVER, SHARED_IDLE_STRATEGY_PROP_NAME,
            EXECUTOR, DriverExecutor.IDLE_SETTING);

    /** Aeron's names for the idle strategies that busy-spin. */
    private static final Set<String> SPINNING = Set.of(
            "spin", "noop", "org.agrona.concurrent.BusySpinIdleStrategy", "org.agrona.concurrent.NoOpIdleStrategy");

    private DriverThreads() {}

    /**
     * Assigns {@code driver.cores} to the driver's threads.
     *
     * @throws io.fencegate.assembly.config.ConfigurationException if a core is unavailable, or a spinning thread has none
     */
    public static PinnedThreads of(final Configuration configuration, final Processors processors) {
        return of(configuration, processors, io.aeron.driver.Configuration.threadingMode(), System::getProperty);
    }

    /** Assigns the cores for a given threading mode and given Aeron settings. */
    public static PinnedThreads of(
            final Configuration configuration,
            final Processors processors,
            final ThreadingMode mode,
            final UnaryOperator<String> aeronSettings) {
        final List<String> names = names(mode);
        final Map<String, String> spinning = new HashMap<>();
        for (final String name : names) {
            final String setting = IDLE_SETTINGS.get(name);
            final String idle = aeronSettings.apply(setting);
            if (idle != null && SPINNING.contains(idle)) {
                spinning.put(name, setting + "=" + idle);
            }
        }
        return PinnedThreads.of(configuration, Settings.DRIVER_CORES, names, spinning, processors);
    }

    /** Sets the driver's thread factories, and returns the context. */
    public static MediaDriver.Context pin(final PinnedThreads threads, final MediaDriver.Context context) {
        context.conductorThreadFactory(named(threads, CONDUCTOR))
                .senderThreadFactory(named(threads, SENDER))
                .receiverThreadFactory(named(threads, RECEIVER))
                .sharedNetworkThreadFactory(named(threads, NETWORK))
                .sharedThreadFactory(named(threads, DRIVER));
        return DriverExecutor.threadFactory(context, named(threads, EXECUTOR));
    }

    /** Makes the driver sleep until it is woken, unless Aeron's settings name an idle strategy. Returns the context. */
    public static MediaDriver.Context sleepUntilWoken(final MediaDriver.Context context) {
        final ThreadingMode mode = io.aeron.driver.Configuration.threadingMode();
        final boolean hasOneNetworkThread = mode == ThreadingMode.SHARED || mode == ThreadingMode.SHARED_NETWORK;
        final String idle = System.getProperty(IDLE_SETTINGS.get(mode == ThreadingMode.SHARED ? DRIVER : NETWORK));
        return hasOneNetworkThread && idle == null && WakingDriver.isSupported()
                ? WakingDriver.configure(context.threadingMode(mode), new LocalDriver(context.aeronDirectoryName()))
                : context;
    }

    private static ThreadFactory named(final PinnedThreads threads, final String name) {
        return named(threads.named(name), name);
    }

    /** Aeron's thread names contain the driver's directory, or are longer than the kernel keeps and top shows. */
    public static ThreadFactory named(final ThreadFactory factory, final String name) {
        return task -> factory.newThread(() -> {
            Thread.currentThread().setName(name);
            task.run();
        });
    }

    private static List<String> names(final ThreadingMode mode) {
        return switch (mode) {
            case DEDICATED -> List.of(CONDUCTOR, SENDER, RECEIVER, EXECUTOR);
            case SHARED_NETWORK -> List.of(CONDUCTOR, NETWORK, EXECUTOR);
            case SHARED, INVOKER -> List.of(DRIVER, EXECUTOR);
        };
    }
}
