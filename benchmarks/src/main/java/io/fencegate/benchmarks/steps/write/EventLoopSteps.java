package io.fencegate.benchmarks.steps.write;

import io.fencegate.benchmarks.run.WrongResponseException;
import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.RecordRef;
import io.fencegate.core.fence.WriteRequest;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.JournalAppender;
import io.fencegate.storage.flow.RequestHandler;
import io.fencegate.storage.session.PendingResponse;
import io.fencegate.storage.session.ResponseSink;
import io.fencegate.storage.session.Session;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** The event loop's steps of a write, each alone and all together. Each benchmark runs a batch. */
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class EventLoopSteps {
    /** Takes decoded writes and remembers the last one's sequence; anything else is a wrong response. One thread. */
    private static final class LastSequence implements RequestHandler {
        private long sequence;

        long sequence() {
            return sequence;
        }

        @Override
        public void onWrite(final Session session, final WriteRequest write) {
            sequence = write.sequence();
        }

        @Override
        public void onHello(
                final Session session, final long correlationId, final long clientId, final int protocolVersion) {
            throw new WrongResponseException("a write was decoded as a hello");
        }

        @Override
        public void onOpen(final Session session, final long correlationId, final OpenRequest open) {
            throw new WrongResponseException("a write was decoded as an open");
        }

        @Override
        public void onReadByHandle(final Session session, final long correlationId, final int handle) {
            throw new WrongResponseException("a write was decoded as a read by handle");
        }

        @Override
        public void onRead(final Session session, final long correlationId, final OpenRequest read) {
            throw new WrongResponseException("a write was decoded as a read");
        }

        @Override
        public void onMalformed(final Session session, final long correlationId, final int templateId) {
            throw new WrongResponseException("a write is malformed: templateId=" + templateId);
        }

        @Override
        public void onKeepAlive(final Session session) {
            throw new WrongResponseException("a write was decoded as a keep-alive");
        }

        @Override
        public void onGoodbye(final Session session) {
            throw new WrongResponseException("a write was decoded as a goodbye");
        }
    }

    /** An event loop that serves one client. */
    @State(Scope.Thread)
    public static class Line {
        /** Bytes of the payload. */
        @Param("64")
        private int payloadLength;

        private final PendingResponse answer = new PendingResponse();
        private final RecordRef record = new RecordRef();
        private final LastSequence last = new LastSequence();
        private final ResponseSink taker = (session, taken, durablePosition) -> ResponseSink.Result.SENT;
        private StepDriver driver;
        private StepDriver.Stream stream;
        private EventLoopFixture stage;
        private Object adapter;
        private long sequence;

        /** Opens everything. */
        @Setup
        public void open() throws Throwable {
            driver = new StepDriver();
            stream = driver.stream();
            stage = new EventLoopFixture(payloadLength, stream.publication());
            stage.openResource();
            adapter = Internals.requestAdapter(last);
            answer.writeAccepted(Verdict.ACCEPTED, EventLoopFixture.HANDLE, EventLoopFixture.TOKEN, 1, 1);
            answer.record().set(1, 1, 1);
            driver.take();
        }

        /** Between two batches: room for the responses of the next one. Then a duty cycle begins. */
        @Setup(Level.Invocation)
        public void catchUp() {
            stream.catchUp();
            stage.tend();
            stage.turn();
        }

        /** Closes everything. */
        @TearDown
        public void close() {
            CloseHelper.closeAll(stage, driver);
        }
    }

    /** {@code RequestDecoder.onMessage}: decoding alone. */
    @Benchmark
    public long requestAdapterOnMessage(final Line line) throws Throwable {
        final UnsafeBuffer message = line.stage.message;
        for (int i = 0; i < Step.BATCH; i++) {
            final long sequence = ++line.sequence;
            line.stage.message(sequence);
            Internals.onMessage(line.adapter, line.stage.session, message, 0, message.capacity());
            if (line.last.sequence() != sequence) {
                throw new WrongResponseException("sequence=" + sequence + " decoded=" + line.last.sequence());
            }
        }
        return line.sequence;
    }

    /** {@code ResponseQueue.reserve}, {@code add} and {@code release}, with a response that is not encoded. */
    @Benchmark
    public long answerQueue(final Line line) {
        final Session session = line.stage.session;
        for (int i = 0; i < Step.BATCH; i++) {
            final long sequence = ++line.sequence;
            session.responses()
                    .reserve()
                    .writeAccepted(
                            Verdict.ACCEPTED, EventLoopFixture.HANDLE, EventLoopFixture.TOKEN, sequence, sequence);
            session.responses().add();
            final int released = session.responses().release(session, sequence, 0, line.taker);
            if (released != 1) {
                throw new WrongResponseException("released=" + released + " sequence=" + sequence);
            }
        }
        return line.sequence;
    }

    /**
     * {@code JournalAppender.appendAccepted}: encoding, checksum, chain, and the copy into mapped pages that were
     * touched beforehand, as in a gateway.
     */
    @Benchmark
    public long journalAppendAccepted(final Line line) {
        final JournalAppender appender = line.stage.journal.appender();
        final long first = appender.position();
        for (int i = 0; i < Step.BATCH; i++) {
            appender.appendAccepted(
                    EventLoopFixture.HANDLE,
                    EventLoopFixture.TOKEN,
                    ++line.sequence,
                    line.stage.payloadCrc,
                    line.stage.payload,
                    0,
                    line.payloadLength);
        }
        if (appender.position() != first + Step.BATCH) {
            throw new WrongResponseException("appended=" + (appender.position() - first) + " asked=" + Step.BATCH);
        }
        return appender.position();
    }

    /** {@code FenceTable.accepted}: remembering the record, for one resource. */
    @Benchmark
    public long tableAccepted(final Line line) {
        final OffHeapFenceTable fences = line.stage.fences;
        for (int i = 0; i < Step.BATCH; i++) {
            final long sequence = ++line.sequence;
            fences.accepted(
                    EventLoopFixture.HANDLE,
                    EventLoopFixture.TOKEN,
                    sequence,
                    line.stage.payloadCrc,
                    line.record.set(1, sequence, sequence));
        }
        if (fences.sequenceLast(EventLoopFixture.HANDLE) != line.sequence) {
            throw new WrongResponseException("sequenceLast=" + fences.sequenceLast(EventLoopFixture.HANDLE));
        }
        return line.sequence;
    }

    /** {@code ResponsePublisher.onResponse}: encoding an acceptance into the client's IPC publication. */
    @Benchmark
    public int answerPublisherOnAnswer(final Line line) {
        int sent = 0;
        while (sent < Step.BATCH) {
            if (line.stage.publisher.onResponse(line.stage.session, line.answer, 1) == ResponseSink.Result.SENT) {
                sent++;
            } else {
                // The end of a term: the event loop, too, offers again.
                line.stream.checkRoom();
            }
        }
        return sent;
    }

    /** All steps for one message: decode, check with the payload's checksum, append, remember and respond. */
    @Benchmark
    public long wholeWrite(final Line line) throws Throwable {
        for (int i = 0; i < Step.BATCH; i++) {
            final UnsafeBuffer message = line.stage.message(++line.sequence);
            Internals.onMessage(line.stage.adapter, line.stage.session, message, 0, message.capacity());
            while (line.stage.release() == 0) {
                line.stream.checkRoom();
            }
        }
        if (line.stage.fences.sequenceLast(EventLoopFixture.HANDLE) != line.sequence) {
            throw new WrongResponseException("sequence=" + line.sequence + " accepted="
                    + line.stage.fences.sequenceLast(EventLoopFixture.HANDLE));
        }
        return line.sequence;
    }
}
