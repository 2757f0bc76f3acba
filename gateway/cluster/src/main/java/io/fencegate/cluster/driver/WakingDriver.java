package io.fencegate.cluster.driver;

import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.codecs.GatewayStreams;
import io.fencegate.transport.driver.DriverExecutor;
import io.fencegate.transport.driver.server.WakingReceiveEndpoint;
import io.fencegate.transport.idle.WakeIdleStrategy;
import io.fencegate.transport.idle.WorkCountIdleStrategy;
import io.fencegate.transport.wakeup.Doorbell;
import io.fencegate.transport.wakeup.DoorbellAddress;
import io.fencegate.transport.wakeup.LocalDriver;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import org.agrona.concurrent.IdleStrategy;

/** Configures a server's media driver as a {@link LocalDriver}, which sleeps until it has work. Thread-safe. */
public final class WakingDriver {
    /** Only IPC clients wake a separate conductor. Other senders wait this long at most for it to raise their limit. */
    private static final long CONDUCTOR_SLEEP_MAX_MS = 4;

    private WakingDriver() {}

    /**
     * Returns whether datagrams can wake a driver: false if Aeron's system property names another endpoint supplier.
     */
    public static boolean isSupported() {
        return System.getProperty(Configuration.RECEIVE_CHANNEL_ENDPOINT_SUPPLIER_PROP_NAME) == null;
    }

    /**
     * Replaces the receive endpoints, and the idle strategy of the thread that sends and receives. The other threads
     * also sleep, unless Aeron's system properties give them a strategy.
     *
     * @param context a context in threading mode SHARED or SHARED_NETWORK, with its thread factories set
     * @param driver the local driver for the context's directory
     * @return the context
     */
    public static MediaDriver.Context configure(final MediaDriver.Context context, final LocalDriver driver) {
        WakingReceiveEndpoint.install(context, driver, GatewayStreams.REQUESTS_ID);
        if (context.threadingMode() == ThreadingMode.SHARED) {
            configureExecutor(context, driver, driver::wake);
            return context.sharedThreadFactory(driver.threadFactory(context.sharedThreadFactory()))
                    .sharedIdleStrategy(driver.idleStrategy());
        }
        if (System.getProperty(Configuration.CONDUCTOR_IDLE_STRATEGY_PROP_NAME) == null) {
            sleepOnDoorbell(context, driver);
        } else if (!DriverExecutor.hasIdleSetting()) {
            DriverExecutor.idleStrategy(context, WakeIdleStrategy.timerOnly());
        }
        return context.sharedNetworkThreadFactory(driver.threadFactory(context.sharedNetworkThreadFactory()))
                .sharedNetworkIdleStrategy(driver.idleStrategy());
    }

    private static void configureExecutor(
            final MediaDriver.Context context, final LocalDriver driver, final Runnable wakeConductor) {
        if (!DriverExecutor.hasIdleSetting()) {
            DriverExecutor.idleStrategy(context, driver.executorIdleStrategy(wakeConductor));
        }
    }

    private static void sleepOnDoorbell(final MediaDriver.Context context, final LocalDriver driver) {
        final ThreadFactory threads = Objects.requireNonNullElse(context.conductorThreadFactory(), Thread::new);
        final Doorbell doorbell = new Doorbell();
        configureExecutor(context, driver, doorbell::wake);
        context.conductorIdleStrategy(conductorIdleStrategy(doorbell, driver)).conductorThreadFactory(conductor -> {
            doorbell.listen(DoorbellAddress.ofConductor(context.aeronDirectoryName()));
            return threads.newThread(() -> {
                try (doorbell) {
                    conductor.run();
                }
            });
        });
    }

    private static IdleStrategy conductorIdleStrategy(final Doorbell doorbell, final LocalDriver driver) {
        final IdleStrategy idle = new WakeIdleStrategy(doorbell, 0).sleepAtMost(CONDUCTOR_SLEEP_MAX_MS);
        return new WorkCountIdleStrategy(workCount -> {
            if (workCount > 0) {
                driver.commands().check();
                if (!driver.isPolled()) {
                    driver.wake();
                }
            }
            idle.idle(workCount);
        });
    }
}
