package io.fencegate.storage;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.RethrowingErrorHandler;
import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;
import io.fencegate.codecs.internal.FileTree;
import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.core.fence.TokenCeiling;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalCheckpoint;
import io.fencegate.journal.JournalConfig;
import io.fencegate.storage.durability.AppendedPosition;
import io.fencegate.storage.durability.Durability;
import io.fencegate.storage.durability.SyncAgent;
import io.fencegate.storage.eventloop.ClientChannel;
import io.fencegate.storage.eventloop.EventLoopAgent;
import io.fencegate.storage.eventloop.GatewayCounter;
import io.fencegate.storage.eventloop.GatewayCounters;
import io.fencegate.storage.eventloop.Handover;
import io.fencegate.storage.eventloop.OlderRecords;
import io.fencegate.storage.eventloop.PositionInquiry;
import io.fencegate.storage.eventloop.ReadPosition;
import io.fencegate.storage.eventloop.Served;
import io.fencegate.storage.recovery.FenceRecovery;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionLimits;
import io.fencegate.storage.transport.CounterAllocator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import org.agrona.BufferUtil;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersManager;

/**
 * Runs synthetic lock cycles and writes when a gateway starts, so that the JIT compiler has compiled their path. It
 * uses its own event loop, fence table and temporary journal.
 *
 * <p>The calling thread alternates between the client and the event loop.
 */
public final class WarmUp {
    private static final int REQUESTS_STREAM_ID = 5101;
    private static final int RESPONSES_STREAM_ID = 5102;
    private static final int COUNTER_TYPE_ID = 5199;
    private static final int SEGMENT_LENGTH = 16 << 20;
    private static final int COUNTERS_LENGTH = 64 << 10;
    private static final int WRITES_PER_CYCLE = 16;
    private static final FragmentHandler IGNORED = (buffer, offset, length, header) -> {};

    /** The profiles have a method compiled at its 16th call. */
    private static final int LOCK_CYCLES = 64;

    private static final int RESOURCES = LOCK_CYCLES + 1;

    private final WarmUpRequests encoder = new WarmUpRequests();
    private final AgentInvoker conductor;
    private final GatewayCounters counters;
    private final Journal journal;
    private final SyncAgent fenceSync;
    private final EventLoopAgent eventLoop;
    private final ExclusivePublication requests;
    private final Subscription responsesIn;
    private int pendingResponses;

    private WarmUp(final Aeron aeron, final Journal journal, final OffHeapFenceTable fences) {
        conductor = aeron.conductorAgentInvoker();
        this.journal = journal;
        fenceSync = SyncAgent.ofFences(journal.fenceLog());
        final CountersManager privateCounters =
                new CountersManager(aligned(4 * COUNTERS_LENGTH), aligned(COUNTERS_LENGTH));
        counters = new GatewayCounters((typeId, label) -> privateCounters.newCounter(label, typeId));

        final String channel = "aeron:ipc?term-length=1m|session-id="
                + ThreadLocalRandom.current().nextInt();
        final Subscription requestsIn = aeron.addSubscription(channel, REQUESTS_STREAM_ID);
        responsesIn = aeron.addSubscription(channel, RESPONSES_STREAM_ID);
        requests = aeron.addExclusivePublication(channel, REQUESTS_STREAM_ID);
        final ExclusivePublication responsesOut = aeron.addExclusivePublication(channel, RESPONSES_STREAM_ID);
        while (!requestsIn.isConnected() || !responsesOut.isConnected()) {
            conductor.invoke();
        }

        final SessionLimits limits = SessionLimits.DEFAULT;
        final NanoClock clock = SystemNanoClock.INSTANCE;
        final Handover handover = new Handover(1);
        handover.admit(new ClientChannel(
                requestsIn.imageAtIndex(0),
                responsesOut,
                new Session(limits, clock.nanoTime()),
                new ReadPosition(aeron.countersReader(), responsesOut)));
        eventLoop = new EventLoopAgent(
                limits,
                handover,
                new PositionInquiry(),
                new OlderRecords(),
                counters,
                clock,
                SystemEpochClock.INSTANCE);
        eventLoop.serve(new Served(
                fences,
                Sealer.of(WarmUpRequests.KEY),
                journal,
                Durability.PROCESS,
                new AppendedPosition(),
                WarmUpRequests.PAYLOAD_LENGTH,
                GatewayScope.DEFAULT,
                TokenCeiling.none()));
    }

    private static UnsafeBuffer aligned(final int length) {
        return new UnsafeBuffer(BufferUtil.allocateDirectAligned(length, Long.BYTES));
    }

    /**
     * Runs the warm-up, and discards its journal.
     *
     * @param aeronDirectory the directory of a running media driver
     * @param writes the number of writes
     * @param freeFloorBytes the disk reserve to leave free in the temporary directory's file system
     * @param shouldStop once it is true, the remaining writes are omitted
     * @throws UncheckedIOException if there is no space for temporary files; the gateway can start without a warm-up
     * @throws io.aeron.exceptions.AeronException if the media driver is not running, or is lost
     * @throws IllegalStateException if a write is refused, which indicates a bug
     */
    public static void run(
            final String aeronDirectory,
            final int writes,
            final long freeFloorBytes,
            final BooleanSupplier shouldStop) {
        final Path directory = WarmUpDirectory.create(Path.of(System.getProperty("java.io.tmpdir")));
        final JournalConfig config = new JournalConfig(
                directory, SEGMENT_LENGTH, freeFloorBytes, JournalConfig.FENCE_LOG_RESERVE_LENGTH_DEFAULT);
        try (OffHeapFenceTable fences = new OffHeapFenceTable(
                        RESOURCES,
                        (long) RESOURCES * WarmUpRequests.NAME_LENGTH_MAX,
                        WarmUpRequests.PAYLOAD_LENGTH,
                        1);
                Journal journal =
                        Journal.open(config, new FenceRecovery(fences, directory.toString(), false, () -> {}));
                Aeron aeron = GatewayAeron.connect(new Aeron.Context()
                        .aeronDirectoryName(aeronDirectory)
                        .useConductorAgentInvoker(true)
                        .errorHandler(RethrowingErrorHandler.INSTANCE))) {
            // The later calls would time out if a killed process has stalled the driver. This one waits for it.
            new CounterAllocator(aeron)
                    .addCounter(COUNTER_TYPE_ID, "fencegate warm-up")
                    .close();
            new WarmUp(aeron, journal, fences).serve(writes, shouldStop);
            // Otherwise the checkpoint code would first run while the gateway serves.
            JournalCheckpoint.write(directory, freeFloorBytes);
        } finally {
            FileTree.tryDelete(directory);
        }
    }

    private void serve(final int writes, final BooleanSupplier shouldStop) {
        send(encoder.hello());
        await();
        offer(encoder.useOffsets());
        for (int first = 0; first < LOCK_CYCLES; first += WRITES_PER_CYCLE) {
            runLockCycles(first);
        }
        send(encoder.open(LOCK_CYCLES));
        await();
        int sequence = 0;
        while (sequence < writes && counters.responses(Verdict.STORAGE_FULL) == 0 && !shouldStop.getAsBoolean()) {
            for (int i = 0; i < WRITES_PER_CYCLE; i++) {
                sequence++;
                send(encoder.write(LOCK_CYCLES, sequence));
            }
            await();
        }
        if (counters.responses(Verdict.STORAGE_FULL) > 0) {
            throw new UncheckedIOException(
                    new IOException("no space for the temporary warm-up journal: writes=" + sequence));
        }
        if (counters.responses(Verdict.ACCEPTED) != LOCK_CYCLES + sequence) {
            throw new IllegalStateException("the warm-up gateway did not accept all writes: writes="
                    + (LOCK_CYCLES + sequence) + " accepted=" + counters.responses(Verdict.ACCEPTED));
        }
        offer(encoder.goodbye());
        while (counters.get(GatewayCounter.SESSIONS) > 0) {
            runCycle();
        }
    }

    /** Opens, writes and closes a group of new resources together, so that they share the fence log's syncs. */
    private void runLockCycles(final int first) {
        final int end = first + WRITES_PER_CYCLE;
        for (int handle = first; handle < end; handle++) {
            send(encoder.open(handle));
        }
        await();
        for (int handle = first; handle < end; handle++) {
            send(encoder.write(handle, 1));
        }
        await();
        for (int handle = first; handle < end; handle++) {
            offer(encoder.close(handle));
        }
    }

    private void send(final int length) {
        offer(length);
        pendingResponses++;
    }

    private void offer(final int length) {
        while (requests.offer(encoder.buffer(), 0, length) < 0) {
            runCycle();
        }
    }

    private void await() {
        while (pendingResponses > 0) {
            runCycle();
        }
    }

    private void runCycle() {
        // Throws if the driver is lost, which ends any wait here.
        conductor.invoke();
        eventLoop.doWork();
        fenceSync.doWork();
        journal.tend(SystemNanoClock.INSTANCE.nanoTime());
        journal.seal();
        pendingResponses -= responsesIn.poll(IGNORED, WRITES_PER_CYCLE);
    }
}
