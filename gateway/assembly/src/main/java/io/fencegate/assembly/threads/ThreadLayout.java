package io.fencegate.assembly.threads;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.ConfigurationException;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.ThreadsIdle;
import io.fencegate.assembly.config.ThreadsMode;
import io.fencegate.storage.Threading;
import java.util.List;
import java.util.Map;

/**
 * Turns the {@code threads.*} settings into the gateway's cores and idle strategies.
 *
 * <p>Runs on the main thread.
 */
public final class ThreadLayout {
    /** With fewer cores, a spinning thread starves those that it waits for. */
    private static final int DEDICATED_CORES_MIN = 4;

    private ThreadLayout() {}

    /**
     * Returns the configured layout for this host.
     *
     * @throws ConfigurationException if the settings conflict with each other or with the host
     */
    public static Threading of(final Configuration configuration) {
        return of(configuration, Processors.ofMachine());
    }

    /** Returns the configured layout for the given cores. */
    public static Threading of(final Configuration configuration, final Processors processors) {
        final ThreadsIdle idle = configuration.get(Settings.THREADS_IDLE);
        final List<Integer> cores = configuration.get(Settings.THREADS_CORES);
        if (configuration.get(Settings.THREADS_MODE) == ThreadsMode.PINNED) {
            return idling(Threading.SHARED, idle);
        }
        if (configuration.get(Settings.THREADS_MODE) == ThreadsMode.SHARED) {
            if (idle == ThreadsIdle.SPIN || idle == ThreadsIdle.YIELD || !cores.isEmpty()) {
                throw new ConfigurationException("an event loop that shares its core can neither spin nor be pinned:"
                        + " threads.mode=shared threads.idle=" + configuration.text(Settings.THREADS_IDLE)
                        + " threads.cores=" + configuration.text(Settings.THREADS_CORES)
                        + "; use --profile pinned, or set threads.mode=dedicated");
            }
            return idle == ThreadsIdle.WAKE ? Threading.SHARED.withWakeUps() : Threading.SHARED;
        }
        final int count = processors.countWith(cores);
        if (count < DEDICATED_CORES_MIN) {
            throw new ConfigurationException("threads.mode=dedicated needs " + DEDICATED_CORES_MIN
                    + " cores or more: cores=" + count + "; set threads.mode=shared and threads.idle=backoff,"
                    + " or choose the profile laptop or pinned");
        }
        final PinnedThreads threads = pinned(configuration, processors);
        requireApartFromDriver(threads, configuration, processors);
        return idling(Threading.DEDICATED, idle).withThreads(threads.byName());
    }

    private static Threading idling(final Threading threading, final ThreadsIdle idle) {
        return idle == ThreadsIdle.WAKE ? threading.withWakeUps() : threading.withEventLoop(idle::newStrategy);
    }

    /**
     * Checks that other threads on this host share no core with a gateway or driver thread, if either one spins.
     *
     * @throws ConfigurationException naming the two threads
     */
    public static void requireApart(final PinnedThreads others, final Configuration configuration) {
        if (others.isEmpty()) {
            return;
        }
        final Processors processors = Processors.ofMachine();
        requireApartFromDriver(others, configuration, processors);
        if (configuration.get(Settings.THREADS_MODE) != ThreadsMode.PINNED) {
            PinnedThreads.requireApart(others, pinned(configuration, processors.forOtherProcess()));
        }
    }

    private static void requireApartFromDriver(
            final PinnedThreads threads, final Configuration configuration, final Processors processors) {
        if (!threads.isEmpty() && !configuration.get(Settings.DRIVER_CORES).isEmpty()) {
            PinnedThreads.requireApart(threads, DriverThreads.of(configuration, processors.forOtherProcess()));
        }
    }

    private static PinnedThreads pinned(final Configuration configuration, final Processors processors) {
        return PinnedThreads.of(
                configuration,
                Settings.THREADS_CORES,
                Threading.NAMES,
                configuration.get(Settings.THREADS_IDLE) == ThreadsIdle.SPIN
                        ? Map.of(Threading.EVENT_LOOP, "threads.idle=spin")
                        : Map.of(),
                processors);
    }
}
