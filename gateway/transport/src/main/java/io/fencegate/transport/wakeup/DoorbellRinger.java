package io.fencegate.transport.wakeup;

import java.io.File;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.SocketChannel;
import org.agrona.BufferUtil;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Wakes the owner of a {@link Doorbell} from another process. It never blocks and never throws: without a connection it
 * does nothing, and the owner finds its work after a timeout.
 *
 * <p>One thread at a time; only connecting allocates.
 */
public final class DoorbellRinger implements AutoCloseable {
    private final DoorbellAddress address;
    private final File socketFile;
    private final ByteBuffer oneByte = ByteBuffer.allocateDirect(1);
    private SocketChannel socket;
    private UnsafeBuffer state;

    /** Whether an interrupt kept the last attempt from connecting, so that a later ring tries again. */
    private boolean wasInterrupted;

    /** Creates a ringer that is not yet connected. */
    public DoorbellRinger(final DoorbellAddress address) {
        this.address = address;
        socketFile = address.socketFile().toFile();
    }

    /** Connects, unless it is already connected to a live owner. Returns whether it is connected now. */
    public boolean connect() {
        if (isOwnerAlive()) {
            return true;
        }
        close();
        if (!socketFile.exists()) {
            return false;
        }
        try {
            socket = SocketChannel.open(StandardProtocolFamily.UNIX);
            socket.configureBlocking(false);
            if (socket.connect(address.socket())) {
                state = new UnsafeBuffer(address.mapState());
                state.putIntRelease(DoorbellAddress.HAS_RINGER_OFFSET, 1);
            }
        } catch (final IOException | UnsupportedOperationException unreachable) {
            close();
            wasInterrupted = unreachable instanceof ClosedByInterruptException;
        }
        return state != null;
    }

    /** Wakes the owner if it sleeps. Call it after publishing work. */
    public void ring() {
        if (wasInterrupted && !Thread.currentThread().isInterrupted()) {
            connect();
        }
        if (state != null && DoorbellAddress.claimWakeUp(state)) {
            try {
                socket.write(oneByte.clear());
            } catch (final IOException ownerGone) {
                close();
            }
        }
    }

    @Override
    public void close() {
        CloseHelper.quietClose(socket);
        BufferUtil.free(state);
        wasInterrupted = false;
        socket = null;
        state = null;
    }

    private boolean isOwnerAlive() {
        try {
            return state != null && socket.read(oneByte.clear()) >= 0;
        } catch (final IOException reset) {
            return false;
        }
    }
}
