package io.fencegate.transport.driver.server;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.FragmentAssembler;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionConnectRequestEncoder;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import io.fencegate.testsupport.Await;
import io.fencegate.testsupport.TestPorts;
import io.fencegate.transport.datagram.SealedSocket;
import io.fencegate.transport.driver.DriverSealing;
import io.fencegate.transport.link.Sealing;
import io.fencegate.transport.link.Sealing.State;
import io.fencegate.transport.wakeup.LocalDriver;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Media drivers that seal, on loopback sockets. */
class SealedDriversTest {
    private static final int ETHERNET_MTU = 1500;
    private static final int IPV6_AND_UDP_HEADERS = 48;
    private static final int CONSENSUS = 108;
    private static final int INGRESS = 101;
    private static final int EGRESS = 102;
    private static final int REQUESTS = 2001;
    private static final int RESPONSES = 2002;
    private static final String SECRET = "a record that nobody else may read. ";
    private static final String UDP = "aeron:udp?term-length=512k|endpoint=";

    private final List<AutoCloseable> resources = new ArrayList<>();
    private final List<Throwable> errors = new CopyOnWriteArrayList<>();
    private final int port = TestPorts.free();
    private final String endpoint = "127.0.0.1:" + port;

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        CloseHelper.closeAll(resources.reversed());
        assertEquals(List.of(), errors);
    }

    /** A log of 0.5.0 names its MTU. */
    @ParameterizedTest
    @CsvSource({"'', 1408", "|mtu=1408, 1440"})
    void theNetworkSeesOnlySealedDatagramsOfABoundedLength(final String mtu, final int lengthMax) throws IOException {
        final Relay relay = add(new Relay(port));
        final Subscription input = new Host(State.SEALED).subscribe(endpoint, CONSENSUS);
        final Publication output = new Host(State.SEALED).publish(relay.endpoint() + mtu, CONSENSUS);

        assertDelivers(output, input, SECRET.repeat(1500));

        final List<byte[]> capture = new ArrayList<>(relay.toServer);
        capture.addAll(relay.toSender);
        for (final byte[] datagram : capture) {
            assertTrue(isSealed(datagram));
            assertFalse(new String(datagram, StandardCharsets.ISO_8859_1).contains(SECRET));
        }
        final int longest =
                capture.stream().mapToInt(bytes -> bytes.length).max().orElseThrow();
        assertEquals(lengthMax, longest);
        assertTrue(longest + IPV6_AND_UDP_HEADERS <= ETHERNET_MTU);
    }

    @Test
    void forgedChangedReplayedAndReflectedDatagramsAreDroppedAndCounted() throws IOException {
        final Relay relay = add(new Relay(port));
        final Host server = new Host(State.SEALED);
        final Host sender = new Host(State.SEALED);
        final Subscription input = server.subscribe(endpoint, CONSENSUS);
        final ExclusivePublication output = sender.publish(relay.endpoint(), CONSENSUS);
        assertDelivers(output, input, SECRET);
        final byte[] data = relay.toServer.getLast();
        final byte[] status = relay.toSender.getLast();

        List.of(nextMessageOf(output), changed(data), data, status).forEach(relay::sendToServer);
        List.of(endOfStreamFor(output), changed(status), status, data).forEach(relay::sendToSender);

        Await.until(() -> server.dropped() == 4 && sender.dropped() == 4, () -> server + " " + sender);
        assertDelivers(output, input, "the next message");
        final CountersReader counters = server.aeron.countersReader();
        final int exported = counters.findByTypeIdAndRegistrationId(
                DriverSealing.DROPPED_TYPE_ID, CountersReader.DEFAULT_REGISTRATION_ID);
        assertEquals(4, counters.getCounterValue(exported));
    }

    @Test
    void aRestartedServerDropsAReplayOfAllTrafficAndIsReachedAgain() throws IOException {
        final Relay relay = add(new Relay(port));
        final Host first = new Host(State.SEALED);
        final Publication before = new Host(State.SEALED).publish(relay.endpoint(), CONSENSUS);
        assertDelivers(before, first.subscribe(endpoint, CONSENSUS), SECRET);
        final List<byte[]> capture = List.copyOf(relay.toServer);
        first.close();
        final Host second = new Host(State.SEALED);
        final Subscription input = second.subscribe(endpoint, CONSENSUS);
        Await.until(input::isConnected);
        final long dropped = second.dropped();

        capture.forEach(relay::sendToServer);

        // Only a HELLO is not counted.
        final long hellos = capture.stream()
                .filter(datagram -> Arrays.equals(datagram, capture.getFirst()))
                .count();
        Await.until(() -> second.dropped() >= dropped + capture.size() - hellos, second::toString);
        assertEquals(0, second.counter(SystemCounterDescriptor.INVALID_PACKETS));
        assertEquals(1, input.imageCount());
    }

    @ParameterizedTest
    @CsvSource({"OFF, 1", "SEALED, 2"})
    void aHostWithoutTheSecretSetsUpNoStream(final State state, final int key) {
        final Host member = new Host(State.SEALED);
        final Host stranger = new Host(state, key);
        final Subscription input = member.subscribe(endpoint, CONSENSUS);
        final Publication output = stranger.publish(endpoint, CONSENSUS);

        Await.until(() -> member.dropped() >= 3);

        assertFalse(input.isConnected() || output.isConnected());
    }

    /** The subscription has destinations, as a follower's has, and so has the publication. */
    @ParameterizedTest
    @CsvSource({"SEALED, SEALED, SEALED", "PENDING, OFF, SEALED", "OFF, OFF, HELD", "ASSUMED, PENDING, HELD"})
    void aLogReachesEachFollowerInAFormThatItAccepts(final State leader, final State first, final State second) {
        final ExclusivePublication log =
                new Host(leader).aeron.addExclusivePublication("aeron:udp?term-length=512k|control-mode=manual", 100);
        final List<Subscription> followers = new ArrayList<>();
        for (final State state : List.of(first, second)) {
            final String destination = "aeron:udp?endpoint=127.0.0.1:" + TestPorts.free();
            followers.add(new Host(state).aeron.addSubscription("aeron:udp?control-mode=manual", 100));
            followers.getLast().addDestination(destination);
            log.addDestination(destination);
        }
        Await.until(() -> followers.stream().allMatch(Subscription::isConnected));

        for (int i = 0; i < 3; i++) {
            offer(log, SECRET.repeat(1500));
            followers.forEach(follower -> assertEquals(SECRET.repeat(1500), take(follower)));
        }
    }

    @Test
    void sealsOverIpv6() throws IOException {
        assumeTrue(NetworkInterface.getByInetAddress(InetAddress.ofLiteral("::1")) != null, "no IPv6");
        final Subscription input = new Host(State.SEALED).subscribe("[::1]:" + port, CONSENSUS);

        assertDelivers(new Host(State.SEALED).publish("[::1]:" + port, CONSENSUS), input, SECRET.repeat(1500));
    }

    @Test
    void aGatewayServesAProxyAndADirectClientOnTheSamePorts() {
        final Host gateway = new Host(State.SEALED);
        final Subscription requests = gateway.subscribe(endpoint, REQUESTS);
        final int controlPort = TestPorts.free();

        for (final State state : List.of(State.SEALED, State.OFF, State.PENDING)) {
            connect(new Host(state), endpoint, gateway, requests, controlPort).assertWorks();
        }
    }

    @Test
    void aProxysStreamsGoOnSealedAtTheEndOfAnUpgrade() {
        final Host gateway = new Host(State.PENDING);
        final Host proxy = new Host(State.PENDING);
        final Trunk trunk = connect(proxy, endpoint, gateway, gateway.subscribe(endpoint, REQUESTS), TestPorts.free());
        trunk.assertWorks();

        for (final Host host : List.of(gateway, proxy)) {
            host.seal();
            trunk.assertWorks();
        }
    }

    @ParameterizedTest
    @CsvSource({"SEALED", "PENDING"})
    void aPlainDatagramFromAProxysAddressAddsNothingToItsStream(final State state) throws IOException {
        final Relay relay = add(new Relay(port));
        final Host server = new Host(state);
        final Subscription input = server.subscribe(endpoint, REQUESTS);
        final ExclusivePublication output = new Host(State.SEALED).publish(relay.endpoint(), REQUESTS);
        assertDelivers(output, input, SECRET);

        relay.sendToServer(nextMessageOf(output));

        Await.until(() -> server.dropped() == 1);
        assertDelivers(output, input, "the next message");
    }

    @ParameterizedTest
    @CsvSource({"108", "100", "-102"})
    void aDirectClientCannotAskForResponsesOnASealedStream(final int sealedStream) {
        final Host sequencer = new Host(State.SEALED);
        final Subscription ingress = sequencer.subscribe(endpoint, INGRESS);
        final Host client = new Host(State.OFF);
        final Publication allowed = client.publish(endpoint, INGRESS);
        final Publication refused = client.publish(endpoint, INGRESS);

        Await.until(() -> allowed.offer(connectRequest(EGRESS)) > 0);
        take(ingress);
        Await.until(() -> refused.offer(connectRequest(sealedStream)) > 0);

        Await.until(() -> sequencer.counter(SystemCounterDescriptor.INVALID_PACKETS) > 0);
        assertEquals(0, ingress.poll((buffer, offset, length, header) -> {}, 1));
    }

    @Test
    void aDirectClientCannotHideAConnectRequestInAnotherFrame() throws IOException {
        final Relay relay = add(new Relay(port));
        final Subscription ingress = new Host(State.SEALED).subscribe(endpoint, INGRESS);
        final ExclusivePublication client = new Host(State.OFF).publish(relay.endpoint(), INGRESS);
        Await.until(() -> ingress.isConnected() && client.isConnected());
        final int header = DataHeaderFlyweight.HEADER_LENGTH;
        final byte[] hidden =
                frameOf(client, 2 * header, connectRequest(CONSENSUS).byteArray());
        final byte[] outer = frameOf(client, header, hidden);

        // The second frame ends where the hidden one begins. Only the third, which fills the gap, may be accepted.
        relay.sendToServer(outer);
        relay.sendToServer(frameOf(client, 0, new byte[header]));
        relay.sendToServer(frameOf(client, 0, new byte[0]));

        final List<Integer> lengths = new ArrayList<>();
        Await.until(() ->
                ingress.poll((buffer, offset, length, frame) -> lengths.add(length), 1) > 0 && lengths.size() == 2);
        assertEquals(List.of(0, hidden.length), lengths);
    }

    @Test
    void aPortWithoutRequestsAcceptsNoDirectClient() {
        final Host member = new Host(State.SEALED);
        member.subscribe(endpoint, CONSENSUS);

        new Host(State.OFF).publish(endpoint, INGRESS);

        Await.until(() -> member.dropped() > 0);
    }

    @Test
    void aDirectClientCannotTakeTheResponsesOfAProxyByAskingFirst() throws IOException {
        final Host gateway = new Host(State.SEALED);
        final Host proxy = new Host(State.SEALED);
        final int controlPort = TestPorts.free();
        final Subscription input = gateway.subscribe(endpoint, REQUESTS);
        // The proxy's own status messages go to a socket that ignores them.
        final DatagramSocket stranger = add(new DatagramSocket(0, InetAddress.getLoopbackAddress()));
        final long subscriptionId = proxy.aeron
                .addSubscription(responseChannel(stranger.getLocalPort()), RESPONSES)
                .registrationId();
        proxy.publish(endpoint + "|response-correlation-id=" + subscriptionId, REQUESTS);
        Await.until(input::isConnected);
        final ExclusivePublication responses = gateway.aeron.addExclusivePublication(
                responseChannel(controlPort) + "|response-correlation-id="
                        + input.imageAtIndex(0).correlationId(),
                RESPONSES);
        final byte[] status = endOfStreamFor(responses);

        Await.until(() -> {
            assertDoesNotThrow(() -> stranger.send(
                    new DatagramPacket(status, status.length, InetAddress.getLoopbackAddress(), controlPort)));
            return gateway.dropped() > 0;
        });
        assertEquals(0, gateway.counter(SystemCounterDescriptor.STATUS_MESSAGES_RECEIVED));
    }

    @ParameterizedTest
    @CsvSource({"OFF, 102", "OFF, 2000000", "SEALED, 102", "SEALED, 2000000"})
    void aSequencerRespondsInTheFormOfItsClient(final State state, final int ofDirectClient) {
        final Host client = new Host(state);
        final int streamId = DriverSealing.egressStreamId(client.driver.aeronDirectoryName(), ofDirectClient);

        assertDelivers(
                new Host(State.SEALED).publish(endpoint, streamId), client.subscribe(endpoint, streamId), SECRET);
    }

    private record Trunk(Publication requests, Subscription atGateway, Publication responses, Subscription atClient) {
        void assertWorks() {
            assertDelivers(requests, atGateway, SECRET.repeat(100));
            assertDelivers(responses, atClient, SECRET.repeat(100));
        }
    }

    private static Trunk connect(
            final Host client, final String to, final Host gateway, final Subscription input, final int controlPort) {
        final String control = responseChannel(controlPort);
        final Subscription atClient = client.aeron.addSubscription(control, RESPONSES);
        final Publication requests =
                client.publish(to + "|response-correlation-id=" + atClient.registrationId(), REQUESTS);
        final long imageId = Await.value(() -> input.imageBySessionId(requests.sessionId()), input::toString)
                .correlationId();
        final Publication responses =
                gateway.aeron.addExclusivePublication(control + "|response-correlation-id=" + imageId, RESPONSES);
        return new Trunk(requests, input, responses, atClient);
    }

    private static String responseChannel(final int controlPort) {
        return "aeron:udp?control-mode=response|control=127.0.0.1:" + controlPort;
    }

    private static UnsafeBuffer connectRequest(final int responseStreamId) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
        new SessionConnectRequestEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .responseStreamId(responseStreamId)
                .responseChannel("aeron:udp?endpoint=127.0.0.1:1");
        return buffer;
    }

    /** Returns the plain datagram that Aeron would take for a stream's next message. */
    private static byte[] nextMessageOf(final ExclusivePublication stream) {
        return frameOf(stream, stream.termOffset(), new byte[DataHeaderFlyweight.HEADER_LENGTH]);
    }

    private static byte[] frameOf(final ExclusivePublication stream, final int termOffset, final byte[] payload) {
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[DataHeaderFlyweight.HEADER_LENGTH + payload.length]);
        frame.putBytes(DataHeaderFlyweight.HEADER_LENGTH, payload);
        return bytes(new DataHeaderFlyweight(frame)
                .sessionId(stream.sessionId())
                .streamId(stream.streamId())
                .termId(stream.termId())
                .termOffset(termOffset)
                .headerType(HeaderFlyweight.HDR_TYPE_DATA)
                .flags(DataHeaderFlyweight.BEGIN_AND_END_FLAGS));
    }

    private static byte[] endOfStreamFor(final ExclusivePublication stream) {
        return bytes(new StatusMessageFlyweight(new UnsafeBuffer(new byte[StatusMessageFlyweight.HEADER_LENGTH]))
                .sessionId(stream.sessionId())
                .streamId(stream.streamId())
                .consumptionTermId(stream.termId())
                .headerType(HeaderFlyweight.HDR_TYPE_SM)
                .flags(StatusMessageFlyweight.END_OF_STREAM_FLAG));
    }

    private static byte[] bytes(final HeaderFlyweight frame) {
        return frame.frameLength(frame.capacity()).byteArray();
    }

    /** The counter is raised, so that the datagram is no replay. */
    private static byte[] changed(final byte[] datagram) {
        final byte[] copy = datagram.clone();
        copy[14]++;
        return copy;
    }

    private static boolean isSealed(final byte[] datagram) {
        return SealedSocket.isSealed(new UnsafeBuffer(datagram), datagram.length);
    }

    private static void assertDelivers(final Publication from, final Subscription to, final String message) {
        offer(from, message);
        assertEquals(message, take(to));
    }

    private static void offer(final Publication stream, final String message) {
        Await.until(() -> stream.offer(new UnsafeBuffer(message.getBytes(StandardCharsets.US_ASCII))) > 0);
    }

    private static String take(final Subscription stream) {
        final List<String> messages = new ArrayList<>();
        final FragmentAssembler assembler = new FragmentAssembler(
                (buffer, offset, length, header) -> messages.add(buffer.getStringWithoutLengthAscii(offset, length)));
        Await.until(() -> stream.poll(assembler, Integer.MAX_VALUE) > 0 && !messages.isEmpty());
        assertEquals(1, messages.size());
        return messages.getFirst();
    }

    private <T extends AutoCloseable> T add(final T resource) {
        resources.add(resource);
        return resource;
    }

    /** A server's driver and its client. In the state {@code OFF}, it sends and accepts what 0.5.0 does. */
    private final class Host implements Sealing, AutoCloseable {
        final MediaDriver driver;
        final Aeron aeron;

        private final List<SecretKey> keys;
        private volatile State state;

        Host(final State state) {
            this(state, 1);
        }

        Host(final State state, final int key) {
            this.state = state;
            keys = List.of(new SecretKeySpec(new byte[] {(byte) key}, "Generic"));
            final MediaDriver.Context context = new MediaDriver.Context()
                    .aeronDirectoryName(
                            directory.resolve("aeron" + resources.size()).toString())
                    .threadingMode(ThreadingMode.SHARED)
                    .sharedIdleStrategy(new SleepingMillisIdleStrategy(1))
                    .publicationTermBufferLength(1 << 16)
                    .termBufferSparseFile(true)
                    .dirDeleteOnShutdown(true)
                    .errorHandler(errors::add);
            WakingReceiveEndpoint.install(context, new LocalDriver(context.aeronDirectoryName()), 0);
            driver = MediaDriver.launch(DriverSealing.install(context, this));
            aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
            add(this);
        }

        Subscription subscribe(final String at, final int streamId) {
            return aeron.addSubscription(UDP + at, streamId);
        }

        ExclusivePublication publish(final String to, final int streamId) {
            return aeron.addExclusivePublication(UDP + to, streamId);
        }

        long dropped() {
            return DriverSealing.droppedCount(driver.context());
        }

        long counter(final SystemCounterDescriptor counter) {
            return aeron.countersReader().getCounterValue(counter.id());
        }

        @Override
        public List<SecretKey> keys(final String purpose) {
            return keys;
        }

        @Override
        public State state() {
            return state;
        }

        @Override
        public void seal() {
            state = State.SEALED;
        }

        @Override
        public void close() {
            if (!aeron.isClosed()) {
                CloseHelper.closeAll(aeron, driver);
            }
        }

        @Override
        public String toString() {
            return "dropped=" + dropped();
        }
    }
}
