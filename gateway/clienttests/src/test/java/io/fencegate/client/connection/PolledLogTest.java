package io.fencegate.client.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.PolledLog;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.error.StaleTokenException;
import io.fencegate.client.error.StateFailedException;
import io.fencegate.client.log.BufferState;
import io.fencegate.client.log.LogListener;
import io.fencegate.client.log.LogRecordView;
import io.fencegate.client.log.LogState;
import io.fencegate.client.takeover.LogSource;
import io.fencegate.client.takeover.RecordFeed;
import io.fencegate.core.grant.Verdict;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testkit.FencegateExtension;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs that campaign against real servers. One thread polls all of them, so a call that blocked would never end. */
@Tag("system")
@ExtendWith(FencegateExtension.class)
class PolledLogTest {
    private static final Duration TTL = Duration.ofSeconds(30);
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final List<Node> nodes = new ArrayList<>();
    private final IdleStrategy idle = new BackoffIdleStrategy();

    @AfterEach
    void close() {
        CloseHelper.closeAll(nodes);
    }

    @Test
    void aStandbyLoadsTheSnapshotAndTakesOverWhenTheHolderStepsDown(final EmbeddedFencegate kit) {
        final Node first = lead(kit.url(), "handed", TTL);
        first.padding = 500_000;
        first.appendUpTo(1000);
        assertEquals(0, first.log.offerSnapshotAndTrim());
        assertEquals(PolledLog.BACK_PRESSURED, first.offerNext());
        first.appendUpTo(2000);

        final Node second = standBy(kit.udpUrl(), "handed", first);
        assertEquals(PolledLog.NOT_HOLDER, second.offerNext());
        assertEquals(1001, second.log.loadedSnapshot().orElseThrow());
        first.offerNext();
        first.log.stepDown();
        until(second.log::isHolder);
        assertTrue(second.token > first.token);

        second.appendUpTo(3000);
        until(() -> first.count == 3000);
        assertEquals(List.of(), first.failures);
    }

    @Test
    void aFencedHolderBecomesAStandbyAndQueuesAgain(final EmbeddedFencegate kit) {
        final Node first = lead(kit.url(), "fenced", TTL);
        final Node second = standBy(kit.url(), "fenced", first);
        first.appendUpTo(10);
        nodes.remove(first);
        kit.expireLease("fenced");
        until(second.log::isHolder);
        second.appendUpTo(20);

        nodes.add(first);
        assertTrue(first.offerNext() > 0);
        until(() -> !first.failures.isEmpty());
        assertFalse(first.log.isHolder());
        second.log.stepDown();
        until(first.log::isHolder);
        assertEquals(20, first.count);
    }

    @Test
    void offersSurviveARestartOfTheGateway(final EmbeddedFencegate kit) {
        final Node holder = lead(kit.url(), "restarted", TTL);
        kit.stopGateway();
        for (int i = 0; i < 100; i++) {
            assertTrue(holder.offerNext() > 0);
            pollAll();
        }
        assertEquals(100, holder.log.pending());
        kit.startGateway();
        until(() -> holder.count == 100);
        assertEquals(List.of(), holder.failures);
    }

    @Test
    void aCampaignHealsATokenBelowTheFloor() {
        try (EmbeddedFencegate kit = EmbeddedFencegate.start()) {
            kit.restartGateway(Long.MAX_VALUE / 4);
            assertTrue(lead(kit.url(), "healed", TTL).token > Long.MAX_VALUE / 4);
            close();
        }
    }

    @Test
    void badOffersQueueNothing(final EmbeddedFencegate kit) {
        final Node holder = lead(kit.url(), "bad", TTL);
        final UnsafeBuffer large = new UnsafeBuffer(new byte[1 << 17]);
        final RefusedException refused =
                assertThrows(RefusedException.class, () -> holder.log.offer(large, 0, large.capacity()));
        assertEquals(Verdict.TOO_LARGE, refused.verdict());
        assertThrows(IndexOutOfBoundsException.class, () -> holder.log.offer(large, 1, large.capacity()));
        assertThrows(IndexOutOfBoundsException.class, () -> holder.log.offer(large, 0, -1));
        assertThrows(IllegalArgumentException.class, () -> holder.log.offerAtomic(List.of()));
        assertThrows(IllegalStateException.class, () -> holder.log.campaign(TTL, holder));

        assertEquals(1, holder.offerNext());
        assertEquals(2, holder.log.append(List.of(new byte[] {2, 0, 0, 0, 0, 0, 0, 0})));
        assertEquals(2, holder.count);
    }

    @Test
    void aRefusalOrAFailedStateEndsTheCampaignAndFreesTheLock(final EmbeddedFencegate kit) {
        final Node holder = new Node(kit.url(), "failed");
        holder.log.campaign(Duration.ofMillis(1), holder);
        assertThrows(LeaseRefusedException.class, () -> until(() -> false));

        holder.log.campaign(TTL, holder);
        until(holder.log::isHolder);
        holder.offered++;
        holder.offerNext();
        assertThrows(StateFailedException.class, () -> until(() -> false));
        nodes.remove(holder);
        try (holder) {
            until(() -> !holder.client.describe("failed").isHeld());
        }
    }

    @Test
    void aCampaignGoesOnAfterAFailedAllocation(final EmbeddedFencegate kit) throws Exception {
        final Node node = new Node(kit.url(), "short");
        final AtomicBoolean isHeapFull = failNewReads(node, false);
        node.log.campaign(TTL, node);
        assertThrows(OutOfMemoryError.class, () -> until(() -> false));

        isHeapFull.set(false);
        until(node.log::isHolder);
    }

    /** Giving up the lock fails too, because the log cannot follow again. */
    @Test
    void aTakeOverOnAFullHeapKeepsNoLeaseAndIsRepeated(final EmbeddedFencegate kit) throws Exception {
        final Node first = lead(kit.url(), "full", TTL);
        final Node second = new Node(kit.url(), "full");
        second.log.campaign(Duration.ofSeconds(1), second);
        until(() -> first.client.describe("full").waiters() == 1);
        final AtomicBoolean isHeapFull = failNewReads(second, true);
        first.log.stepDown();
        assertThrows(OutOfMemoryError.class, () -> until(() -> false));

        nodes.remove(second);
        try {
            until(() -> {
                second.client.poll();
                return !first.client.describe("full").isHeld();
            });
        } finally {
            nodes.add(second);
            isHeapFull.set(false);
        }
        until(second.log::isHolder);
        second.appendUpTo(3);
    }

    @Test
    void aClientHasOneCampaignForAResource(final EmbeddedFencegate kit) {
        final Node holder = lead(kit.url(), "twice", TTL);
        try (PolledLog other = holder.client.log("twice", LogState.ofText(text -> {}, Stream::empty, () -> {}))) {
            final Exception refused = assertThrows(IllegalStateException.class, () -> other.campaign(TTL, holder));
            assertTrue(refused.getMessage().startsWith("Another log of this client"), refused::getMessage);
            other.stepDown();
            assertThrows(IllegalStateException.class, () -> other.campaign(TTL, holder));
            holder.appendUpTo(3);

            holder.log.stepDown();
            other.campaign(TTL, holder);
            until(() -> {
                other.poll();
                return other.isHolder();
            });
        }
    }

    @Test
    void aStateMayStepDownWhileItsTakeOverCatchesUp(final EmbeddedFencegate kit) throws Exception {
        final Node first = lead(kit.url(), "resigned", TTL);
        final Node second = standBy(kit.url(), "resigned", first);
        // It does not follow any more, so only its take-over can read the next records.
        final Object replica = field(second.log, "replica").get(second.log);
        ((RecordFeed) field(replica, "following").get(replica)).close();
        first.appendUpTo(10);
        second.onApplied = second.log::stepDown;
        first.log.stepDown();

        until(() -> second.count == 10 && !first.client.describe("resigned").isHeld());
        assertFalse(second.log.isHolder());
        second.onApplied = () -> {};
        second.log.campaign(TTL, second);
        until(second.log::isHolder);
        second.appendUpTo(20);
    }

    /** Returns a flag that is set. While it is, the log runs out of memory when it starts a read, or also a follow. */
    private static AtomicBoolean failNewReads(final Node node, final boolean includesFollows) throws Exception {
        final AtomicBoolean isHeapFull = new AtomicBoolean(true);
        final Object replica = field(node.log, "replica").get(node.log);
        final Object feeds = field(replica, "feeds").get(replica);
        final LogSource source = (LogSource) field(feeds, "source").get(feeds);
        field(feeds, "source").set(feeds, (LogSource) (request, isFollowing) -> {
            if (isHeapFull.get() && (includesFollows || !isFollowing)) {
                throw new OutOfMemoryError("thrown by the test");
            }
            return source.start(request, isFollowing);
        });
        return isHeapFull;
    }

    private static Field field(final Object owner, final String name) throws NoSuchFieldException {
        final Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    @Test
    void withoutACampaignPollThrowsTheFailureOfAnOffer(final EmbeddedFencegate kit) {
        final Node holder = new Node(kit.url(), "manual");
        holder.log.takeOver(
                holder.client.open(holder.client.acquire("manual", TTL, TTL).grant()));
        holder.appendUpTo(10);
        kit.expireLease("manual");
        holder.offerNext();
        assertInstanceOf(StaleTokenException.class, assertThrows(RefusedException.class, () -> until(() -> false)));
        assertFalse(holder.log.isHolder());
    }

    /**
     * The warm-up, a new largest burst and the JIT compiler each allocate once, so one quiet round is the proof. A
     * client's poll also runs the media driver: over IPC the test kit's, and over UDP its own.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("aeron")
    void aSteadyHolderAndAWaitingStandbyAllocateNothing(final boolean isUdp, final EmbeddedFencegate kit) {
        final String url = isUdp ? kit.udpUrl() : kit.url();
        final Node holder = lead(url, "steady-" + isUdp, TTL);
        final Node standby = standBy(url, "steady-" + isUdp, holder);
        final List<Long> allocated = new ArrayList<>();
        while (!allocated.contains(0L)) {
            assertTrue(allocated.size() < 100, () -> "bytes in each round: " + allocated);
            final long last = holder.count + 2000;
            final long before = THREADS.getCurrentThreadAllocatedBytes();
            while (holder.count < last || standby.count < last) {
                assertTrue(holder.log.isHolder());
                final int offered = holder.offered < last && holder.offerNext() >= 0 ? 1 : 0;
                idle.idle(offered + pollAll());
            }
            final long after = THREADS.getCurrentThreadAllocatedBytes();
            allocated.add(after - before);
        }
    }

    private Node lead(final String url, final String name, final Duration ttl) {
        final Node node = new Node(url, name);
        node.log.campaign(ttl, node);
        until(node.log::isHolder);
        return node;
    }

    private Node standBy(final String url, final String name, final Node holder) {
        final Node node = new Node(url, name);
        node.log.campaign(TTL, node);
        until(() -> holder.client.describe(name).waiters() == 1);
        assertEquals(holder.count, node.count, "it has caught up before it queued");
        return node;
    }

    private void until(final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() - deadlineNs < 0, "timed out");
            idle.idle(pollAll());
        }
    }

    private int pollAll() {
        int workCount = 0;
        for (int i = 0; i < nodes.size(); i++) {
            workCount += nodes.get(i).client.poll() + nodes.get(i).log.poll();
        }
        return workCount;
    }

    /** Its records count from 1, and it fails at a gap or a repeat. */
    private final class Node implements BufferState, LogListener, AutoCloseable {
        private final UnsafeBuffer record = new UnsafeBuffer(new byte[Long.BYTES]);
        private final List<RuntimeException> failures = new ArrayList<>();
        private final FencegateClient client;
        private final PolledLog log;
        private long count;
        private long offered;
        private long token;
        private int padding;
        private Runnable onApplied = () -> {};

        Node(final String url, final String name) {
            client = FencegateClient.connect(url);
            log = client.log(name, this);
            nodes.add(this);
        }

        long offerNext() {
            record.putLong(0, offered + 1);
            final long result = log.offer(record, 0, Long.BYTES);
            offered += result < 0 ? 0 : 1;
            return result;
        }

        void appendUpTo(final long last) {
            until(() -> {
                boolean hasRoom = true;
                while (hasRoom && offered < last) {
                    hasRoom = offerNext() >= 0;
                }
                return count == last;
            });
        }

        @Override
        public void applyView(final LogRecordView applied) {
            if (applied.payload().getLong(0) != ++count) {
                throw new IllegalStateException("expected " + count + " at offset " + applied.offset());
            }
            onApplied.run();
        }

        @Override
        public void save(final DataOutputStream out) throws IOException {
            out.writeInt(padding);
            out.write(new byte[padding]);
            out.writeLong(count);
        }

        @Override
        public void load(final DataInputStream in) throws IOException {
            in.readNBytes(in.readInt());
            count = in.readLong();
        }

        @Override
        public void onTakeOver(final long granted) {
            token = granted;
            offered = count;
        }

        @Override
        public void onStandby(final RuntimeException cause) {
            failures.add(cause);
        }

        @Override
        public void onRefused(final RefusedException cause) {
            throw cause;
        }

        @Override
        public void close() {
            CloseHelper.closeAll(log, client);
        }
    }
}
