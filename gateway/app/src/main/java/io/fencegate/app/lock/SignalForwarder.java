package io.fencegate.app.lock;

import io.fencegate.app.lifecycle.Signals;
import io.fencegate.client.error.NotReachableException;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Forwards signals to the user's program. While no program runs, the first signal cancels the wait for the lease, and
 * the second ends this process.
 *
 * <p>Signals arrive on JVM threads; everything else runs on the main thread.
 */
final class SignalForwarder {
    static final Map<String, Integer> NUMBERS = Map.of("HUP", 1, "INT", 2, "TERM", 15);
    static final int SIGNAL_BASE = 128;

    private final Object lock = new Object();
    private String first;

    /** The thread that a signal interrupts, or null. */
    private Thread waiter;

    private volatile SupervisedProcess target;

    /** A wait that an interrupt ends. */
    interface Wait<T> {
        T run() throws InterruptedException;
    }

    /** Creates a forwarder without installing signal handlers. */
    SignalForwarder() {}

    /** Creates a forwarder that handles SIGINT, SIGTERM and SIGHUP from now on. */
    static SignalForwarder install() {
        final SignalForwarder signals = new SignalForwarder();
        NUMBERS.keySet().forEach(name -> Signals.handle(name, () -> signals.onSignal(name)));
        return signals;
    }

    /** Returns whether any signal has arrived. */
    boolean hasSignal() {
        synchronized (lock) {
            return first != null;
        }
    }

    /** Returns 128 plus the number of the first signal, as a shell does. */
    int exitCode() {
        synchronized (lock) {
            return SIGNAL_BASE + NUMBERS.get(first);
        }
    }

    /** Runs a wait that the first signal interrupts. The interrupt does not outlast the call. */
    <T> T interrupting(final Wait<T> wait) throws InterruptedException {
        synchronized (lock) {
            if (first != null) {
                throw new InterruptedException();
            }
            waiter = Thread.currentThread();
        }
        try {
            return wait.run();
        } catch (final NotReachableException unanswered) {
            // That is how a read or a query reports an interrupt.
            if (hasSignal()) {
                throw new InterruptedException();
            }
            throw unanswered;
        } finally {
            synchronized (lock) {
                waiter = null;
                Thread.interrupted();
            }
        }
    }

    /**
     * Starts the process to which signals are forwarded. A signal that arrives during the start is forwarded
     * afterwards.
     *
     * @return the process, or null if a signal arrived earlier and nothing was started
     */
    SupervisedProcess start(final Supplier<SupervisedProcess> start) {
        synchronized (lock) {
            if (first == null) {
                target = start.get();
            }
            return target;
        }
    }

    /** Handles a signal, named without SIG. */
    void onSignal(final String name) {
        final boolean isRepeated;
        synchronized (lock) {
            isRepeated = target == null && first != null;
            first = first == null ? name : first;
            if (waiter != null) {
                waiter.interrupt();
            }
            if (target != null) {
                target.forward(name);
            }
        }
        if (isRepeated) {
            // Cancelling takes too long for the user. A shutdown hook still removes the driver's directory.
            Runtime.getRuntime().exit(SIGNAL_BASE + NUMBERS.get(name));
        }
    }
}
