package io.fencegate.client.connection;

import static io.fencegate.client.connection.Background.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.protocol.DataHeaderFlyweight;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.codecs.GatewayStreams;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testkit.FencegateExtension;
import io.fencegate.testsupport.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What {@code writeAll} sends to a real gateway. */
@Tag("system")
@ExtendWith(FencegateExtension.class)
@Tag("aeron")
class WriteAllTest {
    private static final int WRITES = 20_000;
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** A write in a frame of its own takes a header, and at least as much again. */
    private static final int FRAME_LENGTH_MIN = 2 * DataHeaderFlyweight.HEADER_LENGTH;

    @Test
    void smallRecordsShareFramesAndEachHasItsReceipt(final EmbeddedFencegate kit) {
        final List<Long> sequences = new ArrayList<>();
        try (Aeron aeron = Aeron.connect(new Aeron.Context()
                        .aeronDirectoryName(kit.clientConfig().aeronDirectoryName()));
                FencegateClient client = FencegateClient.connect(kit.clientConfig());
                FencedWriter writer =
                        client.open(client.acquire("all", MINUTE, MINUTE).grant())) {
            final long before = requestBytes(aeron.countersReader());

            writer.writeAll(
                    Collections.nCopies(WRITES, new UnsafeBuffer(new byte[1])).iterator(),
                    receipt -> sequences.add(receipt.sequence()));

            final long sent = requestBytes(aeron.countersReader()) - before;
            assertTrue(sent > WRITES && sent < WRITES * FRAME_LENGTH_MIN / 2, "sent=" + sent);
        }
        assertEquals(LongStream.rangeClosed(1, WRITES).boxed().toList(), sequences);
    }

    @Test
    void theRecordsBeforeAFailureOfTheInputLeaveWithoutAnotherCall(
            final EmbeddedFencegate kit, final FencegateConnection gate) {
        final int last = WRITES + 7;
        final Iterator<UnsafeBuffer> failing = IntStream.iterate(1, number -> number + 1)
                .mapToObj(number -> number > last ? null : new UnsafeBuffer(bytes("record " + number)))
                .iterator();
        try (FencegateClient client = FencegateClient.connect(kit.clientConfig());
                FencedWriter writer =
                        client.open(client.acquire("cut", MINUTE, MINUTE).grant())) {
            assertThrows(NullPointerException.class, () -> writer.writeAll(failing, _ -> {}));

            Await.until(() -> Arrays.equals(
                    bytes("record " + last), gate.read("cut").orElseThrow().payload()));
        }
    }

    /** Returns the sum of the positions up to which the gateway has read its sessions' requests. */
    private static long requestBytes(final CountersReader counters) {
        final AtomicLong sum = new AtomicLong();
        counters.forEach((value, id, label) -> {
            if (label.startsWith("sub-pos") && label.contains(" " + GatewayStreams.REQUESTS_ID + " ")) {
                sum.addAndGet(value);
            }
        });
        return sum.get();
    }
}
