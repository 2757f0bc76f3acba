package io.fencegate.app.lifecycle;

import io.fencegate.proxy.relay.GradualClose;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Ends a long-running command on SIGINT, SIGTERM or SIGHUP, or optionally at the end of standard input.
 * The command then has 20 s after a signal to close its components. A second signal ends the process at once.
 *
 * <p>The main thread creates and awaits it.
 */
public final class ShutdownSignal implements AutoCloseable {
    private static final long CLOSE_TIMEOUT_SECONDS = 20;

    /** For a pod's preStop hook, which counts against its grace period, and for the JVM's exit. */
    private static final long MARGIN_SECONDS = 10;

    /** What a service manager must allow any server after SIGTERM: a proxy moves its clients, and then all closes. */
    public static final long GRACE_SECONDS =
            TimeUnit.NANOSECONDS.toSeconds(GradualClose.DURATION_MAX_NS) + CLOSE_TIMEOUT_SECONDS + MARGIN_SECONDS;

    private static final int TERMINATED = 143;

    /** A signal to the whole process group arrives twice if the parent forwards it too. */
    private static final long DUPLICATE_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final CountDownLatch requested = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);
    private boolean isSignalled;
    private long signalledNs;
    private volatile long deadlineNs;

    private ShutdownSignal() {}

    /** Installs the signal handlers. Call it first, so that a signal during start-up closes what was launched. */
    public static ShutdownSignal install() {
        final ShutdownSignal shutdown = new ShutdownSignal();
        for (final String signal : List.of("INT", "TERM", "HUP")) {
            Signals.handle(signal, shutdown::onSignal);
        }
        return shutdown;
    }

    /** Also requests shutdown when a stream, such as standard input, ends. */
    public void requestAtEndOf(final InputStream in) {
        Thread.ofPlatform().name("end-of-input").daemon().start(() -> {
            try {
                in.transferTo(OutputStream.nullOutputStream());
            } catch (final IOException broken) {
                // That ends the input too.
            }
            requested.countDown();
        });
    }

    /** Blocks until shutdown is requested. */
    public void await() {
        try {
            requested.await();
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits up to a timeout, and returns whether shutdown was requested. */
    public boolean await(final long timeoutMs) {
        try {
            return requested.await(timeoutMs, TimeUnit.MILLISECONDS);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** Returns whether shutdown was requested. */
    public boolean isRequested() {
        return requested.getCount() == 0;
    }

    /** Gives the command the whole time to close its components again. */
    public void restartTimeout() {
        deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(CLOSE_TIMEOUT_SECONDS);
    }

    /** Reports that all components are closed, which cancels the watchdog. */
    @Override
    public void close() {
        closed.countDown();
    }

    /** The main thread closes the components. A watchdog halts the process if that takes too long. */
    private synchronized void onSignal() {
        // The end of standard input does not count as a first signal: a parent often closes it and signals too.
        if (isSignalled) {
            if (System.nanoTime() - signalledNs < DUPLICATE_NS) {
                return;
            }
            ProcessHalt.abandon();
            Runtime.getRuntime().exit(TERMINATED);
        }
        isSignalled = true;
        signalledNs = System.nanoTime();
        restartTimeout();
        requested.countDown();
        final Thread watchdog = new Thread(this::haltUnlessClosed, "end-of-role");
        watchdog.setDaemon(true);
        watchdog.start();
    }

    private void haltUnlessClosed() {
        try {
            while (!closed.await(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                if (System.nanoTime() - deadlineNs >= 0) {
                    ProcessHalt.abandon();
                    Runtime.getRuntime().halt(TERMINATED);
                }
            }
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
