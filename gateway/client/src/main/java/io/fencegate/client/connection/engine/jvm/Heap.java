package io.fencegate.client.connection.engine.jvm;

import io.fencegate.client.link.ClientLogger;
import io.fencegate.client.link.OutOfMemory;
import java.io.StringWriter;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Lets the library's threads wait while the application has filled the heap. */
public final class Heap {
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private Heap() {}

    /** Initializes the classes that a recovery is the first to use. A full heap would make them unusable for good. */
    public static void prepare() {
        OutOfMemory.isCauseOf(new Error());
        RelayLoops.isCrowded();
        ClientLogger.prepare();
        // The embedded media driver prints its errors to one.
        new StringWriter().flush();
        waitAsIdlePoolThread();
    }

    /** Every pool that starts threads on demand needs these classes, the application's too. */
    private static void waitAsIdlePoolThread() {
        try {
            new SynchronousQueue<>().poll(1, TimeUnit.NANOSECONDS);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs an action, and repeats it once there is room if a full heap has interrupted it. */
    public static void retry(final Runnable action) {
        boolean hasRoom = true;
        while (true) {
            try {
                if (hasRoom) {
                    action.run();
                    return;
                }
            } catch (final Error error) {
                if (!OutOfMemory.isCauseOf(error)) {
                    throw error;
                }
            }
            hasRoom = pause();
        }
    }

    /**
     * Sleeps briefly, and returns whether the heap has room then. Recovery should wait for that, since a class whose
     * initialization fails can never be used again.
     */
    public static boolean pause() {
        LockSupport.parkNanos(PAUSE_NS);
        return OutOfMemory.hasRoom();
    }
}
