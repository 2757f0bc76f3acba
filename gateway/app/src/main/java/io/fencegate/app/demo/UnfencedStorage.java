package io.fencegate.app.demo;

import io.fencegate.app.process.LineMessage;
import io.fencegate.core.grant.Grant;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.agrona.CloseHelper;

/**
 * The client of a {@link NaiveStorage}. Like any program with an open file, it continues at the offset after its own
 * last write.
 *
 * <p>Not thread-safe.
 */
final class UnfencedStorage implements DemoStorage {
    /** The length of each line, including its line feed. Equal lengths make an overwritten line easy to see. */
    static final int LINE_LENGTH = 48;

    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;
    private long offset;

    UnfencedStorage(final int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        in = new DataInputStream(socket.getInputStream());
        out = new DataOutputStream(socket.getOutputStream());
    }

    @Override
    public LineMessage open(final Grant grant) throws IOException {
        offset = call(NaiveStorage.END, new byte[0]);
        return LineMessage.of("opened").with("offset", offset);
    }

    @Override
    public LineMessage write(final String text) throws IOException {
        final String line = String.format("%-" + (LINE_LENGTH - 1) + "s%n", text);
        final long written = offset;
        offset = call(offset, line.getBytes(StandardCharsets.UTF_8));
        return LineMessage.of("accepted").with("verdict", "written").with("offset", written);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(in, out, socket);
    }

    private long call(final long at, final byte[] bytes) throws IOException {
        out.writeLong(at);
        out.writeInt(bytes.length);
        out.write(bytes);
        out.flush();
        return in.readLong();
    }
}
