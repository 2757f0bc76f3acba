package io.fencegate.client.relay;

import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import org.agrona.CloseHelper;

/** A non-blocking TCP connection to a proxy, with the bytes that it has received and has yet to send. Not thread-safe. */
class ProxySocket implements AutoCloseable {
    /** The most bytes for one system call. The JDK keeps a direct buffer of that length for each thread. */
    static final int CHUNK_LENGTH = 32 * 1024;

    final SocketChannel channel;
    final FrameQueue input = new FrameQueue();
    final FrameQueue output = new FrameQueue();

    ProxySocket(final SocketChannel channel) {
        this.channel = channel;
    }

    /** Reads the socket once, and returns whether anything has arrived. */
    boolean receive() throws IOException {
        final int length = requireOpen(channel.read(input.room(CHUNK_LENGTH)));
        input.onAdded(length);
        return length > 0;
    }

    /** Sends as much of the output as the socket takes. Returns false if the socket is full. */
    boolean flush() throws IOException {
        while (!output.isEmpty()) {
            final int length = channel.write(output.first(CHUNK_LENGTH));
            if (length == 0) {
                return false;
            }
            output.skip(length);
        }
        return true;
    }

    static int requireOpen(final int lengthRead) throws EOFException {
        if (lengthRead < 0) {
            throw new EOFException("the proxy closed the connection");
        }
        return lengthRead;
    }

    @Override
    public void close() {
        CloseHelper.quietClose(channel);
    }
}
