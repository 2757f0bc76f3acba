package io.fencegate.app.demo;

import io.fencegate.app.process.LineMessage;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A file server without fencing, which the demo uses to show what fencing prevents. It writes any client's bytes at the
 * requested offset, and cannot detect that a lease has ended.
 * <pre>
 *   request:  offset (8 bytes; END appends), length (4 bytes), bytes
 *   response: offset after the written bytes (8 bytes)
 * </pre>
 *
 * <p>Runs one thread per client.
 */
public final class NaiveStorage {
    /** The offset that means the end of the file. */
    static final long END = -1;

    private static final int LENGTH_MAX = 1 << 16;

    private NaiveStorage() {}

    /**
     * Serves one file until standard input ends.
     *
     * @param args the file's path
     */
    public static void main(final String[] args) throws IOException {
        try (FileChannel file = FileChannel.open(
                        Path.of(args[0]),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE);
                ServerSocket server = new ServerSocket(0, 16, InetAddress.getLoopbackAddress())) {
            final Thread listener = new Thread(() -> listen(server, file), "listener");
            listener.setDaemon(true);
            listener.start();
            System.out.println(LineMessage.of("ready").with("port", server.getLocalPort()));
            while (System.in.read() >= 0) {
                // Only the end of the input matters.
                continue;
            }
        }
    }

    private static void listen(final ServerSocket server, final FileChannel file) {
        while (!server.isClosed()) {
            try {
                final Socket client = server.accept();
                final Thread thread = new Thread(() -> serve(client, file), "client");
                thread.setDaemon(true);
                thread.start();
            } catch (final IOException closed) {
                return;
            }
        }
    }

    private static void serve(final Socket client, final FileChannel file) {
        try (client;
                DataInputStream in = new DataInputStream(client.getInputStream());
                DataOutputStream out = new DataOutputStream(client.getOutputStream())) {
            while (true) {
                final long offset = in.readLong();
                final int length = in.readInt();
                if (offset < END || length < 0 || length > LENGTH_MAX) {
                    return;
                }
                final ByteBuffer bytes = ByteBuffer.wrap(in.readNBytes(length));
                long end = offset == END ? file.size() : offset;
                while (bytes.hasRemaining()) {
                    end += file.write(bytes, end);
                }
                out.writeLong(end);
                out.flush();
            }
        } catch (final EOFException left) {
            return;
        } catch (final IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }
}
