package io.fencegate.transport.wakeup;

import io.fencegate.transport.driver.SocketWatcher;
import io.fencegate.transport.idle.WakeSignal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A wake signal that other processes and arriving datagrams can trigger. The armed flag is in a mapped file; a
 * {@link DoorbellRinger} that finds it set sends one byte over a Unix domain socket.
 *
 * <p>The owner is the consumer of {@link WakeSignal}. Any thread may add and remove sockets. Accepting a ringer
 * allocates.
 */
public final class Doorbell implements WakeSignal, SocketWatcher, AutoCloseable {
    /** Ringers are accepted only when the owner goes to sleep. */
    private static final int BACKLOG = 4096;

    private static final int DRAIN_LENGTH = 64;

    /** The attachment of an added socket's key. */
    private static final Object ADDED = new Object();

    private final ReentrantLock selecting = new ReentrantLock();
    private final List<SelectionKey> sockets = new ArrayList<>();

    /** The added sockets that had a datagram at the owner's last select. */
    private final List<SelectableChannel> readable = new ArrayList<>();

    private final ByteBuffer drained = ByteBuffer.allocateDirect(DRAIN_LENGTH);
    private final Consumer<SelectionKey> onReady = this::onReady;
    private final Selector selector;

    /** Left to the garbage collector to unmap, because another thread may still call {@link #wake} during the close. */
    private volatile UnsafeBuffer state = new UnsafeBuffer(ByteBuffer.allocateDirect(DoorbellAddress.STATE_LENGTH));

    /** Keeps the previous state's memory, because another thread may be accessing it when {@link #listen} replaces it. */
    private UnsafeBuffer replacedState;

    private DoorbellAddress address;
    private ServerSocketChannel listener;
    private boolean isWatchingSockets;
    private long selectedNs = System.nanoTime();

    /**
     * Creates a doorbell that other processes cannot reach yet.
     *
     * @throws UncheckedIOException if the process is out of file descriptors
     */
    public Doorbell() {
        try {
            selector = Selector.open();
        } catch (final IOException ex) {
            throw new UncheckedIOException("cannot open a selector", ex);
        }
    }

    /**
     * Lets other processes ring. Files that a dead owner left are replaced. A sleep in progress ends, because
     * the armed flag moves.
     *
     * @return false if the address has a live owner, or no socket can be bound, as with a path of more than about 100
     *     bytes
     */
    public boolean listen(final DoorbellAddress at) {
        stopListening();
        try (DoorbellRinger probe = new DoorbellRinger(at)) {
            if (probe.connect()) {
                return false;
            }
            address = at;
            at.delete();
            Files.write(at.stateFile(), new byte[DoorbellAddress.STATE_LENGTH], StandardOpenOption.CREATE_NEW);
            shareLikeDirectory(at.stateFile());
            replacedState = state;
            state = new UnsafeBuffer(at.mapState());
            selector.wakeup();
            listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
            listener.bind(at.socket(), BACKLOG).configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
            shareLikeDirectory(at.socketFile());
            return true;
        } catch (final IOException | UnsupportedOperationException unusable) {
            stopListening();
            return false;
        }
    }

    /** Accepts no more ringers, and removes the files. */
    public void stopListening() {
        if (address != null) {
            address.delete();
            address = null;
        }
        if (listener != null) {
            CloseHelper.quietClose(listener);
            // The selector keeps the descriptor open until its next select, and the owner may never sleep.
            awaitDeregistration(listener);
            listener = null;
        }
    }

    /** Returns whether a ringer has connected since the last {@link #listen}. Any thread may call it. */
    public boolean hasRinger() {
        return state.getIntVolatile(DoorbellAddress.HAS_RINGER_OFFSET) != 0;
    }

    @Override
    public void arm() {
        state.putIntVolatile(0, DoorbellAddress.ARMED);
    }

    @Override
    public void disarm() {
        state.putIntRelease(0, DoorbellAddress.POLLING);
    }

    @Override
    public boolean await(final long timeoutMs) {
        if (!selecting.tryLock()) {
            return true;
        }
        try {
            return !isArmed() || select(timeoutMs) > 0 || !isArmed();
        } catch (final IOException ex) {
            throw new UncheckedIOException("cannot wait on a selector", ex);
        } finally {
            selecting.unlock();
        }
    }

    /** Finds the readable sockets without sleeping, unless the owner has done so, or has slept, in the last {@code ageMaxNs}. */
    void checkSockets(final long ageMaxNs) {
        if (System.nanoTime() - selectedNs >= ageMaxNs) {
            awaitSockets(0);
        }
    }

    /**
     * Like {@link #await}, but finds the readable sockets even if it does not sleep.
     *
     * @param timeoutMs 0 not to sleep
     * @return whether a watched socket is readable
     */
    public boolean awaitSockets(final long timeoutMs) {
        if (!selecting.tryLock()) {
            return false;
        }
        try {
            select(isArmed() ? timeoutMs : 0);
            return !readable.isEmpty();
        } catch (final IOException ex) {
            throw new UncheckedIOException("cannot wait on a selector", ex);
        } finally {
            selecting.unlock();
        }
    }

    /** Arms the doorbell, and returns whether it was not armed, as after a ring. */
    public boolean rearm() {
        return state.getAndSetInt(0, DoorbellAddress.ARMED) != DoorbellAddress.ARMED;
    }

    @Override
    public boolean isReadable(final DatagramChannel socket) {
        return readable.contains(socket);
    }

    @Override
    public void onEmpty(final DatagramChannel socket) {
        readable.remove(socket);
    }

    /** A timeout of 0 does not sleep. */
    private int select(final long timeoutMs) throws IOException {
        readable.clear();
        final int count = timeoutMs == 0 ? selector.selectNow(onReady) : selector.select(onReady, timeoutMs);
        selectedNs = System.nanoTime();
        return count;
    }

    @Override
    public void wake() {
        if (DoorbellAddress.claimWakeUp(state)) {
            selector.wakeup();
        }
    }

    /** Sets whether a datagram on one of the added sockets wakes the owner. Initially it does not. */
    public void watchSockets(final boolean isWatching) {
        if (isWatching == isWatchingSockets) {
            return;
        }
        synchronized (sockets) {
            isWatchingSockets = isWatching;
            for (int i = 0; i < sockets.size(); i++) {
                try {
                    sockets.get(i).interestOps(socketInterest());
                } catch (final CancelledKeyException ignored) {
                    // A broken connection's socket is closed before it is removed.
                }
            }
        }
    }

    /** Adds a socket that its owner reads and closes. */
    @Override
    public void addSocket(final SelectableChannel socket) {
        synchronized (sockets) {
            try {
                sockets.add(socket.register(selector, socketInterest(), ADDED));
            } catch (final ClosedChannelException ex) {
                throw new UncheckedIOException("cannot watch a closed socket", ex);
            }
        }
        wake();
    }

    /**
     * Returns once the selector has deregistered the socket; until then, closing the socket would not free its port.
     */
    @Override
    public void removeSocket(final SelectableChannel socket) {
        final SelectionKey key = socket.keyFor(selector);
        synchronized (sockets) {
            sockets.removeIf(added -> added.channel() == socket);
            if (key == null) {
                return;
            }
            key.cancel();
        }
        awaitDeregistration(socket);
    }

    private void awaitDeregistration(final SelectableChannel cancelled) {
        while (cancelled.keyFor(selector) != null && !tryDeregister()) {
            selector.wakeup();
            Thread.yield();
        }
    }

    /** Call it once the owner has stopped. The added sockets stay open. */
    @Override
    public void close() {
        if (!selector.isOpen()) {
            return;
        }
        disarm();
        stopListening();
        for (final SelectionKey key : selector.keys()) {
            if (key.attachment() != ADDED) {
                CloseHelper.quietClose(key.channel());
            }
        }
        CloseHelper.quietClose(selector);
    }

    /** Returns whether the owner has armed the doorbell, and nobody has rung since. */
    public boolean isArmed() {
        return state.getIntVolatile(0) == DoorbellAddress.ARMED;
    }

    private int socketInterest() {
        return isWatchingSockets ? SelectionKey.OP_READ : 0;
    }

    private boolean tryDeregister() {
        if (!selecting.tryLock()) {
            return false;
        }
        try {
            selector.selectNow(stillReady -> {});
            return true;
        } catch (final IOException ex) {
            throw new UncheckedIOException("cannot remove a socket from a selector", ex);
        } finally {
            selecting.unlock();
        }
    }

    private void onReady(final SelectionKey key) {
        try {
            if (key.attachment() == ADDED) {
                readable.add(key.channel());
            } else if (key.channel() instanceof SocketChannel ringer && ringer.read(drained.clear()) < 0) {
                ringer.close();
            } else if (key.channel() instanceof ServerSocketChannel ready) {
                final SocketChannel ringer = ready.accept();
                if (ringer != null) {
                    ringer.configureBlocking(false).register(selector, SelectionKey.OP_READ);
                }
            }
        } catch (final IOException broken) {
            // Left open it would stay ready, and the owner would never sleep. Its ringers are served after timeouts.
            CloseHelper.quietClose(key.channel());
        }
    }

    /** The driver's user, and a group that shares it, must be able to ring, whatever this process's user and umask are. */
    private static void shareLikeDirectory(final Path file) throws IOException {
        final PosixFileAttributes directory = Files.readAttributes(file.getParent(), PosixFileAttributes.class);
        final boolean isShared = directory.permissions().contains(PosixFilePermission.GROUP_WRITE);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(isShared ? "rw-rw----" : "rw-------"));
        final PosixFileAttributeView view =
                Files.getFileAttributeView(file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        try {
            view.setGroup(directory.group());
            view.setOwner(directory.owner());
        } catch (final IOException notPermitted) {
            // Only root may give a file away. Other users reach the directory through the group, which suffices.
        }
    }
}
