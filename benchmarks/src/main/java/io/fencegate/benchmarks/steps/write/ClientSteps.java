package io.fencegate.benchmarks.steps.write;

import io.fencegate.benchmarks.local.StrictListener;
import io.fencegate.benchmarks.run.WrongResponseException;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.session.CallTimes;
import io.fencegate.client.session.writer.GatewayIdentity;
import io.fencegate.client.session.writer.Opened;
import io.fencegate.client.session.writer.SessionPort;
import io.fencegate.client.session.writer.WriteWindow;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.client.session.writer.WriterState;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.Verdict;
import java.util.concurrent.TimeUnit;
import org.agrona.BufferUtil;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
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

/** The client's steps of a write. Each benchmark runs a batch. */
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class ClientSteps {
    private static final int HANDLE = 0;
    private static final long TOKEN = Token.of(1, 1);

    /** A writer whose resource is open, and the stream to a gateway that is not there. */
    @State(Scope.Thread)
    public static class Client {
        private static final long OPEN_ID = 1;
        private static final long TIMEOUT_NS = TimeUnit.HOURS.toNanos(1);

        /** Bytes of the payload. */
        @Param("64")
        private int payloadLength;

        private UnsafeBuffer payload;
        private int payloadCrc;
        private StepDriver driver;
        private StepDriver.Stream stream;
        private Port port;
        private WriterSession writer;
        private long sequence;

        /** Opens everything. */
        @Setup
        public void open() throws Throwable {
            payload = new UnsafeBuffer(BufferUtil.allocateDirectAligned(payloadLength, Long.BYTES));
            payloadCrc = new PayloadCrc().compute(payload, 0, payloadLength);
            driver = new StepDriver();
            stream = driver.stream();
            port = new Port(Internals.requests(stream.publication()), stream);
            writer = new WriterSession(
                    new Grant("benchmarks/steps", TOKEN, 7, 60_000, 0),
                    new WriteWindow(1 << 10, 1 << 20),
                    new CallTimes(TIMEOUT_NS, TIMEOUT_NS, TIMEOUT_NS, TIMEOUT_NS),
                    TIMEOUT_NS,
                    boundNs -> 0);
            writer.work(System.nanoTime(), port);
            writer.onOpened(OPEN_ID, new Opened(HANDLE, TOKEN, 0, 0, 0, 0, 0, 0));
            driver.take();
        }

        /** Between two batches: room for the next one; a duty cycle of the writer. */
        @Setup(Level.Invocation)
        public void catchUp() {
            stream.catchUp();
            writer.work(System.nanoTime(), port);
        }

        /** Closes everything. */
        @TearDown
        public void close() {
            driver.close();
        }
    }

    /** Leads a writer's requests to the publisher that encodes them; at the end of a term it offers again, as a client does. */
    private static final class Port implements SessionPort {
        private final GatewayIdentity identity = new GatewayIdentity(1, 1);
        private final Internals.Requests publisher;
        private final StepDriver.Stream stream;

        Port(final Internals.Requests publisher, final StepDriver.Stream stream) {
            this.publisher = publisher;
            this.stream = stream;
        }

        @Override
        public long number() {
            return 1;
        }

        @Override
        public String lossReason() {
            return "";
        }

        @Override
        public Verdict refusal() {
            return null;
        }

        @Override
        public GatewayIdentity identity() {
            return identity;
        }

        @Override
        public int payloadLengthMax() {
            return 1 << 16;
        }

        @Override
        public long offerOpen(final WriterSession writer) {
            return Client.OPEN_ID;
        }

        @Override
        public boolean offerWrite(
                final int handle,
                final long token,
                final long sequence,
                final int payloadCrc,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            try {
                long position = publisher.write(handle, token, sequence, payloadCrc, buffer, offset, length);
                while (position <= 0) {
                    stream.checkRoom();
                    position = publisher.write(handle, token, sequence, payloadCrc, buffer, offset, length);
                }
                return true;
            } catch (final Throwable thrown) {
                throw new IllegalStateException(thrown);
            }
        }

        @Override
        public void lose(final String reason) {
            throw new WrongResponseException("the session was lost: " + reason);
        }
    }

    /** The client whole: a writer of the product, and behind its streams a gateway in the same thread. */
    @State(Scope.Thread)
    public static class Writer {
        private static final int PAYLOAD_LENGTH = 64;

        private final UnsafeBuffer payload =
                new UnsafeBuffer(BufferUtil.allocateDirectAligned(PAYLOAD_LENGTH, Long.BYTES));
        private final Listener listener = new Listener();
        private StepDriver driver;
        private InlineGateway gateway;
        private FencegateClient caller;
        private FencedWriter writer;

        /** Opens everything. */
        @Setup
        public void open() throws Throwable {
            driver = new StepDriver();
            gateway = new InlineGateway(driver);
            caller = FencegateClient.connect(ClientConfig.of(driver.directory())
                    .withGateway("aeron:ipc")
                    .withClientId(EventLoopFixture.CLIENT_ID));
            writer = caller.openAsync(new Grant("benchmarks/steps", TOKEN, EventLoopFixture.CLIENT_ID, 60_000, 0));
            driver.await("requests", () -> writer.poll(listener, 1) >= 0 && gateway.isFound());
            gateway.admit(PAYLOAD_LENGTH);
            driver.await("open", () -> {
                gateway.serve();
                gateway.sync();
                writer.poll(listener, 1);
                return writer.state() == WriterState.OPEN;
            });
            driver.take();
        }

        void offer() {
            final long sequence = writer.offer(payload, 0, PAYLOAD_LENGTH);
            if (sequence != ++listener.offered) {
                throw new WrongResponseException("sequence=" + listener.offered + " offered=" + sequence);
            }
        }

        /** The gateway takes all in and responses; of what was not sent at the end of a term, the client sends the rest. */
        void serve() {
            while (gateway.serve() > 0) {
                listener.turns++;
            }
        }

        /** Reports the responses that have arrived. */
        void poll() {
            while (writer.poll(listener, Step.BATCH) > 0) {
                listener.turns++;
            }
        }

        /** There and back. */
        void pass() {
            while (listener.accepted < listener.offered) {
                gateway.serve();
                writer.poll(listener, 1);
            }
        }

        Listener listener() {
            return listener;
        }

        /** Completes all pending writes. */
        void settle() {
            while (listener.accepted < listener.offered) {
                serve();
                writer.poll(listener, Step.BATCH);
            }
            gateway.makeRoom();
        }

        /** Closes everything. */
        @TearDown
        public void close() {
            CloseHelper.closeAll(driver::giveBack, writer, caller, gateway, driver);
        }
    }

    /** Nothing is pending. */
    public static class Settled extends Writer {
        /** Between two batches: completes all writes. */
        @Setup(Level.Invocation)
        public void between() {
            settle();
        }
    }

    /** A batch of responses has arrived, and has not been polled. */
    public static class Answered extends Writer {
        /** Between two batches: completes all writes, then sends and serves the next batch. */
        @Setup(Level.Invocation)
        public void between() {
            settle();
            for (int i = 0; i < Step.BATCH; i++) {
                offer();
            }
            serve();
        }
    }

    /** Checks that each write is accepted, once and in order. */
    private static final class Listener implements StrictListener {
        private long offered;
        private long accepted;
        private long turns;

        @Override
        public void onAccepted(final long sequence, final Verdict verdict, final long generation, final long position) {
            if (sequence != ++accepted || verdict != Verdict.ACCEPTED) {
                throw new WrongResponseException(
                        "acknowledged=" + sequence + " expected=" + accepted + " verdict=" + verdict);
            }
        }
    }

    /** {@code RequestPublisher.write}: encoding a write into the gateway's IPC publication. */
    @Benchmark
    public long requestPublisherWrite(final Client client) {
        final long start = client.stream.publication().position();
        for (int i = 0; i < Step.BATCH; i++) {
            client.port.offerWrite(
                    HANDLE, TOKEN, ++client.sequence, client.payloadCrc, client.payload, 0, client.payloadLength);
        }
        final long sent = client.stream.publication().position() - start;
        if (sent < (long) Step.BATCH * client.payloadLength) {
            throw new WrongResponseException("sequence=" + client.sequence + " sentLength=" + sent);
        }
        return client.sequence;
    }

    /**
     * {@code WriterSession.offer}, with the payload's copy and checksum and {@code RequestPublisher.write}. Then {@code
     * onAccepted}, and the removal from the window.
     */
    @Benchmark
    public long writerSessionOffer(final Client client) {
        final WriterSession writer = client.writer;
        for (int i = 0; i < Step.BATCH; i++) {
            final long sequence = writer.offer(client.port, client.payload, 0, client.payloadLength);
            if (sequence != ++client.sequence
                    || writer.window().inFlight() != 1
                    || !writer.onAccepted(sequence, Verdict.ACCEPTED, 1, sequence)) {
                throw new WrongResponseException("sequence=" + client.sequence + " offered=" + sequence);
            }
            writer.window().remove();
        }
        return client.sequence;
    }

    /** {@code FencedWriter.offer}: all that a client does to send a write. */
    @Benchmark
    public long fencedWriterOffer(final Settled client) {
        for (int i = 0; i < Step.BATCH; i++) {
            client.offer();
        }
        return client.listener().offered;
    }

    /**
     * {@code FencedWriter.poll} for a batch of waiting responses, at most 32 in a poll: {@code ResponseDecoder}, {@code
     * WriterSession.onAccepted} and the listener.
     */
    @Benchmark
    public long fencedWriterPoll(final Answered client) {
        client.poll();
        return client.listener().accepted;
    }

    /**
     * Round trips in one thread: {@code FencedWriter.offer}, the gateway's duty cycle and {@code FencedWriter.poll}. A
     * real round trip adds the hand-offs between threads.
     */
    @Benchmark
    public long roundTripInOneThread(final Settled client) {
        for (int i = 0; i < Step.BATCH; i++) {
            client.offer();
            client.pass();
        }
        return client.listener().accepted;
    }
}
