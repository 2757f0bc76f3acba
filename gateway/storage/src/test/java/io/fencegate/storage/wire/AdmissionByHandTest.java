package io.fencegate.storage.wire;

import static io.fencegate.storage.wire.WireFixture.ALICE;
import static io.fencegate.storage.wire.WireFixture.BOB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.Subscription;
import io.fencegate.codecs.GatewayStreams;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.storage.admission.AdmissionAgent;
import io.fencegate.storage.admission.LoginContext;
import io.fencegate.storage.line.EventLoopAgent;
import io.fencegate.storage.line.GatewayCounters;
import io.fencegate.storage.line.Handover;
import io.fencegate.storage.line.OlderRecords;
import io.fencegate.storage.line.ResourceInquiry;
import io.fencegate.storage.replay.ReplayAgent;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.collections.MutableInteger;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
                new ResourceInquiry(),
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

    @Test
    void aClientThatSendsHelloAndLeavesWhileItWaitsIsNotAdmitted() {
        final List<WireClient> gone = connectBurst();
        for (final WireClient client : gone) {
            client.sendHello(1);
            client.close();
        }
        // The driver takes commands in order, so its response to this one follows the closes.
        fixture.ipc(BOB).close();
        admission.doWork();

        admission.doWork();

        assertEquals(1, gone.stream().filter(this::hasUnreadHello).count(), "the first one's admission has begun");
        assertEquals(0, driverCommandsOfOneTurn());
        assertAllAreAdmitted(connectBurst());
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
        final String channel = "aeron:udp?sparse=true|endpoint=" + fixture.udpRequests;
        try (Subscription witness = fixture.aeron.addSubscription(channel, GatewayStreams.REQUESTS_ID)) {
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

    /** Returns whether a subscriber is still at the start of the client's requests. */
    private boolean hasUnreadHello(final WireClient client) {
        final CountersReader counters = aeron.countersReader();
        final String stream = " " + client.requests.sessionId() + " " + GatewayStreams.REQUESTS_ID + " ";
        final MutableInteger unread = new MutableInteger();
        counters.forEach((value, id, label) -> {
            final boolean isSubscriber =
                    counters.getCounterTypeId(id) == AeronCounters.DRIVER_SUBSCRIBER_POSITION_TYPE_ID;
            unread.addAndGet(isSubscriber && label.contains(stream) && value == 0 ? 1 : 0);
        });
        return unread.get() > 0;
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
