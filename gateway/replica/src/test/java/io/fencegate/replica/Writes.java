package io.fencegate.replica;

import io.fencegate.client.FencedWriter;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Token;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/** Grants and numbered payloads for tests without a sequencer. */
final class Writes {
    private Writes() {}

    /** An unsealed grant for the client whose ID is the token's serial. */
    static Grant grant(final String resource, final int serial) {
        return new Grant(resource, Token.of(1, serial), serial, 30_000, 0);
    }

    /** The text, padded with spaces. */
    static byte[] payload(final Object text, final int length) {
        return ("%-" + length + "s").formatted(text).getBytes(StandardCharsets.US_ASCII);
    }

    /** Pipelines the numbers from {@code first} to {@code last}, and waits for their acknowledgements. */
    static void writeNumbers(final FencedWriter writer, final int first, final int last, final int length) {
        writer.writeAll(
                IntStream.rangeClosed(first, last)
                        .mapToObj(number -> new UnsafeBuffer(payload(number, length)))
                        .iterator(),
                receipt -> {});
    }

    static List<String> numbers(final int last) {
        return IntStream.rangeClosed(1, last).mapToObj(Integer::toString).toList();
    }
}
