package io.fencegate.harness;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;

/**
 * A blocking RESP2 client for a server on the loopback interface, which shares no code with the proxy. Strings hold one
 * byte per character. A reply is a {@code String}, a {@code Long}, a {@code List} or null. Not thread-safe.
 */
public final class RespConnection implements AutoCloseable {
    private final Socket socket;
    private final InputStream in;
    private boolean isMultiplexed;
    private long sentCount;

    /** An error reply. The connection stays usable. */
    public static final class ErrorReply extends RuntimeException {
        private static final long serialVersionUID = 1L;

        ErrorReply(final String line) {
            super(line);
        }

        /** Returns the reply's first word. */
        public String verdict() {
            return getMessage().split(" ")[0];
        }
    }

    /** Connects to a port. The timeout also applies to each read. */
    public RespConnection(final int port, final int timeoutMs) throws IOException {
        this(new Socket(), port, timeoutMs);
    }

    /** The same with an unconnected socket, such as one for TLS. */
    public RespConnection(final Socket socket, final int port, final int timeoutMs) throws IOException {
        this.socket = socket;
        try {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(timeoutMs);
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), timeoutMs);
            in = new BufferedInputStream(socket.getInputStream());
        } catch (final IOException failed) {
            close();
            throw failed;
        }
    }

    /** Changes the timeout of reads. */
    public void timeout(final int timeoutMs) throws IOException {
        socket.setSoTimeout(timeoutMs);
    }

    /** Sends a command, and returns its reply or throws it as an {@link ErrorReply}. */
    public Object call(final Object... words) throws IOException {
        send(words);
        return isMultiplexed ? receiveNumbered(sentCount - 1) : receive();
    }

    /** Makes further commands run concurrently. A call then skips the replies to those that were only sent. */
    public void multiplex() throws IOException {
        call("FG.MULTIPLEX");
        isMultiplexed = true;
        sentCount = 0;
    }

    private Object receiveNumbered(final long wanted) throws IOException {
        while (receiveNumber() != wanted) {
            try {
                receive();
            } catch (final ErrorReply ignored) {
                // It belongs to another command.
            }
        }
        return receive();
    }

    private long receiveNumber() throws IOException {
        final String line = readLine();
        if (line.startsWith("-")) {
            throw new ErrorReply(line.substring(1));
        }
        if (line.equals("*2") && receive() instanceof Long number && number < sentCount) {
            return number;
        }
        throw new IllegalStateException("a reply lacks the number of a command: " + line);
    }

    /** Sends a command without waiting for its reply. A word that is a list is expanded. */
    public void send(final Object... words) throws IOException {
        final StringBuilder body = new StringBuilder();
        int count = 0;
        for (final Object word : words) {
            for (final Object part : word instanceof List<?> list ? list : List.of(word)) {
                final String text = part instanceof byte[] bytes ? new String(bytes, ISO_8859_1) : part.toString();
                body.append('$')
                        .append(text.length())
                        .append("\r\n")
                        .append(text)
                        .append("\r\n");
                count++;
            }
        }
        socket.getOutputStream().write(("*" + count + "\r\n" + body).getBytes(ISO_8859_1));
        sentCount++;
    }

    private Object receive() throws IOException {
        final String line = readLine();
        final String value = line.substring(1);
        return switch (line.charAt(0)) {
            case '+' -> value;
            case '-' -> throw new ErrorReply(value);
            case ':' -> Long.valueOf(value);
            case '$' -> readBulk(Integer.parseInt(value));
            case '*' -> readArray(Integer.parseInt(value));
            default -> throw new IllegalStateException("not a RESP2 reply: " + line);
        };
    }

    private String readBulk(final int length) throws IOException {
        if (length < 0) {
            return null;
        }
        final byte[] bytes = in.readNBytes(length);
        if (!readLine().isEmpty()) {
            throw new IllegalStateException("a bulk string is longer than announced: length=" + length);
        }
        return new String(bytes, ISO_8859_1);
    }

    private List<Object> readArray(final int count) throws IOException {
        if (count < 0) {
            return null;
        }
        final List<Object> elements = new ArrayList<>();
        while (elements.size() < count) {
            elements.add(receive());
        }
        return elements;
    }

    private String readLine() throws IOException {
        final StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the server closed the connection");
            }
            line.append((char) next);
        }
        return line.substring(0, line.length() - 1);
    }

    @Override
    public void close() {
        CloseHelper.quietClose(socket);
    }
}
