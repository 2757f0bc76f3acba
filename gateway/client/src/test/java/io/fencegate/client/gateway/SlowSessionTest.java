package io.fencegate.client.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.logbuffer.FragmentHandler;
import io.fencegate.client.session.CallTimes;
import io.fencegate.client.session.writer.WriteWindow;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.client.session.writer.WriterSessions;
import io.fencegate.codecs.WireTemplates;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.OpenedEncoder;
import io.fencegate.codecs.wire.RequestRefusedEncoder;
import io.fencegate.codecs.wire.WelcomeEncoder;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A session whose link delays or holds up its requests. An attempt takes 100 ns. */
class SlowSessionTest {
    private static final long OPEN_ID = 2;

    private final RecordingChannel channel = new RecordingChannel();
    private final UnsafeBuffer response = new UnsafeBuffer(new byte[128]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final WriterSessions writers = new WriterSessions();
    private final WriterSession writer = addWriter(5);
    private FragmentHandler responses;
    private GatewaySession session;

    @BeforeEach
    void logInAndSendAnOpen() {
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
        assertFalse(session.isLoggingIn());
        refuse(1, WireTemplates.HELLO, Verdict.LOGIN_REQUIRED);
        session.poll(0);
        respond(new WelcomeEncoder()
                .wrapAndApplyHeader(response, 0, header)
                .correlationId(1)
                .payloadLengthMax(1024)
                .answersPendingMax(128)
                .limit());
        work(0);
        channel.take();
    }

    @Test
    void anAttemptCountsFromTheLastProgressPlusTheDelayOfTheLink() {
        channel.linkDelayNs = 50;
        channel.receivedNs = 500;
        work(649);
        assertTrue(session.isActive() && writer.isAwaitingTurn());
        work(650);
        assertTrue(session.isLost());
        assertFalse(writer.isAwaitingTurn() || session.isLoggingIn());
    }

    @Test
    void aRefusedWriterGainsNothingFromTheProgressOfOthers() {
        writer.onOpenRefused(OPEN_ID, Verdict.OVERLOADED, 0, 0, 0);
        assertFalse(writer.isAwaitingTurn());
    }

    @Test
    void aLoginEndsWithTheFirstResponse() {
        assertTrue(session.isLoggingIn());
        acceptOpen();
        assertFalse(session.isLoggingIn());
    }

    @Test
    void readsOverlapAndEachGetsItsOwnResponse() {
        acceptOpen();
        final List<String> replies = new ArrayList<>();
        session.tryStartRead("a", reply -> replies.add("a " + reply.verdict()));
        session.tryStartRead("b", reply -> replies.add("b " + reply.verdict()));
        assertEquals(List.of("Read", "Read"), channel.take());

        refuse(OPEN_ID + 1, WireTemplates.READ, Verdict.NO_RECORD);
        refuse(OPEN_ID + 2, WireTemplates.READ, Verdict.NOT_ALLOWED);
        assertEquals(List.of("a NO_RECORD", "b NOT_ALLOWED"), replies);
        assertFalse(session.isReading());
    }

    @Test
    void aReadAndAnOpenGetRoomBeforeAWaitingWrite() {
        acceptOpen();
        channel.isBackPressured = true;
        writer.offer(session, response, 0, 1);
        addWriter(6);
        session.tryStartRead("a", reply -> {});
        work(1);

        channel.isBackPressured = false;
        work(2);
        assertEquals(List.of("Read", "other", "Write 1"), channel.take());
    }

    private WriterSession addWriter(final long token) {
        final WriterSession added = new WriterSession(
                new Grant("r" + token, token, 1, 20_000, 0),
                new WriteWindow(8, 1024),
                new CallTimes(1_000, 100, 10, 80),
                10_000,
                bound -> 0);
        writers.add(added, 0);
        return added;
    }

    private void work(final long nowNs) {
        session.poll(nowNs);
        writers.work(nowNs, session);
    }

    private void acceptOpen() {
        respond(new OpenedEncoder()
                .wrapAndApplyHeader(response, 0, header)
                .correlationId(OPEN_ID)
                .token(writer.grant().token())
                .limit());
    }

    private void refuse(final long id, final int templateId, final Verdict verdict) {
        respond(new RequestRefusedEncoder()
                .wrapAndApplyHeader(response, 0, header)
                .correlationId(id)
                .templateId(templateId)
                .verdict((short) verdict.code())
                .limit());
    }

    private void respond(final int length) {
        responses.onFragment(response, 0, length, null);
        response.setMemory(0, response.capacity(), (byte) 0);
    }
}
