package io.fencegate.proxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketException;
import java.util.StringJoiner;

/** A client that sends any bytes, one for each character, and shows replies with their RESP types. */
final class RawClient implements AutoCloseable {
    private static final int TIMEOUT_MS = 60_000;

    final Socket socket;
    private final InputStream input;

    RawClient(final Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(TIMEOUT_MS);
        socket.setTcpNoDelay(true);
        input = new BufferedInputStream(socket.getInputStream());
    }

    static String encode(final String... arguments) {
        final StringBuilder request = new StringBuilder("*" + arguments.length + "\r\n");
        for (final String argument : arguments) {
            request.append('$').append(argument.length()).append("\r\n");
            request.append(argument).append("\r\n");
        }
        return request.toString();
    }

    RawClient write(final String bytes) throws IOException {
        socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
        return this;
    }

    RawClient send(final String... arguments) throws IOException {
        return write(encode(arguments));
    }

    String call(final String... arguments) throws IOException {
        return send(arguments).reply();
    }

    /** Returns a bulk string in quotes, an array in brackets, a map in braces, and any other value as it is sent. */
    String reply() throws IOException {
        final String line = line();
        if (line.startsWith("$") && !line.equals("$-1")) {
            final byte[] bytes = input.readNBytes(Integer.parseInt(line.substring(1)));
            assertEquals("", line());
            return "'" + new String(bytes, ISO_8859_1) + "'";
        }
        if (line.startsWith("*")) {
            return elements(Integer.parseInt(line.substring(1)), new StringJoiner(" ", "[", "]"));
        }
        if (line.startsWith("%")) {
            return elements(2 * Integer.parseInt(line.substring(1)), new StringJoiner(" ", "{", "}"));
        }
        return line;
    }

    /** Reads an error with this verdict, and returns it. */
    String expectError(final String verdict) throws IOException {
        final String reply = reply();
        assertTrue(reply.startsWith("-" + verdict + " "), reply);
        return reply;
    }

    void expectEnd() throws IOException {
        try {
            assertEquals(-1, input.read());
        } catch (final SocketException ignored) {
            // A reset also ends the connection.
        }
    }

    /** Closes with a TCP reset, after which the proxy's writes fail. */
    void reset() {
        try (socket) {
            // With a timeout, closing a TLS socket waits that long for input.
            socket.setSoTimeout(0);
            socket.setSoLinger(true, 0);
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    private String elements(final int count, final StringJoiner elements) throws IOException {
        for (int i = 0; i < count; i++) {
            elements.add(reply());
        }
        return elements.toString();
    }

    private String line() throws IOException {
        final StringBuilder line = new StringBuilder();
        for (int next = input.read(); next != '\r'; next = input.read()) {
            if (next < 0) {
                throw new EOFException("the proxy has closed the connection");
            }
            line.append((char) next);
        }
        assertEquals('\n', input.read());
        return line.toString();
    }
}
