package io.fencegate.benchmarks.steps.write;

import io.aeron.ExclusivePublication;
import io.fencegate.benchmarks.run.WrongResponseException;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.internal.FileTree;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.WriteEncoder;
import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalConfig;
import io.fencegate.storage.eventloop.GatewayFacts;
import io.fencegate.storage.flow.EventLoopCounters;
import io.fencegate.storage.flow.GatewayRules;
import io.fencegate.storage.flow.Recorder;
import io.fencegate.storage.flow.RulesContext;
import io.fencegate.storage.flow.ServingRules;
import io.fencegate.storage.flow.SyncProgress;
import io.fencegate.storage.recovery.FenceRecovery;
import io.fencegate.storage.session.ResponseSink;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionLimits;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.BufferUtil;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * What an event loop needs to serve one client: fencing rules, fence table, journal and response publication.
 * Durability is {@code process}, so nothing waits for a sync. One thread.
 */
final class EventLoopFixture implements AutoCloseable {
    static final long TOKEN = Token.of(1, 1);
    static final long CLIENT_ID = 7;
    static final int HANDLE = 0;

    private static final int RESOURCES = 1_000;
    private static final int SEQUENCE_OFFSET = WireLimits.HEADER_LENGTH + WriteEncoder.sequenceEncodingOffset();

    final OffHeapFenceTable fences =
            new OffHeapFenceTable(RESOURCES, RESOURCES * 128L, WireLimits.PAYLOAD_LENGTH_MAX, 42);
    final Session session = new Session(SessionLimits.DEFAULT, System.nanoTime());
    final UnsafeBuffer payload;
    final int payloadCrc;
    final UnsafeBuffer message;
    final Journal journal;
    final ResponseSink publisher;
    final GatewayRules rules;
    final Object adapter;

    private final Path directory;

    /** Opens everything, with a session that has not sent its hello yet. Responses go to the given publication. */
    EventLoopFixture(final int payloadLength, final ExclusivePublication answers) throws Throwable {
        payload = new UnsafeBuffer(BufferUtil.allocateDirectAligned(payloadLength, Long.BYTES));
        payloadCrc = new PayloadCrc().compute(payload, 0, payloadLength);
        message = message(payload, payloadCrc);
        directory = Files.createTempDirectory(Path.of(System.getProperty(StepRuns.DIRECTORY)), "steps-");
        journal = Journal.open(
                JournalConfig.of(directory.resolve("journal")),
                new FenceRecovery(fences, directory.toString(), false, () -> {}));
        final Recorder recorder = Internals.journalRecorder(journal);
        final GatewayFacts facts = new GatewayFacts(
                journal.journalId(),
                journal.generation(),
                WireLimits.PAYLOAD_LENGTH_MAX,
                SessionLimits.DEFAULT.answersPendingMax());
        publisher = Internals.answerPublisher(answers, facts, journal.reader(), fences);
        final RulesContext parts = new RulesContext(fences, Sealer.none(), recorder, (SyncProgress) recorder, false);
        rules = new ServingRules(parts, SessionLimits.DEFAULT, publisher, new NoCounters());
        adapter = Internals.requestAdapter(rules.requests());
        turn();
    }

    private static UnsafeBuffer message(final UnsafeBuffer payload, final int payloadCrc) {
        final UnsafeBuffer message = new UnsafeBuffer(
                BufferUtil.allocateDirectAligned(WireLimits.WRITE_FIXED_LENGTH + payload.capacity(), Long.BYTES));
        new WriteEncoder()
                .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                .token(TOKEN)
                .sequence(0)
                .handle(HANDLE)
                .payloadCrc(Integer.toUnsignedLong(payloadCrc))
                .putPayload(payload, 0, payload.capacity());
        return message;
    }

    /** Opens the resource, without a client. */
    void openResource() {
        session.welcome(1, CLIENT_ID);
        final UnsafeBuffer name = new UnsafeBuffer(new byte[64]);
        final int length = name.putStringWithoutLengthAscii(0, "benchmarks/steps");
        rules.requests()
                .onOpen(session, 1, new OpenRequest().name(name, 0, length).grant(TOKEN, CLIENT_ID, 0));
        journal.fenceLog().sync();
        if (release() != 1 || fences.owner(HANDLE) != session.number()) {
            throw new WrongResponseException("the resource was not opened: owner=" + fences.owner(HANDLE));
        }
    }

    /** Begins a duty cycle. */
    void turn() {
        rules.onTurn(System.nanoTime(), TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));
    }

    /** Between two batches: what other threads do in a gateway, to the end. Segments are prepared and sealed, pages touched. */
    void tend() {
        int work;
        do {
            work = journal.tend(System.nanoTime()) + journal.seal();
        } while (work > 0);
    }

    /** The message of a write with this sequence. */
    UnsafeBuffer message(final long sequence) {
        message.putLong(SEQUENCE_OFFSET, sequence, ByteOrder.LITTLE_ENDIAN);
        return message;
    }

    /** Sends the responses that are ready, and returns their number. */
    int release() {
        return session.responses().release(session, rules.durablePosition(), rules.fenceOffsetSynced(), rules.sink());
    }

    @Override
    public void close() {
        CloseHelper.closeAll(journal, fences, () -> FileTree.tryDelete(directory));
    }

    /** Counting is not a step. */
    private static final class NoCounters implements EventLoopCounters {
        @Override
        public void count(final Verdict verdict) {
            if (!verdict.isSuccess() || verdict == Verdict.DUPLICATE) {
                throw new WrongResponseException("verdict=" + verdict);
            }
        }

        @Override
        public void accepted(final int payloadLength) {
            // Nor is this.
        }

        @Override
        public void sessions(final int count) {
            // One.
        }

        @Override
        public void countBackPressure() {
            throw new WrongResponseException("the response publication is back-pressured");
        }

        @Override
        public void countBlocked() {
            throw new WrongResponseException("the response publication is back-pressured");
        }
    }
}
