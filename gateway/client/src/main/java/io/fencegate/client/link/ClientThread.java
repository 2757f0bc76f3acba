package io.fencegate.client.link;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Detects that two threads use one client at once, or that a listener makes a call that would run listeners again. It
 * takes no lock, so detection is best effort and does not make concurrent use safe. A client may be handed from one
 * thread to another.
 *
 * <p>Any thread may call it. An entry costs three plain stores and no locked instruction.
 */
public final class ClientThread {
    private static final VarHandle INSIDE;

    static {
        try {
            INSIDE = MethodHandles.lookup().findVarHandle(ClientThread.class, "inside", Thread.class);
        } catch (final ReflectiveOperationException ex) {
            throw new ExceptionInInitializerError(ex);
        }
    }

    @SuppressWarnings("unused")
    private Thread inside;

    private final AtomicLong quiescentCount = new AtomicLong();

    /**
     * Enters for an operation that runs no listeners, and that a listener may therefore call.
     *
     * @return whether this entry is the outermost, to pass to {@link #exit}
     * @throws IllegalStateException if another thread has entered
     */
    public boolean enter() {
        final Thread current = Thread.currentThread();
        final Thread other = (Thread) INSIDE.getOpaque(this);
        if (other == null) {
            INSIDE.setOpaque(this, current);
            return true;
        }
        if (other != current) {
            throw concurrent(current, other);
        }
        return false;
    }

    /**
     * Enters for an operation that may run listeners, and that a listener must therefore not call.
     *
     * @throws IllegalStateException if any thread has entered, including this one
     */
    public void enterAlone() {
        if (!enter()) {
            throw new IllegalStateException("A listener may not call a method that blocks or polls: thread="
                    + Thread.currentThread().getName() + ". Make the call after the listener has returned.");
        }
    }

    /** Exits. Pass the result of {@link #enter}, or true after {@link #enterAlone}. */
    public void exit(final boolean isOutermost) {
        if (isOutermost) {
            onQuiescent();
            INSIDE.setRelease(this, null);
        }
    }

    /** Reports that the entered thread is between two polls, and is using none of Aeron's mapped memory. */
    public void onQuiescent() {
        quiescentCount.setRelease(quiescentCount.getPlain() + 1);
    }

    long quiescentCount() {
        return quiescentCount.get();
    }

    /** Whether every poll or offer that was in progress at an earlier {@link #quiescentCount()} has ended. */
    boolean wasQuiescentSince(final long count) {
        return (Thread) INSIDE.getVolatile(this) == null || quiescentCount.get() != count;
    }

    private static IllegalStateException concurrent(final Thread current, final Thread other) {
        return new IllegalStateException(
                "Two threads are using one FencegateClient concurrently: thread=" + current.getName() + " inside="
                        + other.getName() + ". Use it from one thread at a time, or give each thread its own client.");
    }
}
