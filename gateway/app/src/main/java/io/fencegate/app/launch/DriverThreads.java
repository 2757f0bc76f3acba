package io.fencegate.app.launch;

import static io.aeron.driver.Configuration.ASYNC_EXECUTOR_IDLE_STRATEGY_PROP_NAME;
import static io.aeron.driver.Configuration.CONDUCTOR_IDLE_STRATEGY_PROP_NAME;
import static io.aeron.driver.Configuration.RECEIVER_IDLE_STRATEGY_PROP_NAME;
import static io.aeron.driver.Configuration.SENDER_IDLE_STRATEGY_PROP_NAME;
import static io.aeron.driver.Configuration.SHARED_IDLE_STRATEGY_PROP_NAME;
import static io.aeron.driver.Configuration.SHARED_NETWORK_IDLE_STRATEGY_PROP_NAME;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.app.config.Configuration;
import io.fencegate.app.config.Settings;
import io.fencegate.cluster.driver.WakingDriver;
import io.fencegate.codecs.wakeup.LocalDriver;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.function.UnaryOperator;

/**
 * Which thread of the media driver runs where. What threads there are, and how they wait, Aeron's own settings say.
 *
 * <p>The main thread.
 */
final class DriverThreads {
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
            EXECUTOR, ASYNC_EXECUTOR_IDLE_STRATEGY_PROP_NAME);

    /** What Aeron calls strategies that never give a core away. */
    private static final Set<String> SPINNING = Set.of(
            "spin", "noop", "org.agrona.concurrent.BusySpinIdleStrategy", "org.agrona.concurrent.NoOpIdleStrategy");

    private DriverThreads() {}

    /**
     * The driver's threads on a machine with such cores.
     *
     * @throws io.fencegate.app.config.ConfigurationException if a core is not there, or a thread that spins has none
     */
    static PinnedThreads of(final Configuration configuration, final Processors processors) {
        return of(configuration, processors, io.aeron.driver.Configuration.threadingMode(), System::getProperty);
    }

    /** The driver's threads where Aeron is set up like that. */
    static PinnedThreads of(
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

    /** Lets the driver have these threads. @return the context */
    static MediaDriver.Context pin(final PinnedThreads threads, final MediaDriver.Context context) {
        return context.conductorThreadFactory(named(threads, CONDUCTOR))
                .senderThreadFactory(named(threads, SENDER))
                .receiverThreadFactory(named(threads, RECEIVER))
                .sharedNetworkThreadFactory(named(threads, NETWORK))
                .sharedThreadFactory(named(threads, DRIVER))
                .asyncExecutorThreadFactory(named(threads, EXECUTOR));
    }

    /** Lets a driver sleep until it is woken, unless Aeron's own settings say how it idles. @return the context */
    static MediaDriver.Context sleepUntilWoken(final MediaDriver.Context context) {
        final ThreadingMode mode = io.aeron.driver.Configuration.threadingMode();
        final boolean hasOneNetworkThread = mode == ThreadingMode.SHARED || mode == ThreadingMode.SHARED_NETWORK;
        final String idle = System.getProperty(IDLE_SETTINGS.get(mode == ThreadingMode.SHARED ? DRIVER : NETWORK));
        return hasOneNetworkThread && idle == null && WakingDriver.isSupported()
                ? WakingDriver.configure(context.threadingMode(mode), new LocalDriver(context.aeronDirectoryName()))
                : context;
    }

    /** Aeron names them after the driver's folder, or by more letters than the kernel keeps, and top shows. */
    private static ThreadFactory named(final PinnedThreads threads, final String name) {
        return task -> threads.named(name).newThread(() -> {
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
