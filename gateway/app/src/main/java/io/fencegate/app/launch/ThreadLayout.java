package io.fencegate.app.launch;

import io.fencegate.app.config.Configuration;
import io.fencegate.app.config.ConfigurationException;
import io.fencegate.app.config.Settings;
import io.fencegate.app.config.ThreadsIdle;
import io.fencegate.app.config.ThreadsMode;
import io.fencegate.storage.Threading;
import java.util.List;
import java.util.Map;

/**
 * Which thread of a gateway runs where, and how it waits there.
 *
 * <p>The main thread.
 */
final class ThreadLayout {
    /** Below this many cores a thread that spins starves those that it waits for. */
    private static final int DEDICATED_CORES_MIN = 4;

    private ThreadLayout() {}

    /**
     * The layout that the configuration asks for, on this machine.
     *
     * @param configuration of the threads
     * @return how the gateway's threads wait, and what threads they are
     * @throws ConfigurationException if the settings contradict each other or the machine
     */
    static Threading of(final Configuration configuration) {
        return of(configuration, Processors.ofMachine());
    }

    /** The layout on a machine with such cores. */
    static Threading of(final Configuration configuration, final Processors processors) {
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
        final int count = processors.with(cores);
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
        return idle == ThreadsIdle.WAKE ? threading.withWakeUps() : threading.withLine(idle::newStrategy);
    }

    /**
     * Checks that threads of the same machine keep clear of those of gateway and driver that spin.
     *
     * @param others with their cores
     * @param configuration of gateway and driver, too
     * @throws ConfigurationException that names two that would keep each other waiting
     */
    static void requireApart(final PinnedThreads others, final Configuration configuration) {
        if (others.isEmpty()) {
            return;
        }
        final Processors processors = Processors.ofMachine();
        requireApartFromDriver(others, configuration, processors);
        if (configuration.get(Settings.THREADS_MODE) != ThreadsMode.PINNED) {
            PinnedThreads.requireApart(others, pinned(configuration, processors.ofOthers()));
        }
    }

    private static void requireApartFromDriver(
            final PinnedThreads threads, final Configuration configuration, final Processors processors) {
        if (!threads.isEmpty() && !configuration.get(Settings.DRIVER_CORES).isEmpty()) {
            PinnedThreads.requireApart(threads, DriverThreads.of(configuration, processors.ofOthers()));
        }
    }

    private static PinnedThreads pinned(final Configuration configuration, final Processors processors) {
        return PinnedThreads.of(
                configuration,
                Settings.THREADS_CORES,
                Threading.NAMES,
                configuration.get(Settings.THREADS_IDLE) == ThreadsIdle.SPIN
                        ? Map.of(Threading.LINE, "threads.idle=spin")
                        : Map.of(),
                processors);
    }
}
