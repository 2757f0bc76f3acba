package io.fencegate.client.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.logbuffer.FragmentHandler;
import io.fencegate.client.session.CallTimes;
import io.fencegate.client.session.writer.WriteWindow;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.OpenedEncoder;
import io.fencegate.codecs.wire.WelcomeEncoder;
import io.fencegate.codecs.wire.WriteAcceptedEncoder;
import io.fencegate.codecs.wire.WriteRunAcceptedEncoder;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Verdict;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a session sends its writes in runs, and how it reads a run's acceptance. */
class WriteRunSessionTest {
    private static final long TOKEN = 5;
    private static final int PENDING_MAX = 128;

    private final RecordingChannel channel = new RecordingChannel();
    private final UnsafeBuffer response = new UnsafeBuffer(new byte[128]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final WriteWindow window = new WriteWindow(256, 1 << 16);
    private final WriterSession writer = new WriterSession(
            new Grant("r", TOKEN, 1, 20_000, 0), window, new CallTimes(1_000, 100, 10, 80), 10_000, bound -> 0);
    private FragmentHandler responses;
    private GatewaySession session;

    @BeforeEach
    void open() {
        session = new GatewaySession(
                (handler, onLost) -> {
                    responses = handler;
                    return channel;
                },
                false,
                1,
                1,
                "");
        session.poll(0);
        respond(new WelcomeEncoder()
                .wrapAndApplyHeader(response, 0, header)
                .correlationId(1)
                .payloadLengthMax(1024)
                .answersPendingMax(PENDING_MAX)
                .limit());
        session.poll(0);
        writer.work(0, session);
        response.setMemory(0, response.capacity(), (byte) 0);
        respond(new OpenedEncoder()
                .wrapAndApplyHeader(response, 0, header)
                .correlationId(2)
                .token(TOKEN)
                .limit());
        session.allowDelay(true);
        channel.take();
    }

    @Test
    void onlyAPipelineAsksForRunsAndOnlyOnce() {
        write(32, 1);
        assertFalse(channel.take().contains("UseWriteRuns"));
        write(2, 1);
        assertEquals(List.of("UseWriteRuns", "Write 33", "Write 34"), channel.take());
    }

    @Test
    void eachWriteOfAnAcceptedRunGetsItsPosition() {
        write(40, 1);
        acceptRun(1, 3);
        for (long sequence = 1; sequence <= 3; sequence++) {
            assertEquals(sequence, window.sequence());
            assertEquals(7, window.generation());
            assertEquals(100 + sequence, window.position());
            window.remove();
        }
        assertFalse(window.hasAnswer());
    }

    @Test
    void aRunOfMoreWritesThanArePendingEndsTheSession() {
        write(2, 1);
        acceptRun(1, 3);
        assertTrue(session.isLost());
        assertFalse(window.hasAnswer());
    }

    @Test
    void delayedWritesLeaveWhenTheFrameIsFullOrAtTheNextPoll() {
        startRuns();
        write(11, 100);
        assertEquals(List.of("WriteRun 41+9"), channel.take());
        session.poll(0);
        assertEquals(List.of("WriteRun 50+2"), channel.take());
    }

    @Test
    void aRunHasAtMostAsManyWritesAsTheGatewayReads() {
        startRuns();
        write(65, 0);
        assertEquals(List.of("WriteRun 41+64"), channel.take());
    }

    @Test
    void anotherWritersWriteStartsANewRun() {
        startRuns();
        write(1, 1);
        session.offerWrite(1, TOKEN, 42, 0, response, 0, 1);
        session.offerWrite(1, TOKEN + 1, 43, 0, response, 0, 1);
        session.offerWrite(1, TOKEN + 1, 43, 0, response, 0, 1);
        assertEquals(List.of("WriteRun 41+1", "WriteRun 42+1", "WriteRun 43+1"), channel.take());
    }

    @Test
    void noRequestOvertakesADelayedWrite() {
        startRuns();
        write(1, 1);
        write(1, 600);
        write(1, 1);
        session.tryStartRead("r", reply -> {});
        write(1, 1);
        session.allowDelay(false);
        write(1, 1);
        assertEquals(
                List.of("WriteRun 41+1", "Write 42", "WriteRun 43+1", "Read", "WriteRun 44+1", "Write 45"),
                channel.take());

        session.allowDelay(true);
        write(1, 1);
        session.onClosed(writer);
        write(1, 1);
        session.close();
        assertEquals(List.of("WriteRun 46+1", "Close", "WriteRun 47+1", "Goodbye"), channel.take());
    }

    @Test
    void backPressureKeepsTheRunAndRefusesLaterWrites() {
        startRuns();
        channel.isBackPressured = true;
        write(10, 100);
        session.poll(0);
        assertEquals(1, window.unsent());

        channel.isBackPressured = false;
        writer.work(0, session);
        session.poll(0);
        assertEquals(List.of("WriteRun 41+9", "WriteRun 50+1"), channel.take());
    }

    @Test
    void writesThatBackPressureHasQueuedLeaveInRunsWithinTheDutyCycle() {
        startRuns();
        session.allowDelay(false);
        channel.isBackPressured = true;
        write(20, 100);

        channel.isBackPressured = false;
        session.startCollecting();
        writer.work(0, session);
        session.endCollecting();
        assertEquals(List.of("WriteRun 41+9", "WriteRun 50+9", "WriteRun 59+2"), channel.take());
    }

    private void startRuns() {
        write(40, 1);
        acceptRun(1, 2);
        channel.take();
    }

    private void write(final int count, final int length) {
        for (int i = 0; i < count; i++) {
            assertTrue(writer.offer(session, new UnsafeBuffer(new byte[length]), 0, length) > 0);
        }
    }

    private void acceptOne(final long sequence) {
        respond(new WriteAcceptedEncoder()
                .wrapAndApplyHeader(response, 0, header)
                .token(TOKEN)
                .sequence(sequence)
                .handle(0)
                .verdict((short) Verdict.ACCEPTED.code())
                .limit());
    }

    private void acceptRun(final long sequence, final int count) {
        respond(new WriteRunAcceptedEncoder()
                .wrapAndApplyHeader(response, 0, header)
                .token(TOKEN)
                .sequence(sequence)
                .generation(7)
                .position(100 + sequence)
                .handle(0)
                .count(count)
                .limit());
    }

    private void respond(final int length) {
        responses.onFragment(response, 0, length, null);
    }
}
