package io.fencegate.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.LastRecord;
import io.fencegate.client.Receipt;
import io.fencegate.client.WriteListener;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.OffsetMismatchException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.error.StaleTokenException;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Verdict;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Offsets, conditional writes, batches and trims in both APIs, against a real gateway. */
@Tag("system")
@Timeout(180)
class OffsetWritesTest {
    private static final byte[] RECORD = "record".getBytes(UTF_8);
    private static final UnsafeBuffer BUFFER = new UnsafeBuffer(RECORD);

    private static EmbeddedFencegate system;
    private static FencegateConnection gate;
    private static FencegateClient client;

    @BeforeAll
    static void start() {
        system = EmbeddedFencegate.start();
        gate = system.connect();
        client = FencegateClient.connect(system.clientConfig());
    }

    @AfterAll
    static void stop() {
        client.close();
        system.close();
    }

    @Test
    void offsetsRunAcrossHoldersAndRestartAfterADeletion() throws InterruptedException {
        try (HeldLock first = gate.mutex("count").acquire()) {
            assertEquals(0, first.nextOffset());
            assertEquals(0, first.write(RECORD).offset());
            first.writeAsync(RECORD);
            assertEquals(2, first.nextOffset());
        }
        try (HeldLock second = gate.mutex("count").acquire()) {
            assertEquals(1, second.read().orElseThrow().offset());
            assertEquals(2, second.write(RECORD).offset());
            assertEquals(-1, second.delete().offset());
            assertEquals(0, second.writeIfNext(0, RECORD).offset());
            assertEquals(0, client.read("count").offset());
        }
    }

    @Test
    void anOpenRefusesAReadThatTheEarlierHolderHasOutdated() {
        try (FencedWriter earlier = client.open(acquire("balance"))) {
            earlier.write(RECORD);
            client.release(earlier.grant());
            final Grant grant = acquire("balance");
            assertEquals(0, client.read("balance").offset());
            earlier.write(RECORD);

            assertThrows(IllegalStateException.class, () -> client.openAsync(grant));
            assertThrows(IllegalStateException.class, () -> client.open(grant));
            assertThrows(StaleTokenException.class, () -> earlier.write(RECORD));
            try (FencedWriter writer = client.open(grant)) {
                assertEquals(2, writer.write(RECORD).offset());
            }
        }
    }

    @Test
    void anOpenAcceptsAnEarlyReadThatIsStillCurrent() {
        for (int round = 0; round < 2; round++) {
            final Grant grant = acquire("stock");
            if (round == 0) {
                assertThrows(RefusedException.class, () -> client.read("stock"));
            } else {
                assertEquals(0, client.read("stock").offset());
            }
            try (FencedWriter writer = client.open(grant)) {
                assertEquals(round, writer.write(RECORD).offset());
            }
            client.release(grant);
        }
    }

    @Test
    void aMismatchNamesTheNextOffsetAndLeavesTheLockUsable() throws InterruptedException {
        try (HeldLock held = gate.mutex("user/alice").acquire()) {
            held.writeIfNext(0, RECORD);
            assertEquals(1, mismatchOf(() -> held.writeIfNext(0, RECORD)));
            assertEquals(1, mismatchOf(() -> held.writeAtomicIfNext(2, List.of(RECORD, RECORD))));
            assertEquals(1, mismatchOf(() -> held.trim(2)));
            held.trim(1);

            final CompletableFuture<Receipt> refused = held.writeIfNextAsync(0, RECORD);
            assertEquals(1, mismatchOf(held::flush));
            assertInstanceOf(
                    OffsetMismatchException.class,
                    assertThrows(CompletionException.class, refused::join).getCause());
            assertEquals(
                    List.of(1L, 2L),
                    offsetsOf(held.writeAtomicIfNextAsync(1, List.of(RECORD, RECORD))
                            .join()));
        }
    }

    @Test
    void oneThreadsMismatchDoesNotFailTheWritesOfAnother() throws Exception {
        final ExecutorService other = Executors.newSingleThreadExecutor();
        try (HeldLock held = gate.mutex("shared").acquire()) {
            held.write(RECORD);
            final Future<?> writes = other.submit(() -> IntStream.range(0, 300).forEach(i -> held.write(RECORD)));
            while (!writes.isDone()) {
                assertTrue(mismatchOf(() -> held.writeIfNext(0, RECORD)) > 0);
            }
            writes.get();
            assertEquals(301, held.nextOffset());
        } finally {
            other.shutdownNow();
        }
    }

    @Test
    void theLargestBatchesOfSeveralLocksShareASession() throws InterruptedException {
        try (HeldLock one = gate.mutex("large-1").acquire();
                HeldLock two = gate.mutex("large-2").acquire()) {
            final List<byte[]> longest = distinctRecords(16, 64 << 10);
            final List<byte[]> most = distinctRecords(1000, 1048);
            for (int round = 0; round < 4; round++) {
                one.writeAtomicAsync(longest);
                two.writeAtomicAsync(most);
                one.writeAsync(RECORD);
            }
            final List<Receipt> receipts = two.writeAtomic(most);
            one.flush();
            two.flush();

            assertEquals(4 * 17, one.nextOffset());
            assertEquals(IntStream.range(4000, 5000).asLongStream().boxed().toList(), offsetsOf(receipts));
            final LastRecord last = two.read().orElseThrow();
            assertArrayEquals(most.get(999), last.payload());
            assertEquals(last.position() - 999, receipts.get(0).position());

            final RefusedException refused =
                    assertThrows(RefusedException.class, () -> two.writeAtomic(Collections.nCopies(1001, RECORD)));
            assertEquals(Verdict.TOO_LARGE, refused.verdict());
            assertTrue(refused.getMessage().contains("batchCountMax=1000"), refused.getMessage());
            assertEquals(5000, two.nextOffset());
        }
    }

    @Test
    void aBatchIsSplitToFitAShortTermBuffer() {
        try (FencegateClient narrow =
                        FencegateClient.connect(system.clientConfig().withGateway("aeron:ipc?term-length=64k"));
                FencedWriter writer = narrow.open(narrow.acquire("narrow", Duration.ofMinutes(5), Duration.ZERO)
                        .grant())) {
            final List<byte[]> records = distinctRecords(200, 3000);
            assertEquals(200, writer.writeAtomic(records).size());
            assertArrayEquals(records.get(199), writer.read().payload());

            final byte[] longest = new byte[writer.payloadLengthMax()];
            assertEquals(
                    Verdict.TOO_LARGE,
                    assertThrows(RefusedException.class, () -> writer.writeIfNext(200, longest))
                            .verdict());
            assertEquals(200, writer.write(longest).offset());
        }
    }

    @Test
    void aWriterContinuesItsOffsetsAndChecksumsAfterARestart() {
        try (FencedWriter writer = open("restart")) {
            assertEquals(List.of(0L, 1L, 2L), offsetsOf(writer.writeAtomic(distinctRecords(3, 50_000))));
            writer.trim(1);
            system.stopGateway();
            system.startGateway();
            assertEquals(List.of(3L, 4L), offsetsOf(writer.writeAtomicIfNext(3, distinctRecords(2, 9))));
            assertEquals(5, mismatchOf(() -> writer.writeIfNext(3, RECORD)));
            assertEquals(5, writer.nextOffset());
        }
    }

    @Test
    void aFencedWriterCanNeitherAppendNorTrim() {
        try (FencedWriter appender = open("fenced-1");
                FencedWriter trimmer = open("fenced-2")) {
            client.open(client.revoke("fenced-1").grant()).close();
            client.open(client.revoke("fenced-2").grant()).close();
            assertThrows(StaleTokenException.class, () -> appender.writeIfNext(0, RECORD));
            assertThrows(StaleTokenException.class, () -> trimmer.trim(0));
        }
    }

    @Test
    void offersAreReportedOnceAndInOrder() {
        try (FencedWriter writer = open("offers")) {
            final Events events = new Events(new ArrayList<>());
            assertEquals(1, writer.offerIfNext(0, BUFFER, 0, RECORD.length));
            assertEquals(3, writer.offerAtomic(List.of(BUFFER, BUFFER)));
            assertEquals(0, writer.offerTrim(2));
            assertEquals(0, writer.offerTrim(9));
            assertEquals(4, writer.offer(BUFFER, 0, RECORD.length));
            assertEquals(6, writer.offerAtomicIfNext(3, List.of(BUFFER, BUFFER)));
            drain(writer, events);
            assertEquals(
                    List.of("1@0", "3@2", "trimmed 2", "untrimmed 9 next=3", "4@3", "6 OFFSET_MISMATCH next=4"),
                    events.lines());
        }
    }

    @Test
    void offeredBatchesAllocateNothingAfterWarmUp() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final List<UnsafeBuffer> batch = List.of(BUFFER, BUFFER, BUFFER);
        final Events silent = new Events(null);
        try (FencedWriter writer = open("garbage")) {
            long least = Long.MAX_VALUE;
            for (int round = 0; round < 20 && least > 0; round++) {
                final long before = threads.getCurrentThreadAllocatedBytes();
                for (int i = 0; i < 100; i++) {
                    assertTrue(writer.offerAtomic(batch) > 0);
                }
                drain(writer, silent);
                least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
            }
            assertEquals(0, least);
        }
    }

    private static FencedWriter open(final String resource) {
        return client.open(acquire(resource));
    }

    private static Grant acquire(final String resource) {
        return client.acquire(resource, Duration.ofMinutes(5), Duration.ZERO).grant();
    }

    private static void drain(final FencedWriter writer, final WriteListener listener) {
        while (writer.pending() > 0) {
            writer.poll(listener, Integer.MAX_VALUE);
            Thread.yield();
        }
    }

    private static long mismatchOf(final Runnable call) {
        return assertThrows(OffsetMismatchException.class, call::run).nextOffset();
    }

    private static List<Long> offsetsOf(final List<Receipt> receipts) {
        return receipts.stream().map(Receipt::offset).toList();
    }

    private static List<byte[]> distinctRecords(final int count, final int length) {
        final List<byte[]> records = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            final byte[] record = new byte[length];
            Arrays.fill(record, (byte) i);
            records.add(record);
        }
        return records;
    }

    /** Collects outcomes as lines. With null for them, it accepts only acknowledgements. */
    private record Events(List<String> lines) implements WriteListener {
        @Override
        public void onAccepted(final long sequence, final Verdict verdict, final long generation, final long position) {
            throw new AssertionError("the form with the offset replaces this one");
        }

        @Override
        public void onAccepted(
                final long sequence,
                final Verdict verdict,
                final long generation,
                final long position,
                final long offset) {
            if (lines != null) {
                lines.add(sequence + "@" + offset);
            }
        }

        @Override
        public void onRefused(
                final long sequence, final Verdict verdict, final long token, final long clientId, final long next) {
            lines.add(sequence + " " + verdict + " next=" + next);
        }

        @Override
        public void onInDoubt(final long sequence, final Verdict verdict, final long token, final long clientId) {
            lines.add(sequence + " in doubt");
        }

        @Override
        public void onTimedOut(final long sequence) {
            lines.add(sequence + " timed out");
        }

        @Override
        public void onTrimmed(final long before) {
            lines.add("trimmed " + before);
        }

        @Override
        public void onTrimFailed(final long before, final FencegateException cause) {
            lines.add("untrimmed " + before + " next=" + ((OffsetMismatchException) cause).nextOffset());
        }
    }
}
