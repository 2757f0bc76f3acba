package io.fencegate.storage;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.RethrowingErrorHandler;
import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.GoodbyeEncoder;
import io.fencegate.codecs.wire.HelloEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.OpenEncoder;
import io.fencegate.codecs.wire.WriteEncoder;
import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalCheckpoint;
import io.fencegate.journal.JournalConfig;
import io.fencegate.storage.durability.AppendedPosition;
import io.fencegate.storage.durability.Durability;
import io.fencegate.storage.durability.SyncAgent;
import io.fencegate.storage.line.ClientChannel;
import io.fencegate.storage.line.EventLoopAgent;
import io.fencegate.storage.line.GatewayCounter;
import io.fencegate.storage.line.GatewayCounters;
import io.fencegate.storage.line.Handover;
import io.fencegate.storage.line.OlderRecords;
import io.fencegate.storage.line.ReadPosition;
import io.fencegate.storage.line.ResourceInquiry;
import io.fencegate.storage.line.Served;
import io.fencegate.storage.recovery.FenceRecovery;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionLimits;
import io.fencegate.storage.transport.CounterAllocator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.agrona.BufferUtil;
import org.agrona.IoUtil;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersManager;

/**
 * Internal: runs synthetic writes before a gateway starts, so that the JIT compiler has compiled the write path. It
 * uses its own event loop, fence table and temporary journal.
 *
 * <p>The calling thread alternates between the client and the event loop.
 */
public final class WarmUp {
    private static final int REQUESTS_STREAM_ID = 5101;
    private static final int RESPONSES_STREAM_ID = 5102;
    private static final int COUNTER_TYPE_ID = 5199;
    private static final int PAYLOAD_LENGTH = 64;
    private static final int NAME_BYTES = 64;
    private static final int SEGMENT_LENGTH = 16 << 20;
    private static final int COUNTERS_LENGTH = 64 << 10;
    private static final int WRITES_PER_CYCLE = 16;
    private static final FragmentHandler IGNORED = (buffer, offset, length, header) -> {};
    private static final long CLIENT_ID = 1;
    private static final long TOKEN = Token.of(0, 1);

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final UnsafeBuffer request = new UnsafeBuffer(new byte[WireLimits.MESSAGE_LENGTH_MAX]);
    private final byte[] payload = new byte[PAYLOAD_LENGTH];
    private final long payloadCrc =
            Integer.toUnsignedLong(new PayloadCrc().compute(new UnsafeBuffer(payload), 0, PAYLOAD_LENGTH));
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
                new ResourceInquiry(),
                new OlderRecords(),
                counters,
                clock,
                SystemEpochClock.INSTANCE);
        eventLoop.serve(new Served(
                fences, Sealer.of(List.of()), journal, Durability.PROCESS, new AppendedPosition(), PAYLOAD_LENGTH));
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
     * @throws UncheckedIOException if there is no space for temporary files; the gateway can start without a warm-up
     * @throws io.aeron.exceptions.AeronException if the media driver is not running, or is lost
     * @throws IllegalStateException if a write is refused, which indicates a bug
     */
    public static void run(final String aeronDirectory, final int writes, final long freeFloorBytes) {
        final Path directory = temporary();
        final JournalConfig config = new JournalConfig(
                directory, SEGMENT_LENGTH, freeFloorBytes, JournalConfig.FENCE_LOG_RESERVE_LENGTH_DEFAULT);
        try (OffHeapFenceTable fences = new OffHeapFenceTable(1, NAME_BYTES, PAYLOAD_LENGTH, 1);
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
            new WarmUp(aeron, journal, fences).serve(writes);
            // Otherwise the checkpoint code would first run while the gateway serves.
            JournalCheckpoint.write(directory, freeFloorBytes);
        } finally {
            IoUtil.delete(directory.toFile(), true);
        }
    }

    private static Path temporary() {
        try {
            return Files.createTempDirectory("fencegate-warm-up-");
        } catch (final IOException e) {
            throw new UncheckedIOException(
                    "cannot create a temporary directory for the warm-up; check java.io.tmpdir", e);
        }
    }

    private void serve(final int writes) {
        send(hello());
        await();
        send(open());
        await();
        int sequence = 0;
        while (sequence < writes && counters.answers(Verdict.STORAGE_FULL) == 0) {
            for (int i = 0; i < WRITES_PER_CYCLE; i++) {
                sequence++;
                send(write(sequence));
            }
            await();
        }
        if (counters.answers(Verdict.STORAGE_FULL) > 0) {
            throw new UncheckedIOException(
                    new IOException("no space for the temporary warm-up journal: writes=" + sequence));
        }
        if (counters.answers(Verdict.ACCEPTED) != sequence) {
            throw new IllegalStateException("the warm-up gateway did not accept all writes: writes=" + sequence
                    + " accepted=" + counters.answers(Verdict.ACCEPTED));
        }
        offer(goodbye());
        while (counters.get(GatewayCounter.SESSIONS) > 0) {
            runCycle();
        }
    }

    private void send(final int length) {
        offer(length);
        pendingResponses++;
    }

    private void offer(final int length) {
        while (requests.offer(request, 0, length) < 0) {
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

    private int hello() {
        new HelloEncoder()
                .wrapAndApplyHeader(request, 0, header)
                .correlationId(1)
                .clientId(CLIENT_ID)
                .protocolVersion(WireLimits.PROTOCOL_VERSION);
        return WireLimits.HEADER_LENGTH + HelloEncoder.BLOCK_LENGTH;
    }

    private int open() {
        final OpenEncoder open = new OpenEncoder().wrapAndApplyHeader(request, 0, header);
        open.correlationId(2).token(TOKEN).clientId(CLIENT_ID).seal(0).resource("warm-up");
        return WireLimits.HEADER_LENGTH + open.encodedLength();
    }

    private int write(final int sequence) {
        final WriteEncoder write = new WriteEncoder().wrapAndApplyHeader(request, 0, header);
        write.token(TOKEN).sequence(sequence).handle(0).payloadCrc(payloadCrc).putPayload(payload, 0, PAYLOAD_LENGTH);
        return WireLimits.HEADER_LENGTH + write.encodedLength();
    }

    private int goodbye() {
        new GoodbyeEncoder().wrapAndApplyHeader(request, 0, header);
        return WireLimits.HEADER_LENGTH + GoodbyeEncoder.BLOCK_LENGTH;
    }
}
