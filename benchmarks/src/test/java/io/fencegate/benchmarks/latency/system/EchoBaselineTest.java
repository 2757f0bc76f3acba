package io.fencegate.benchmarks.latency.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.Pace;
import io.fencegate.benchmarks.local.InProcessDriver;
import io.fencegate.benchmarks.local.InProcessGateway;
import io.fencegate.benchmarks.local.SystemConfig;
import io.fencegate.benchmarks.run.Idling;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.journal.JournalReader;
import io.fencegate.journal.recovery.RecordView;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.queue.ExcerptTailer;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;
import org.agrona.collections.MutableLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Over either transport, baseline and gateway are asked the same, answer everything, and have appended all of it. */
@Tag("system")
class EchoBaselineTest {
    private static final int MESSAGES = 200;
    private static final int LENGTH = 64;
    private static final long STALL_NS = TimeUnit.MILLISECONDS.toNanos(300);

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource(Transport.class)
    void everyMessageIsAnsweredAndAppended(final Transport transport) throws Exception {
        try (InProcessDriver driver = InProcessDriver.launch(transport)) {
            final SystemConfig config = SystemConfig.of(driver, directory, LENGTH, Idling.YIELD);
            try (EchoBaseline baseline = new EchoBaseline(config);
                    InProcessGateway gateway = InProcessGateway.withOwnSessions(config)) {
                driver.take();
                for (int block = 0; block < 2; block++) {
                    assertCounted(Idling.YIELD
                            .driver(baseline, Pace.BACK_TO_BACK, () -> false)
                            .block(MESSAGES, Long.MAX_VALUE));
                    assertCounted(Idling.YIELD
                            .driver(gateway, Pace.BACK_TO_BACK, () -> false)
                            .block(MESSAGES, Long.MAX_VALUE));
                }
            }
        }
        final int all = 2 * (MESSAGES + MESSAGES / 10);
        assertEquals(all, recordsOfBaseline());
        assertEquals(all, recordsOfGateway());
    }

    @Test
    void theEchoWaitsOutBackPressure() {
        try (InProcessDriver driver = InProcessDriver.launch(Transport.IPC);
                EchoBaseline baseline = new EchoBaseline(SystemConfig.of(driver, directory, LENGTH, Idling.YIELD))) {
            baseline.resume();
            final MutableLong unanswered = new MutableLong(offerUntilStalled(baseline));

            final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
            while (unanswered.get() > 0 && System.nanoTime() - deadlineNs < 0) {
                baseline.poll(writer -> unanswered.decrement());
                Thread.yield();
            }
            assertEquals(0, unanswered.get());
        }
    }

    /** Reads no response, so both streams fill up. Returns the number of messages sent. */
    private static long offerUntilStalled(final EchoBaseline baseline) {
        long sent = 0;
        long sentNs = System.nanoTime();
        while (System.nanoTime() - sentNs < STALL_NS) {
            if (baseline.offer(0)) {
                sent++;
                sentNs = System.nanoTime();
            } else {
                Thread.yield();
            }
        }
        return sent;
    }

    private static void assertCounted(final Block result) {

        assertEquals(MESSAGES, result.exchanges());
        assertEquals(MESSAGES, result.histogram().getTotalCount());
    }

    private int recordsOfBaseline() {
        int records = 0;
        try (SingleChronicleQueue queue = SingleChronicleQueueBuilder.binary(directory.resolve("floor"))
                        .readOnly(true)
                        .build();
                ExcerptTailer tailer = queue.createTailer()) {
            final Bytes<?> bytes = Bytes.elasticByteBuffer();
            while (tailer.readBytes(bytes)) {
                records++;
                assertEquals(LENGTH, bytes.readRemaining());
                assertEquals(records, bytes.readLong());
                assertEquals(records, bytes.readLong(LENGTH - Long.BYTES));
                bytes.clear();
            }
            bytes.releaseLast();
        }
        return records;
    }

    private int recordsOfGateway() {
        final int[] records = {0};
        try (JournalReader reader = JournalReader.open(directory.resolve("gateway"))) {
            int polled;
            do {
                polled = reader.poll(
                        record -> {
                            if (record.kind() == RecordView.Kind.WRITE_ACCEPTED) {
                                records[0]++;
                                assertEquals(LENGTH, record.bytes().capacity());
                                assertEquals(records[0], record.bytes().getLong(0));
                                assertEquals(records[0], record.bytes().getLong(LENGTH - Long.BYTES));
                            }
                        },
                        100);
            } while (polled > 0);
        }
        return records[0];
    }
}
