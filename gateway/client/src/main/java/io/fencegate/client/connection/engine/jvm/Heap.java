package io.fencegate.client.connection.engine.jvm;

import io.fencegate.client.link.ClientLogger;
import io.fencegate.client.link.OutOfMemory;
import java.io.StringWriter;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;

/** Lets the library's threads wait while the application has filled the heap. */
public final class Heap {
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Linked in advance, because it runs when the heap is full. */
    private static final BiConsumer<Runnable, Void> RUN = (action, none) -> action.run();

    private Heap() {}

    /** Initializes the classes that a recovery is the first to use. A full heap would make them unusable for good. */
    public static void prepare() {
        prepareRetries();
        RelayLoops.isCrowded();
        ClientLogger.prepare();
        // The embedded media driver prints its errors to one.
        new StringWriter().flush();
        waitAsIdlePoolThread();
    }

    /** The part of {@link #prepare()} that {@link #retry} needs. It does not start the JDK's logging, which is slow. */
    public static void prepareRetries() {
        OutOfMemory.isCauseOf(new Error());
        LockSupport.parkNanos(0);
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
        retry(action, null, RUN);
    }

    /** Passing the arguments lets the action capture nothing, so that the call does not allocate. */
    public static <A, B> void retry(final A first, final B second, final BiConsumer<A, B> action) {
        boolean hasRoom = true;
        while (true) {
            try {
                if (hasRoom) {
                    action.accept(first, second);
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
