package io.fencegate.storage.wire;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;
import io.fencegate.codecs.wire.HelloEncoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.WelcomeDecoder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** Many clients that come, say hello, and then nothing. All share one Aeron client; they leave with it. One thread. */
final class Crowd implements AutoCloseable {
    /** More at a time only keep the driver from finishing any. */
    private static final int UNDER_WAY_MAX = 64;

    private static final String OPTIONS = "term-length=64k|response-correlation-id=";

    /** One client, whose streams the driver makes while others are asked for. */
    private static final class Member {
        private final String requestsChannel;
        private final String answersChannel;
        private long answersId;
        private long requestsId;
        private Subscription answers;
        private ExclusivePublication requests;
        private boolean hasSaidHello;
        private boolean isWelcomed;

        Member(final String requestsChannel, final String answersChannel) {
            this.requestsChannel = requestsChannel;
            this.answersChannel = answersChannel;
        }
    }

    private final UnsafeBuffer hello = new UnsafeBuffer(new byte[8 + HelloEncoder.BLOCK_LENGTH]);
    private final FragmentHandler onResponse = (buffer, offset, length, header) ->
            template = buffer.getShort(offset + MessageHeaderDecoder.templateIdEncodingOffset());
    private final List<Member> members = new ArrayList<>();
    private final Aeron aeron;
    private int template;
    private int welcomed;

    Crowd(final WireFixture fixture, final int overIpc, final int overUdp) {
        aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(fixture.config().aeronDirectory())
                // Aeron's own handler ends the process of all tests.
                .errorHandler(fixture.failures::add)
                .driverTimeoutMs(WireFixture.DRIVER_TIMEOUT_MS)
                .idleSleepDurationNs(1_000_000));
        new HelloEncoder()
                .wrapAndApplyHeader(hello, 0, new MessageHeaderEncoder())
                .clientId(1)
                .protocolVersion(1);
        for (int i = 0; i < overIpc; i++) {
            members.add(new Member("aeron:ipc?", "aeron:ipc?control-mode=response"));
        }
        for (int i = 0; i < overUdp; i++) {
            members.add(new Member(
                    "aeron:udp?endpoint=" + fixture.udpRequests + "|",
                    "aeron:udp?control-mode=response|control=" + fixture.udpResponses));
        }
    }

    /** Goes on with those that are under way. Returns how many were welcomed until now. */
    int welcomed() {
        int underWay = 0;
        for (int i = welcomed; i < members.size() && underWay < UNDER_WAY_MAX; i++) {
            final Member member = members.get(i);
            if (!member.isWelcomed) {
                underWay++;
                goOn(member);
            }
            welcomed += member.isWelcomed && i == welcomed ? 1 : 0;
        }
        return welcomed;
    }

    private void goOn(final Member member) {
        if (member.answersId == 0) {
            member.answersId = aeron.asyncAddSubscription(member.answersChannel, 2002);
            member.requestsId =
                    aeron.asyncAddExclusivePublication(member.requestsChannel + OPTIONS + member.answersId, 2001);
        }
        member.answers = member.answers == null ? aeron.getSubscription(member.answersId) : member.answers;
        member.requests = member.requests == null ? aeron.getExclusivePublication(member.requestsId) : member.requests;
        if (member.requests != null && !member.hasSaidHello) {
            member.hasSaidHello = member.requests.offer(hello) > 0;
        }
        if (member.answers != null && member.answers.poll(onResponse, 1) > 0) {
            if (template != WelcomeDecoder.TEMPLATE_ID) {
                throw new AssertionError("templateId=" + template);
            }
            member.isWelcomed = true;
        }
    }

    @Override
    public void close() {
        aeron.close();
    }
}
