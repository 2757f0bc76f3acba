package io.fencegate.transport.driver.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionConnectRequestEncoder;
import io.aeron.logbuffer.FrameDescriptor;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Connect requests that arrive over the network. */
class IngressValidatorTest {
    @ParameterizedTest
    @CsvSource({"aeron:udp?endpoint=localhost:1, true", "aeron:ipc, false", "aeron:ipc?term-length=1g, false"})
    void responsesCannotBeSentToAnIpcStream(final String channel, final boolean isValid) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final SessionConnectRequestEncoder request = new SessionConnectRequestEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .responseChannel(channel)
                .putEncodedCredentials(new byte[0], 0, 0)
                .clientInfo("");

        assertEquals(
                isValid,
                new IngressValidator(streamId -> true)
                        .isValid(buffer, 0, request.limit(), FrameDescriptor.UNFRAGMENTED));
    }
}
