package io.fencegate.transport.driver.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import io.fencegate.testsupport.Await;
import io.fencegate.testsupport.TestPorts;
import io.fencegate.transport.datagram.Form;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client's requests and responses belong to the sockets that set them up. */
class BoundStreamsTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final long IMAGE_TIMEOUT_NS = 10;

    @Test
    void anotherSocketNeitherAddsARequestNorRedirectsTheResponses(@TempDir final Path directory) throws IOException {
        final MediaDriver.Context context = new MediaDriver.Context()
                .aeronDirectoryName(directory.resolve("aeron").toString())
                .threadingMode(ThreadingMode.SHARED)
                .publicationTermBufferLength(1 << 16);
        try (MediaDriver driver =
                        MediaDriver.launch(MemberSendEndpoint.install(ValidatingReceiveEndpoint.install(context)));
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()))) {
            final Subscription server = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", 1);
            final String endpoint = Await.value(server::resolvedEndpoint, server::toString);
            final int controlPort = TestPorts.free();
            final String control = "aeron:udp?control-mode=response|control=127.0.0.1:" + controlPort;
            final Subscription client = aeron.addSubscription(control, 2);
            final Publication requests = aeron.addExclusivePublication(
                    "aeron:udp?endpoint=" + endpoint + "|response-correlation-id=" + client.registrationId(), 1);
            Await.until(server::isConnected);
            final Publication responses = aeron.addExclusivePublication(
                    control + "|response-correlation-id="
                            + server.imageAtIndex(0).correlationId(),
                    2);
            Await.until(responses::isConnected);

            send(firstMessageOf(requests), Integer.parseInt(endpoint.split(":")[1]));
            send(setupRequestFor(responses), controlPort);

            Await.until(
                    () -> aeron.countersReader().getCounterValue(SystemCounterDescriptor.INVALID_PACKETS.id()) == 2);
            assertEquals(0, poll(server));
            assertDelivers(requests, server);
            assertDelivers(responses, client);
        }
    }

    @Test
    void aStreamStaysBoundUntilItsImageHasTimedOut() {
        final CachedNanoClock clock = new CachedNanoClock();
        final StreamSources sources = new StreamSources(clock, IMAGE_TIMEOUT_NS, () -> false);
        final SetupFlyweight setup = new SetupFlyweight(new UnsafeBuffer(new byte[SetupFlyweight.HEADER_LENGTH]))
                .streamId(IngressValidator.STREAM_ID);
        final InetSocketAddress owner = new InetSocketAddress(LOOPBACK, 1);
        final InetSocketAddress other = new InetSocketAddress(LOOPBACK, 2);
        assertTrue(sources.onSetup(setup, owner, Form.PLAIN));

        for (int i = 0; i < 3; i++) {
            assertTrue(sources.accepts(setup.streamId(), setup.sessionId(), owner, Form.PLAIN));
            clock.advance(2 * IMAGE_TIMEOUT_NS);
            assertFalse(sources.onSetup(setup, other, Form.PLAIN));
        }

        clock.advance(2 * IMAGE_TIMEOUT_NS);
        assertTrue(sources.onSetup(setup, other, Form.PLAIN));
    }

    private static HeaderFlyweight firstMessageOf(final Publication stream) {
        return new DataHeaderFlyweight(new UnsafeBuffer(new byte[2 * DataHeaderFlyweight.HEADER_LENGTH]))
                .sessionId(stream.sessionId())
                .streamId(stream.streamId())
                .termId(stream.initialTermId())
                .headerType(HeaderFlyweight.HDR_TYPE_DATA)
                .flags(DataHeaderFlyweight.BEGIN_AND_END_FLAGS);
    }

    private static HeaderFlyweight setupRequestFor(final Publication stream) {
        return new StatusMessageFlyweight(new UnsafeBuffer(new byte[StatusMessageFlyweight.HEADER_LENGTH]))
                .sessionId(stream.sessionId())
                .streamId(stream.streamId())
                .headerType(HeaderFlyweight.HDR_TYPE_SM)
                .flags(StatusMessageFlyweight.SEND_SETUP_FLAG);
    }

    private static void send(final HeaderFlyweight frame, final int port) throws IOException {
        frame.frameLength(frame.capacity()).version(HeaderFlyweight.CURRENT_VERSION);
        try (DatagramSocket other = new DatagramSocket(0, LOOPBACK)) {
            other.send(new DatagramPacket(frame.byteArray(), frame.capacity(), LOOPBACK, port));
        }
    }

    private static void assertDelivers(final Publication from, final Subscription to) {
        Await.until(() -> from.offer(new UnsafeBuffer(new byte[1])) > 0);
        Await.until(() -> poll(to) == 1);
    }

    private static int poll(final Subscription stream) {
        return stream.poll((buffer, offset, length, header) -> {}, 1);
    }
}
