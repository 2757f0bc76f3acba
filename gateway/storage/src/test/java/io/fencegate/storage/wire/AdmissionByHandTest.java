package io.fencegate.storage.wire;

import static io.fencegate.storage.wire.WireFixture.ALICE;
import static io.fencegate.storage.wire.WireFixture.BOB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.logbuffer.BufferClaim;
import io.fencegate.codecs.GatewayStreams;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.storage.admission.AdmissionAgent;
import io.fencegate.storage.admission.LoginContext;
import io.fencegate.storage.eventloop.EventLoopAgent;
import io.fencegate.storage.eventloop.GatewayCounters;
import io.fencegate.storage.eventloop.Handover;
import io.fencegate.storage.eventloop.OlderRecords;
import io.fencegate.storage.eventloop.PositionInquiry;
import io.fencegate.storage.replay.ReplayAgent;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The admission agent, turn by turn on the test's thread: what bursts of clients cost the media driver. */
@Tag("system")
class AdmissionByHandTest {
    private WireFixture fixture;
    private Aeron aeron;
    private AdmissionAgent admission;
    private EventLoopAgent line;
    private WireClient alice;

    @BeforeEach
    void start(@TempDir final Path directory) throws IOException {
        fixture = new WireFixture(directory);
        aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(fixture.config().aeronDirectory())
                .useConductorAgentInvoker(true));
        final Handover handover = new Handover(AdmissionAgent.channelsMax(fixture.limits));
        final GatewayCounters counters = new GatewayCounters(aeron);
        admission = new AdmissionAgent(
                aeron,
                fixture.config().endpoints(),
                fixture.limits,
                handover,
                new Handover(ReplayAgent.CHANNELS_MAX),
                new LoginContext(CredentialBook.NONE, counters),
                SystemNanoClock.INSTANCE);
        line = new EventLoopAgent(
                fixture.limits,
                handover,
                new PositionInquiry(),
                new OlderRecords(),
                counters,
                SystemNanoClock.INSTANCE,
                SystemEpochClock.INSTANCE);
        final Future<Void> listening = admission.listen();
        Await.until(() -> {
            turn();
            return listening.isDone();
        });
        alice = fixture.ipc(ALICE);
    }

    @AfterEach
    void stop() {
        line.onClose();
        admission.onClose();
        CloseHelper.closeAll(aeron, fixture);
    }

    @Test
    void aBurstOfClientsGivesTheMediaDriverTwoCommandsAtATime() {
        final List<WireClient> burst = connectBurst();

        assertEquals(2, driverCommandsOfOneTurn());

        assertAllAreAdmitted(burst);
    }

    @Test
    void aClientThatLeavesBeforeItsTurnCostsNoCommandAndNoSlot() {
        assertAllAreAdmitted(List.of(alice));
        try (Subscription requests = aeron.addSubscription("aeron:ipc", GatewayStreams.REQUESTS_ID)) {
            final List<WireClient> gone = connectBurst();
            awaitImages(requests, gone.size() + 1);
            CloseHelper.closeAll(gone);
            awaitImages(requests, 1);
        }

        assertEquals(0, driverCommandsOfOneTurn());

        assertAllAreAdmitted(connectBurst());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void clientsThatSendHelloAndLeaveWhileTheyWaitAreFreedAndNotAdmitted(final boolean isUdp) {
        // With Alice, it takes the first turn's admissions.
        final WireClient bob = fixture.ipc(BOB);
        fixture.isUdp = isUdp;
        final List<WireClient> gone =
                IntStream.range(0, 8).mapToObj(fixture::client).toList();
        sendAndLeave(gone, client -> client.sendHello(1));

        Await.until("their images to be read or closed", () -> {
            turn();
            return gone.stream().noneMatch(this::hasUnreadHello);
        });

        assertAllAreAdmitted(List.of(alice, bob));
        assertEquals(
                2,
                countersOf(AeronCounters.DRIVER_PUBLISHER_LIMIT_TYPE_ID, " " + GatewayStreams.ANSWERS_ID + " ")
                        .count());
    }

    @Test
    void aFalseFrameLengthOfAClientThatHasLeftStopsNothing() {
        final WireClient bob = fixture.ipc(BOB);
        final WireClient broken = fixture.ipc(1);
        sendAndLeave(List.of(broken), client -> {
            final BufferClaim claim = new BufferClaim();
            Await.until(() -> client.requests.tryClaim(32, claim) > 0);
            claim.commit();
            claim.buffer().putInt(0, Integer.MAX_VALUE);
        });

        Await.until("its image to be closed", () -> {
            turn();
            return !hasUnreadHello(broken);
        });

        assertAllAreAdmitted(List.of(alice, bob));
    }

    @Test
    void whileClientsWaitOnlyOneIsRejectedInATurn() {
        takeAllSlots();
        IntStream.range(0, 4).forEach(fixture::ipc);

        assertEquals(2 + 1, driverCommandsOfOneTurn(), "two admissions and one rejection");
    }

    @Test
    void aRejectedUdpClientLeavesNothingUnreadThatWouldKeepItsImage() {
        takeAllSlots();
        final WireClient rejected = fixture.udp(BOB);
        try (Subscription witness = fixture.aeron.addSubscription(udpChannel(), GatewayStreams.REQUESTS_ID)) {
            rejected.sendHello(1);
            Await.until(() -> witness.poll((buffer, offset, length, header) -> {}, 1) > 0);
        }
        assertTrue(hasUnreadHello(rejected));

        Await.until("the Hello to be skipped", () -> {
            turn();
            return !hasUnreadHello(rejected);
        });
    }

    private void takeAllSlots() {
        IntStream.range(1, AdmissionAgent.channelsMax(fixture.limits)).forEach(fixture::ipc);
    }

    /** Returns once the gateway's images show the end of each client's stream. */
    private void sendAndLeave(final List<WireClient> clients, final Consumer<WireClient> send) {
        final String channel = fixture.isUdp ? udpChannel() : "aeron:ipc";
        try (Subscription witness = fixture.aeron.addSubscription(channel, GatewayStreams.REQUESTS_ID)) {
            for (final WireClient client : clients) {
                final int sessionId = client.requests.sessionId();
                Await.until(() -> witness.imageBySessionId(sessionId) != null);
                final Image image = witness.imageBySessionId(sessionId);
                send.accept(client);
                client.close();
                Await.until(() -> image.endOfStreamPosition() != Long.MAX_VALUE);
            }
        }
    }

    private String udpChannel() {
        return "aeron:udp?sparse=true|endpoint=" + fixture.udpRequests;
    }

    /** Returns whether a subscriber is still at the start of the client's requests. */
    private boolean hasUnreadHello(final WireClient client) {
        final String stream = " " + client.requests.sessionId() + " " + GatewayStreams.REQUESTS_ID + " ";
        return countersOf(AeronCounters.DRIVER_SUBSCRIBER_POSITION_TYPE_ID, stream)
                .anyMatch(position -> position == 0);
    }

    /** Returns the values of the driver's counters of a type whose labels contain a text. */
    private LongStream countersOf(final int typeId, final String text) {
        final CountersReader counters = aeron.countersReader();
        final LongStream.Builder values = LongStream.builder();
        counters.forEach((value, id, label) -> {
            if (counters.getCounterTypeId(id) == typeId && label.contains(text)) {
                values.add(value);
            }
        });
        return values.build();
    }

    /** Returns clients that close with the fixture. They take most of the gateway's slots. */
    private List<WireClient> connectBurst() {
        return IntStream.range(0, 16).mapToObj(fixture::ipc).toList();
    }

    private void assertAllAreAdmitted(final List<WireClient> clients) {
        for (final WireClient client : clients) {
            client.sendHello(1);
            assertEquals("RequestRefused RECOVERING", reply(client).brief());
        }
    }

    /** Each command takes one correlation ID. */
    private long driverCommandsOfOneTurn() {
        final long firstId = aeron.nextCorrelationId() + 1;
        admission.doWork();
        return aeron.nextCorrelationId() - firstId;
    }

    /** The admission agent's subscription is older, so it learns of each image first. */
    private void awaitImages(final Subscription requests, final int count) {
        Await.until(() -> {
            aeron.conductorAgentInvoker().invoke();
            return requests.imageCount() == count;
        });
    }

    private Reply reply(final WireClient client) {
        final Reply[] reply = new Reply[1];
        Await.until("a response", () -> {
            turn();
            reply[0] = client.tryReply();
            return reply[0] != null;
        });
        return reply[0];
    }

    private void turn() {
        admission.doWork();
        line.doWork();
    }
}
