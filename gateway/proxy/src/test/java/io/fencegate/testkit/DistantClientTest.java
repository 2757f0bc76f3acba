package io.fencegate.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.Receipt;
import io.fencegate.client.connection.ConnectionState;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.connection.HeldLog;
import io.fencegate.client.connection.ReplicatedLog;
import io.fencegate.client.log.LogRecord;
import io.fencegate.client.log.LogState;
import io.fencegate.core.grant.Verdict;
import io.fencegate.proxy.TlsProxy;
import io.fencegate.testsupport.Await;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * A Java client with a login, 800 ms from its proxy and a replicated gateway. Each case starts on a new connection. They
 * mostly wait, so all run at once.
 */
@Tag("full")
class DistantClientTest {
    private static final Duration ROUND_TRIP = Duration.ofMillis(800);
    private static final byte[] SHORT = new byte[1];
    private static final byte[] LONG = new byte[60_000];
    private static final List<byte[]> MEGABYTE = Collections.nCopies(17, LONG);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private EmbeddedFencegate servers;
    private TlsProxy proxy;
    private FencegateConnection near;

    @FunctionalInterface
    private interface Case {
        void run(FencegateConnection gate, String name) throws Exception;
    }

    @BeforeEach
    void start() {
        EmbeddedFencegate.requiredAccount = ThroughProxy.ACCOUNT;
        try {
            servers = EmbeddedFencegate.startReplicated();
        } finally {
            EmbeddedFencegate.requiredAccount = null;
        }
        proxy = TlsProxy.start(servers.clientConfig());
        near = FencegateConnection.connect(proxy.distantUrl(ThroughProxy.LOGIN, Duration.ZERO, Long.MAX_VALUE));
    }

    @AfterEach
    void stop() {
        threads.shutdownNow();
        CloseHelper.closeAll(near, proxy, servers);
    }

    @TestFactory
    List<DynamicTest> everyCallWorks() {
        return List.of(
                begin("try", this::aFirstTryGetsAFreeLock),
                begin("job", this::aJobExtendsItsLock),
                begin("queue", this::aWaiterGetsATakenLock),
                begin("write", this::eachKindOfWriteIsStored),
                begin("election", this::aLeaderIsElected),
                begin("follow", this::aFollowAndAListingSeeARecord),
                begin("log", this::aLogIsTakenOverAtTheFirstAttempt),
                begin("queries", this::readsAndConfirmationsOverlap),
                begin("upload", this::batchesStarveNoOtherCall),
                begin("download", this::longReadsStarveNoRenewal),
                begin("close", this::aCloseWaitsForABatch),
                begin("narrow", ThroughProxy.MEGABIT / 5, this::oneMessageMayTakeLongerThanAProbe));
    }

    private DynamicTest begin(final String name, final Case body) {
        return begin(name, ThroughProxy.MEGABIT, body);
    }

    private DynamicTest begin(final String name, final long bitsPerSecond, final Case body) {
        final String url = proxy.distantUrl(ThroughProxy.LOGIN, ROUND_TRIP, bitsPerSecond) + "&ttl=12s&timeout=4s";
        final Future<?> result = threads.submit(() -> {
            final List<ConnectionState> states = new CopyOnWriteArrayList<>();
            try (FencegateConnection gate = FencegateConnection.connect(url)) {
                body.run(gate.onStateChange(states::add), name);
            }
            assertFalse(states.contains(ConnectionState.DISCONNECTED), "it reported an outage");
            return null;
        });
        return DynamicTest.dynamicTest(name, () -> result.get(100, TimeUnit.SECONDS));
    }

    private void aFirstTryGetsAFreeLock(final FencegateConnection gate, final String name) throws Exception {
        assertTrue(gate.lock(name).tryLock(0, TimeUnit.SECONDS));
        gate.lock(name).unlock();
        assertTrue(near.lock(name).tryLock());
        assertFalse(gate.lock(name).tryLock(0, TimeUnit.SECONDS));
        near.lock(name).unlock();
    }

    private void aJobExtendsItsLock(final FencegateConnection gate, final String name) throws Exception {
        try (HeldLock held = gate.mutex(name)
                .forJob()
                .withMinimumHold(Duration.ofSeconds(5))
                .tryAcquire(Duration.ZERO)
                .orElseThrow()) {
            held.extend(Duration.ofMinutes(1));
            held.holdAtLeast(Duration.ofMinutes(2));
        }
        assertFalse(near.lock(name).tryLock());
    }

    private void aWaiterGetsATakenLock(final FencegateConnection gate, final String name) throws Exception {
        final HeldLock first = near.mutex(name).acquire();
        final CompletableFuture<HeldLock> next = gate.mutex(name).acquireAsync();
        assertEquals(first.token(), gate.election(name).leader().orElseThrow().token());
        first.close();
        assertTrue(next.get().token() > first.token());
    }

    private void eachKindOfWriteIsStored(final FencegateConnection gate, final String name) throws Exception {
        try (HeldLock held =
                gate.mutex(name).tryAcquireAsync(Duration.ZERO).get().orElseThrow()) {
            held.write(SHORT);
            held.writeIfNext(1, SHORT);
            held.writeAtomicIfNext(2, List.of(SHORT, SHORT));
            held.trim(2);
            assertEquals(4, held.nextOffset());
            held.delete();
            assertEquals(Optional.empty(), held.read());
        }
        gate.mutex(name).write(SHORT);
        assertTrue(near.read(name).isPresent());
    }

    private void aLeaderIsElected(final FencegateConnection gate, final String name) throws Exception {
        final CompletableFuture<Long> observed = new CompletableFuture<>();
        gate.election(name).observe(leader -> leader.ifPresent(known -> observed.complete(known.token())));
        gate.election(name).runAsLeader(held -> assertEquals(held.token(), observed.get()));
    }

    private void aFollowAndAListingSeeARecord(final FencegateConnection gate, final String name) throws Exception {
        final CompletableFuture<LogRecord> followed = new CompletableFuture<>();
        gate.follow(name, 0, followed::complete);
        near.mutex(name).write(LONG);
        assertEquals(LONG.length, followed.get().payload().length);
        assertEquals(1, gate.list(name).size());
    }

    private void aLogIsTakenOverAtTheFirstAttempt(final FencegateConnection gate, final String name) throws Exception {
        near.mutex(name).writeAtomic(MEGABYTE.subList(0, 4));
        final Count count = new Count();
        try (ReplicatedLog log = gate.log(name, count)) {
            final Future<HeldLog> takeOver = threads.submit(log::takeOver);
            final long firstToken = Await.value(
                            () -> near.election(name).leader().orElse(null), () -> "a grant")
                    .token();
            final HeldLog held = takeOver.get();
            assertEquals(firstToken, held.token());
            held.append(SHORT);
            held.snapshotAndTrim();
            assertEquals(5, log.query(() -> count.records));
        }
    }

    private void readsAndConfirmationsOverlap(final FencegateConnection gate, final String name) throws Exception {
        try (HeldLock held = gate.mutex(name).acquire()) {
            held.write(SHORT);
            final long startNs = System.nanoTime();
            assertAllTrue(
                    200,
                    () -> gate.read(name).isPresent() && gate.read("absent").isEmpty() && held.isConfirmed());
            assertTrue(System.nanoTime() - startNs < 50 * ROUND_TRIP.toNanos());
        }
    }

    private void batchesStarveNoOtherCall(final FencegateConnection gate, final String name) throws Exception {
        try (HeldLock held = gate.mutex(name).acquire()) {
            final Future<?> batches = threads.submit(() -> {
                IntStream.range(0, 4).forEach(i -> held.writeAtomicAsync(MEGABYTE));
                held.flush();
            });
            assertTrue(held.isConfirmed());
            gate.mutex("beside").tryAcquire(Duration.ZERO).orElseThrow().close();
            assertTrue(gate.read(name).orElseThrow().offset() < 3 * MEGABYTE.size());
            batches.get();
            assertEquals(4 * MEGABYTE.size(), held.nextOffset());
        }
    }

    private void longReadsStarveNoRenewal(final FencegateConnection gate, final String name) throws Exception {
        near.mutex(name).write(LONG);
        try (HeldLock held = gate.mutex(name).acquire()) {
            assertAllTrue(30, () -> gate.read(name).isPresent() && gate.read(name, 0, record -> {}) == 1);
            assertTrue(held.isConfirmed());
        }
    }

    private void aCloseWaitsForABatch(final FencegateConnection gate, final String name) throws Exception {
        final Future<List<Receipt>> batch = gate.mutex(name).acquire().writeAtomicAsync(MEGABYTE);
        gate.close();
        assertEquals(MEGABYTE.size(), batch.get().size());
        assertEquals(Optional.empty(), near.election(name).leader());
    }

    private void oneMessageMayTakeLongerThanAProbe(final FencegateConnection gate, final String name) throws Exception {
        assertEquals(Verdict.ACCEPTED, gate.mutex(name).write(LONG).verdict());
        assertEquals(LONG.length, gate.read(name).orElseThrow().payload().length);
    }

    private void assertAllTrue(final int count, final Callable<Boolean> call) throws Exception {
        for (final Future<Boolean> result : threads.invokeAll(Collections.nCopies(count, call))) {
            assertTrue(result.get());
        }
    }

    private static final class Count implements LogState {
        private int records;

        @Override
        public void apply(final LogRecord record) {
            records++;
        }

        @Override
        public void save(final DataOutputStream out) throws IOException {
            out.writeInt(records);
        }

        @Override
        public void load(final DataInputStream in) throws IOException {
            records = in.readInt();
        }
    }
}
