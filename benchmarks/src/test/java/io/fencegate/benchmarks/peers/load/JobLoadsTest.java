package io.fencegate.benchmarks.peers.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.WrongResponseException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The loads of whole jobs notice each kind of wrong answer. A block of no duration still has a cycle. */
class JobLoadsTest {
    private final Store store = new Store();

    @TempDir
    private Path directory;

    @Test
    void processesThatEndAtDifferentTimesKeepTheirRates() {
        final List<Block> blocks = List.of(millisecondExchanges(200), millisecondExchanges(240));

        assertEquals(2_000, Block.together(blocks).rate(), 0.01);
    }

    private static Block millisecondExchanges(final int count) {
        final Histogram histogram = Block.emptyHistogram();
        histogram.recordValueWithCount(1_000_000, count);
        return new Block(count * 1_000_000L, histogram);
    }

    @Test
    void aCycleLocksWritesAndUnlocks() throws Exception {
        assertEquals(1, cycles().exchanges());
        assertEquals(store.token, store.records);
        assertEquals(store.token, store.releases);
    }

    @Test
    void aRepeatedTokenIsWrong() {
        store.tokenStep = 0;
        assertWrong("a later grant is not higher", this::cycles);
    }

    @Test
    void aRefusedWriteIsWrong() {
        store.accepts = false;
        assertWrong("the write of the lock's holder was refused", this::cycles);
    }

    @Test
    void aLostWriteIsWrongAlthoughTheLastOneIsStored() {
        store.records = -1;
        assertWrong("the records are not the acknowledged writes", this::cycles);
    }

    @Test
    void aStaleReadUnderTheLockIsWrong() throws Exception {
        try (LockCycles cycles = new LockCycles(store, 1, 64, Cycle.Steps.UPDATE, "update")) {
            cycles.run(0, 0);
            store.last = null;
            assertWrong("what was read is not what was written last", () -> cycles.run(0, 0));
        }
    }

    @Test
    void everyCycleOnANewNameCounts() throws Exception {
        try (NewNameCycles cycles = new NewNameCycles(store, 64, Cycle.Steps.WRITE, "new")) {
            assertEquals(3, cycles.run(3_000_000, 1000).exchanges());
            assertEquals(3, store.releases);
        }
    }

    @Test
    void aNewNameWithoutItsRecordIsWrong() throws Exception {
        try (NewNameCycles cycles = new NewNameCycles(store, 64, Cycle.Steps.WRITE, "new")) {
            cycles.run(0, 1000);
            cycles.checkStored();
            store.records = 0;
            assertWrong("the records are not the acknowledged writes", cycles::checkStored);
        }
    }

    @Test
    void aSingleCallWithoutItsRecordIsWrong() throws Exception {
        try (SingleCalls calls = new SingleCalls(store, 1, 64, "single")) {
            calls.run(0);
            calls.checkStored();
            assertEquals(store.records, store.releases);
            store.records--;
            assertWrong("the records are not the acknowledged writes", calls::checkStored);
        }
    }

    @Test
    void onlyACycleAfterAnotherHolderIsAHandOver() throws Exception {
        try (Contender first = contender();
                Contender second = contender()) {
            assertEquals(0, first.run(0).exchanges());
            // The second contender has the lock once before each of the first one's grants.
            store.beforeAcquire = () -> second.run(0);
            assertEquals(1, first.run(0).exchanges());
        }
    }

    @Test
    void aContendersTokenMustBeHigherThanAnotherOnes() throws Exception {
        try (Contender first = contender();
                Contender second = contender()) {
            first.run(0);
            store.tokenStep = 0;
            assertWrong("a later grant is not higher", () -> second.run(0));
        }
    }

    @Test
    void aSecondHolderIsWrong() throws Exception {
        Files.write(
                directory.resolve("holder"),
                ByteBuffer.allocate(16)
                        .order(ByteOrder.nativeOrder())
                        .putLong(7)
                        .array());
        try (Contender contender = contender()) {
            assertWrong("two processes hold the lock: token=1 other=7", () -> contender.run(0));
        }
    }

    private Block cycles() throws Exception {
        try (LockCycles cycles = new LockCycles(store, 1, 64, Cycle.Steps.WRITE, "cycle")) {
            return cycles.run(0, 0);
        }
    }

    private Contender contender() throws Exception {
        return new Contender(store, directory.resolve("holder"));
    }

    private static void assertWrong(final String start, final Executable load) {
        final String message = assertThrows(WrongResponseException.class, load).getMessage();
        assertTrue(message.startsWith(start), message);
    }

    /** One resource in memory, whose lock excludes nobody. */
    private static final class Store implements Peer, PeerClient, PeerLock {
        private long tokenStep = 1;
        private boolean accepts = true;
        private long token;
        private long records;
        private long releases;
        private byte[] last;
        private Callable<?> beforeAcquire;

        @Override
        public String version() {
            return "fake";
        }

        @Override
        public PeerClient connect() {
            return this;
        }

        @Override
        public FencedWrites open(final String resource, final long opened) {
            throw new UnsupportedOperationException("these loads write under a lock");
        }

        @Override
        public byte[] read(final String resource) {
            return last;
        }

        @Override
        public byte[] read() {
            return last;
        }

        @Override
        public OptionalLong records(final String resource) {
            return OptionalLong.of(records);
        }

        @Override
        public PeerLock lock(final String name) {
            return this;
        }

        @Override
        public long acquire() throws Exception {
            final Callable<?> other = beforeAcquire;
            if (other != null) {
                beforeAcquire = null;
                other.call();
                beforeAcquire = other;
            }
            token += tokenStep;
            return token;
        }

        @Override
        public OptionalLong tryAcquire() throws Exception {
            return OptionalLong.of(acquire());
        }

        @Override
        public boolean write(final byte[] payload) {
            last = payload.clone();
            records++;
            return accepts;
        }

        @Override
        public void release() {
            releases++;
        }

        @Override
        public void close() {
            // Nothing is held.
        }
    }
}
