package io.fencegate.transport.driver;

import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import java.util.concurrent.ThreadFactory;
import org.agrona.concurrent.IdleStrategy;

/**
 * Configures the media driver's executor, the thread that parses UDP channels and resolves their names.
 *
 * <p>Aeron 1.52 replaces the {@code asyncExecutor} settings of {@code MediaDriver.Context} with those of its
 * {@code NativeResourceAgent}. Its changelog names no issue for that.
 */
public final class DriverExecutor {
    /** Aeron's system property for the executor's idle strategy. */
    public static final String IDLE_SETTING = Configuration.ASYNC_EXECUTOR_IDLE_STRATEGY_PROP_NAME;

    /** The method of the driver's context that {@link #threadFactory} calls, for a check of the class path. */
    public static final String THREAD_FACTORY_SETTER = "asyncExecutorThreadFactory";

    private DriverExecutor() {}

    /** Returns whether Aeron's system property names the executor's idle strategy. */
    public static boolean hasIdleSetting() {
        return System.getProperty(IDLE_SETTING) != null;
    }

    /** Sets the factory of the executor's thread, and returns the context. */
    public static MediaDriver.Context threadFactory(final MediaDriver.Context context, final ThreadFactory threads) {
        return context.asyncExecutorThreadFactory(threads);
    }

    /** Sets the executor's idle strategy, and returns the context. */
    public static MediaDriver.Context idleStrategy(final MediaDriver.Context context, final IdleStrategy idle) {
        return context.asyncExecutorIdleStrategy(idle);
    }
}
