package io.fencegate.client.relay;

import java.io.IOException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.agrona.CloseHelper;

/**
 * Lets one thread sleep until its socket is ready or another thread wakes it. A wake-up that comes early ends the next
 * sleep, and costs no system call. Only {@link #wake()} is thread-safe.
 */
public final class SocketWait implements AutoCloseable {
    private static final Consumer<SelectionKey> IGNORE = key -> {};
    private static final long MILLISECOND_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private enum State {
        AWAKE,
        WOKEN,
        ASLEEP
    }

    private final AtomicReference<State> state = new AtomicReference<>(State.AWAKE);
    private Selector selector;
    private SelectableChannel socket;
    private int operations;

    /** Sets what the next sleeps wait for. The socket may be null, and the previous one must be closed. */
    void watch(final SelectableChannel channel, final boolean hasUnsent) {
        socket = channel;
        operations = SelectionKey.OP_READ | (hasUnsent ? SelectionKey.OP_WRITE : 0);
    }

    /** Sleeps for at most the timeout, rounded up to a millisecond. The socket is left out while other threads read it. */
    public void sleep(final long timeoutNs, final boolean watchesSocket) {
        try {
            if (selector == null) {
                selector = Selector.open();
            }
            if (socket != null) {
                socket.register(selector, watchesSocket ? operations : 0);
            }
            if (state.compareAndSet(State.AWAKE, State.ASLEEP)) {
                selector.select(IGNORE, (Math.max(1, timeoutNs) - 1) / MILLISECOND_NS + 1);
            }
        } catch (final ClosedChannelException | CancelledKeyException lost) {
            socket = null;
        } catch (final IOException noDescriptors) {
            LockSupport.parkNanos(MILLISECOND_NS);
        } finally {
            state.set(State.AWAKE);
        }
    }

    public void wake() {
        if (state.get() != State.WOKEN && state.getAndSet(State.WOKEN) == State.ASLEEP) {
            selector.wakeup();
        }
    }

    @Override
    public void close() {
        CloseHelper.quietClose(selector);
    }
}
