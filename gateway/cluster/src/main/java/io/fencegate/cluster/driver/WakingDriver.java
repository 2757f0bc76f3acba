package io.fencegate.cluster.driver;

import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.codecs.idle.WakeIdleStrategy;
import io.fencegate.codecs.idle.WorkCountIdleStrategy;
import io.fencegate.codecs.wakeup.LocalDriver;
import org.agrona.concurrent.IdleStrategy;

/** Sets a server's media driver up to sleep until it has work, as a {@link LocalDriver}. Any thread. */
public final class WakingDriver {
    /** Nobody wakes a separate conductor, and a burst of writes waits for it to move the publication's limit. */
    private static final long CONDUCTOR_SLEEP_MAX_MS = 4;

    private WakingDriver() {}

    /** Whether arriving datagrams can wake a driver. @return false if Aeron's settings name other receive endpoints */
    public static boolean isSupported() {
        return System.getProperty(Configuration.RECEIVE_CHANNEL_ENDPOINT_SUPPLIER_PROP_NAME) == null;
    }

    /**
     * Replaces the receive endpoints, and the idle strategy of the thread that sends and receives. Other threads are made to
     * sleep unless Aeron's settings give them a strategy.
     *
     * @param context in the mode SHARED or SHARED_NETWORK, with its thread factories set
     * @param driver for the context's directory
     * @return the context
     */
    public static MediaDriver.Context configure(final MediaDriver.Context context, final LocalDriver driver) {
        context.receiveChannelEndpointSupplier((channel, dispatcher, status, concluded) ->
                new WakingReceiveEndpoint(channel, dispatcher, status, concluded, driver));
        if (System.getProperty(Configuration.ASYNC_EXECUTOR_IDLE_STRATEGY_PROP_NAME) == null) {
            context.asyncExecutorIdleStrategy(WakeIdleStrategy.timerOnly());
        }
        if (context.threadingMode() == ThreadingMode.SHARED) {
            return context.sharedThreadFactory(driver.threadFactory(context.sharedThreadFactory()))
                    .sharedIdleStrategy(driver.idleStrategy());
        }
        if (System.getProperty(Configuration.CONDUCTOR_IDLE_STRATEGY_PROP_NAME) == null) {
            context.conductorIdleStrategy(conductorIdleStrategy(driver));
        }
        return context.sharedNetworkThreadFactory(driver.threadFactory(context.sharedNetworkThreadFactory()))
                .sharedNetworkIdleStrategy(driver.idleStrategy());
    }

    private static IdleStrategy conductorIdleStrategy(final LocalDriver driver) {
        final IdleStrategy idle = WakeIdleStrategy.timerOnly().sleepAtMost(CONDUCTOR_SLEEP_MAX_MS);
        return new WorkCountIdleStrategy(workCount -> {
            if (workCount > 0 && !driver.isPolled()) {
                driver.wake();
            }
            idle.idle(workCount);
        });
    }
}
