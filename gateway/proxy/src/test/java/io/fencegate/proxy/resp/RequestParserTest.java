package io.fencegate.proxy.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What the parser makes of valid, invalid and oversized input, wherever it is split. */
class RequestParserTest {
    private static final int LIMIT = 40;
    private static final String PING = "*1\r\n$4\r\nPING\r\n";

    static Stream<Arguments> inputs() {
        return Stream.of(
                arguments(PING + PING, List.of("PING", "PING")),
                arguments("*3\r\n$1\r\na\r\n$0\r\n\r\n$4\r\n\r\n\0\u00ff\r\n", List.of("a||\r\n\0\u00ff")),
                arguments("*0\r\n\r\n" + PING, List.of("PING")),
                arguments(" ECHO \ta\r\nPING\n", List.of("ECHO|a", "PING")),
                arguments("ECHO \"a b\"\r\n" + PING, List.of("MALFORMED", "PING")),
                arguments("*1\r\n$29\r\n" + "x".repeat(29) + "\r\n", List.of("x".repeat(29))),
                arguments("*2\r\n$30\r\n" + "x".repeat(30) + "\r\n$1\r\ny\r\n" + PING, List.of("TOO_LARGE", "PING")),
                arguments("*1\r\n$999999999999999999\r\n" + PING, List.of("TOO_LARGE")),
                arguments("*1025\r\n", List.of("TOO_LARGE")),
                arguments("x".repeat(LIMIT + 1) + "\n" + PING, List.of("fatal TOO_LARGE")),
                arguments(PING + "*1\r\n*1\r\n" + PING, List.of("PING", "fatal MALFORMED")),
                arguments("*-1\r\n", List.of("fatal MALFORMED")),
                arguments("*1\r\n$-1\r\n", List.of("fatal MALFORMED")),
                arguments("*\r\n", List.of("fatal MALFORMED")),
                arguments("*1\n", List.of("fatal MALFORMED")),
                arguments("*1\r1", List.of("fatal MALFORMED")),
                arguments("*1\r\n$9999999999999999999", List.of("fatal MALFORMED")),
                arguments("*1\r\n$1\r\nab\r\n", List.of("fatal MALFORMED")),
                arguments("\u0016\u0003\u0001", List.of("fatal MALFORMED")));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("inputs")
    void everySplitParsesAlike(final String input, final List<String> expected) {
        for (int first = 0; first <= input.length(); first++) {
            for (int second = first; second <= input.length(); second++) {
                assertEquals(
                        expected,
                        parse(
                                LIMIT,
                                input.substring(0, first),
                                input.substring(first, second),
                                input.substring(second)));
            }
        }
    }

    @Test
    void tooManyArgumentsAreSkipped() {
        assertEquals(
                List.of("TOO_LARGE", "TOO_LARGE", "PING"),
                parse(
                        RequestParser.REQUEST_LENGTH_MAX,
                        "*1025\r\n" + "$1\r\na\r\n".repeat(1025),
                        "a ".repeat(1025) + "\n",
                        PING));
    }

    @Test
    void anAnnouncedLengthTakesNoMemory() {
        final RequestParser parser = new RequestParser();
        assertNull(parser.next(bytes("*1000\r\n$1000000\r\nabc"), RequestParser.REQUEST_LENGTH_MAX));
        assertTrue(parser.isInRequest());
        assertEquals(3, parser.memory());
    }

    private static List<String> parse(final int limit, final String... pieces) {
        final RequestParser parser = new RequestParser();
        final List<String> requests = new ArrayList<>();
        for (final String piece : pieces) {
            final ByteBuf input = bytes(piece);
            for (Request request = parser.next(input, limit); request != null; request = parser.next(input, limit)) {
                requests.add(describe(request));
            }
        }
        return requests;
    }

    private static String describe(final Request request) {
        if (request.refusal() != null) {
            return (request.isFatal() ? "fatal " : "") + request.refusal().verdict();
        }
        return request.arguments().stream()
                .map(argument -> new String(argument, ISO_8859_1))
                .collect(Collectors.joining("|"));
    }

    private static ByteBuf bytes(final String text) {
        return Unpooled.wrappedBuffer(text.getBytes(ISO_8859_1));
    }
}
