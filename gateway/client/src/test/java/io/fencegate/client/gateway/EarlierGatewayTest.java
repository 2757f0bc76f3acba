package io.fencegate.client.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.logbuffer.FragmentHandler;
import io.fencegate.client.session.CallTimes;
import io.fencegate.client.session.writer.WindowPool;
import io.fencegate.client.session.writer.WriteOutcome;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.codecs.WireTemplates;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.OpenedAndWrittenDecoder;
import io.fencegate.codecs.wire.RequestRefusedEncoder;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** A session with a gateway that does not know {@code OpenAndWrite}. */
class EarlierGatewayTest {
    private int refusals;

    @Test
    void refusedWritersOpenAgainAndLaterOnesDoNotAsk() {
        try (GatewaySession session =
                new GatewaySession((responses, onLost) -> new StandInGateway(refusing(responses)), false, 1, 1, "")) {
            while (!session.isActive()) {
                session.poll(0);
            }
            assertWritten(session, 1, 2, 3);
            assertEquals(3, refusals);
            assertWritten(session, 4);
            assertEquals(3, refusals);
        }
    }

    private FragmentHandler refusing(final FragmentHandler responses) {
        return (buffer, offset, length, header) -> {
            if (new MessageHeaderDecoder().wrap(buffer, offset).templateId() != OpenedAndWrittenDecoder.TEMPLATE_ID) {
                responses.onFragment(buffer, offset, length, header);
                return;
            }
            refusals++;
            final UnsafeBuffer refusal = new UnsafeBuffer(new byte[length]);
            final int end = new RequestRefusedEncoder()
                    .wrapAndApplyHeader(refusal, 0, new MessageHeaderEncoder())
                    .templateId(WireTemplates.OPEN_AND_WRITE)
                    .verdict((short) Verdict.MALFORMED.code())
                    .limit();
            responses.onFragment(refusal, 0, end, header);
        };
    }

    private static void assertWritten(final GatewaySession session, final long... tokens) {
        final List<WriterSession> writers = new ArrayList<>();
        for (final long token : tokens) {
            final WriterSession writer = new WriterSession(
                    new Grant("r" + token, token, 1, 20_000, 0),
                    new WindowPool(8, 1024),
                    new CallTimes(1_000, 100, 10, 80),
                    10_000,
                    bound -> 0);
            writer.allowWriteWithOpen();
            writer.offer(session, new UnsafeBuffer(new byte[1]), 0, 1);
            writers.add(writer);
        }
        for (long nowNs = 0; nowNs < 100; nowNs++) {
            session.poll(nowNs);
            for (final WriterSession writer : writers) {
                writer.work(nowNs, session);
            }
        }
        assertTrue(session.isActive(), session::lossReason);
        writers.forEach(
                writer -> assertEquals(WriteOutcome.ACCEPTED, writer.window().outcome()));
    }
}
