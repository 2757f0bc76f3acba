package io.fencegate.verification.upgrade;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sends requests to proxies on loopback, and prints each reply as JSON in which a value keeps its RESP type character.
 * As a program, it takes the proxies' ports, and turns the requests on its input into a transcript.
 *
 * <p>A request is a command with percent-encoded words. {@code ""} is an empty word, {@code xN} is N bytes, and {@code
 * NAME=} before a command stores the reply's ticket or bookmark as {@code @NAME}. These requests are not commands:
 *
 * <ul>
 *   <li>{@code connect N} opens a connection to proxy N; earlier connections stay open
 *   <li>{@code raw TEXT} sends percent-encoded text as it is
 *   <li>{@code receive} sends nothing; its reply is {@code closed} if the proxy has closed the connection
 *   <li>{@code frames HEX...} sends relay frames; its reply is the next frame that is not a heartbeat
 *   <li>{@code heartbeat} sends nothing; its reply is the next frame
 * </ul>
 */
final class ProxyDialogue implements AutoCloseable {
    private static final int TIMEOUT_MS = 60_000;
    private static final String TICKET = "fg1\\.[^\" ]{20,}";
    private static final String BOOKMARK = "fgb_[\\w=-]{20,}";
    private static final HexFormat HEX = HexFormat.of();

    // Not taken from RelayProtocol, because a change there must fail the test.
    private static final int FRAME_HEADER_LENGTH = 9;
    private static final int FRAME_TYPE_OFFSET = 8;
    private static final byte CLOSE = 5;
    private static final String HEARTBEAT = "00000000 06";

    private final List<Integer> ports;
    private final List<Socket> sockets = new ArrayList<>();
    private final Map<String, String> variables = new HashMap<>();
    private InputStream in;

    ProxyDialogue(final List<Integer> ports) {
        this.ports = ports;
    }

    public static void main(final String[] args) throws IOException {
        final BufferedReader input = new BufferedReader(new InputStreamReader(System.in, ISO_8859_1));
        try (ProxyDialogue dialogue =
                new ProxyDialogue(Stream.of(args).map(Integer::valueOf).toList())) {
            for (final String line : input.lines().toList()) {
                System.out.println(
                        line.isEmpty() || line.startsWith("#") ? line : "> " + line + "\n< " + dialogue.reply(line));
            }
        }
    }

    /** Returns the reply, with placeholders for what differs from run to run. */
    String reply(final String request) throws IOException {
        final List<String> words = new ArrayList<>(List.of(request.split(" ")));
        final String variable = words.get(0).endsWith("=") ? words.remove(0) : null;
        switch (words.get(0)) {
            case "connect" -> {
                connect(ports.get(Integer.parseInt(words.get(1))));
                return quote("connected");
            }
            case "frames" -> {
                return quote(exchangeFrames(words.subList(1, words.size())));
            }
            case "heartbeat" -> {
                return quote(receiveFrame());
            }
            case "raw" -> send(URLDecoder.decode(words.get(1), ISO_8859_1));
            case "receive" -> send("");
            default ->
                send(words.stream()
                        .map(this::expand)
                        .map(word -> "$" + word.length() + "\r\n" + word + "\r\n")
                        .collect(Collectors.joining("", "*" + words.size() + "\r\n", "")));
        }
        final String reply = receive();
        final Matcher value = Pattern.compile(TICKET + "|" + BOOKMARK).matcher(reply);
        if (variable != null && value.find()) {
            variables.put("@" + variable.replace("=", ""), value.group());
        }
        return reply.replaceAll(TICKET, "TICKET")
                .replaceAll(BOOKMARK, "BOOKMARK")
                .replaceAll("^\\[\":[1-9]\\d*(\", \"\\$TICKET)", "[\":MILLISECONDS$1")
                .replaceAll("(remainingMs\"[,:] \":)[1-9]\\d*", "$1MILLISECONDS")
                .replaceAll("^(\"\\+OK [\\d,]+) [^\" ]+", "$1 PROCESS")
                .replaceAll("connected_clients:\\d+", "connected_clients:COUNT")
                .replaceAll("\\b[0-9a-f]{16}\\b", "ID")
                .replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z", "TIME");
    }

    @Override
    public void close() throws IOException {
        for (final Socket socket : sockets) {
            socket.close();
        }
    }

    private void connect(final int port) throws IOException {
        final Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        sockets.add(socket);
        socket.setSoTimeout(TIMEOUT_MS);
        in = new BufferedInputStream(socket.getInputStream());
    }

    private String expand(final String word) {
        if (word.matches("x\\d+")) {
            return "x".repeat(Integer.parseInt(word.substring(1)));
        }
        return word.equals("\"\"") ? "" : variables.getOrDefault(word, URLDecoder.decode(word, ISO_8859_1));
    }

    private void send(final String bytes) throws IOException {
        sockets.get(sockets.size() - 1).getOutputStream().write(bytes.getBytes(ISO_8859_1));
    }

    private String exchangeFrames(final List<String> words) throws IOException {
        send(words.stream()
                .map(word -> word.startsWith("x") ? expand(word) : new String(HEX.parseHex(word), ISO_8859_1))
                .collect(Collectors.joining()));
        String frame = receiveFrame();
        while (frame.equals(HEARTBEAT)) {
            frame = receiveFrame();
        }
        return frame;
    }

    /** Returns the stream ID, the type and the body in hex. A CLOSE loses its reason, which is free to change. */
    private String receiveFrame() throws IOException {
        final byte[] header = in.readNBytes(FRAME_HEADER_LENGTH);
        if (header.length == 0) {
            return "closed";
        }
        final byte[] body = in.readNBytes(
                ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN).getInt());
        final byte type = header[FRAME_TYPE_OFFSET];
        final String stream = HEX.formatHex(header, Integer.BYTES, FRAME_TYPE_OFFSET);
        final String shown = HEX.formatHex(body, 0, type == CLOSE ? Integer.BYTES : body.length);
        return String.join(" ", stream, HEX.toHexDigits(type), shown).strip();
    }

    private String receive() throws IOException {
        final String line = readLine();
        if (line.isEmpty()) {
            return quote("closed");
        }
        if (!line.matches("[$*%]\\d+")) {
            return quote(line.equals("$-1") ? "null bulk string" : line);
        }
        final int count = Integer.parseInt(line.substring(1));
        if (line.startsWith("$")) {
            return quote("$" + new String(in.readNBytes(count), ISO_8859_1) + readLine());
        }
        final boolean isMap = line.startsWith("%");
        final List<String> elements = new ArrayList<>();
        while (elements.size() < count) {
            elements.add(isMap ? receive() + ": " + receive() : receive());
        }
        return (isMap ? "{" : "[") + String.join(", ", elements) + (isMap ? "}" : "]");
    }

    private String readLine() throws IOException {
        final StringBuilder line = new StringBuilder();
        for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
            line.append((char) next);
        }
        return line.substring(0, Math.max(0, line.length() - 1));
    }

    private static String quote(final String text) {
        return text.chars()
                .mapToObj(c ->
                        c < ' ' || c > '~' || c == '"' || c == '\\' ? "\\u%04x".formatted(c) : Character.toString(c))
                .collect(Collectors.joining("", "\"", "\""));
    }
}
