package io.fencegate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.MediaDriver;
import io.fencegate.client.error.RefusedException;
import io.fencegate.codecs.packed.FetchedRecords;
import io.fencegate.codecs.wire.FetchedEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.core.grant.Verdict;
import io.fencegate.testsupport.Await;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A reader against a scripted gateway, which sends what no real one of this release does. */
class LogReaderTest {
    private final List<Long> offsets = new ArrayList<>();
    private MediaDriver driver;
    private ScriptedReplays gateway;
    private FencegateClient client;
    private LogReader reader;

    @BeforeEach
    void start(@TempDir final Path directory) {
        driver = TestDriver.launch(directory.resolve("aeron"));
        gateway = new ScriptedReplays(driver.aeronDirectoryName());
        client = FencegateClient.connect(
                TestDriver.config(directory.resolve("aeron"), 60_000, 60_000).withReconnect(1_000_000, 10_000_000));
        reader = client.read("orders", 0);
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(reader, client, gateway, driver);
    }

    @Test
    void aGatewayOfAnEarlierReleaseIsReportedAsUnsupported() {
        gateway.script.add(List.of(ScriptedReplays.ended(Verdict.MALFORMED)));
        final RefusedException refused = assertThrows(RefusedException.class, () -> readAll(record -> {}));
        assertEquals(Verdict.UNSUPPORTED, refused.verdict());
    }

    @Test
    void anUnusableResponseCostsOnlyItsConnection() {
        final byte[] truncated = fetched(1);
        gateway.script.add(List.of(Arrays.copyOf(truncated, truncated.length - 1)));
        gateway.script.add(List.of(fetched(77)));
        gateway.script.add(List.of(ScriptedReplays.ended(Verdict.SESSION_LIMIT)));
        gateway.script.add(List.of(fetched(4)));
        readAll(record -> offsets.add(record.offset()));
        assertEquals(List.of(0L, 1L), offsets);
        assertTrue(gateway.script.isEmpty());
    }

    @Test
    void aHandlersExceptionCostsNoRecordAndAClosedClientFailsTheReader() {
        gateway.script.add(List.of(fetched(1)));
        assertThrows(IllegalStateException.class, () -> readAll(record -> client.poll()));
        assertEquals(1, reader.nextOffset());
        readAll(record -> offsets.add(record.offset()));
        assertEquals(List.of(1L), offsets);

        client.close();
        assertThrows(IllegalStateException.class, () -> reader.poll(record -> {}, 1));
    }

    private void readAll(final Consumer<RecordView> handler) {
        Await.value(
                () -> {
                    gateway.work();
                    reader.poll(handler, 10);
                    return reader.isDone() ? reader : null;
                },
                () -> reader.unreachable().getMessage());
    }

    /** A whole resource of two empty records. */
    private static byte[] fetched(final long correlationId) {
        final UnsafeBuffer records = new UnsafeBuffer(new byte[2 * FetchedRecords.HEAD_LENGTH]);
        for (int i = 0; i < 2; i++) {
            new FetchedRecords.Encoder()
                    .wrap(records, i * FetchedRecords.HEAD_LENGTH)
                    .generation(1)
                    .position(10 + i)
                    .batchCount(1);
        }
        final UnsafeBuffer message = new UnsafeBuffer(new byte[512]);
        final int bodyLength = new FetchedEncoder()
                .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                .correlationId(correlationId)
                .journalId(42)
                .generation(1)
                .incarnation(10)
                .offsetNext(2)
                .count(2)
                .verdict((short) Verdict.FOUND.code())
                .putRecords(records, 0, records.capacity())
                .encodedLength();
        return Arrays.copyOf(message.byteArray(), MessageHeaderEncoder.ENCODED_LENGTH + bodyLength);
    }
}
