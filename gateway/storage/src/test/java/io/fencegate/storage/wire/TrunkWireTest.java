package io.fencegate.storage.wire;

import static io.fencegate.storage.wire.WireFixture.ALICE;
import static io.fencegate.storage.wire.WireFixture.T1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.codecs.GatewayStreams;
import io.fencegate.core.access.Principal;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.storage.eventloop.GatewayCounter;
import io.fencegate.storage.session.SessionLimits;
import io.fencegate.testsupport.Await;
import io.fencegate.transport.trunk.TrunkProtocol;
import io.fencegate.transport.trunk.TrunkPublisher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The streams of a trunk are as separate as direct connections are. */
@Tag("system")
class TrunkWireTest {
    @TempDir
    Path directory;

    private volatile CredentialBook credentials = WireLogin.BOOK;
    private WireFixture fixture;
    private WireClient trunk;

    @BeforeEach
    void start() throws IOException {
        fixture = new WireFixture(directory);
        fixture.credentials = () -> credentials;
        fixture.limits = new SessionLimits(4, 8, 60_000_000_000L, 60_000_000_000L, 2);
        fixture.launch();
        trunk = newTrunk();
    }

    private WireClient newTrunk() {
        final int termId = TrunkProtocol.INITIAL_TERM_ID;
        return new WireClient(
                fixture.aeron,
                "aeron:ipc?term-length=1m|term-offset=0|term-id=" + termId + "|init-term-id=" + termId,
                "aeron:ipc?control-mode=response",
                GatewayStreams.REQUESTS_ID,
                ALICE);
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(trunk, fixture);
    }

    @Test
    void noStreamHasAnothersLoginRightsOrResources() {
        logIn(1, "alice");
        logIn(2, "bob");
        logIn(3, "alice");
        assertEquals("Opened OPENED", stream(1).open("bills/1", T1).brief());

        assertEquals("RequestRefused NOT_ALLOWED", stream(2).read("bills/1").brief());
        assertEquals(
                "WriteRefused NOT_OWNER", stream(3).write(0, T1, 1, "other").brief());
        assertEquals("RequestRefused LOGIN_REQUIRED", stream(4).read("bills/1").brief());
        assertEquals("WriteAccepted ACCEPTED", stream(1).write(0, T1, 1, "own").brief());
        assertEquals(List.of(TrunkProtocol.tag(TrunkProtocol.STATE, 0)), trunk.otherTags);
    }

    @Test
    void streamsLeaveTheSessionLimitToDirectClientsAndEndWithTheirTrunk() {
        final int count = 25 * fixture.limits.sessionsMax();
        for (int id = 1; id <= count; id++) {
            logIn(id, "alice");
        }
        Await.until(() -> relayedSessions() == count);
        try (WireClient direct = fixture.ipc(ALICE)) {
            assertEquals("LoginAccepted ACCEPTED", WireLogin.of(direct, "alice", "alice"));
            assertEquals("Welcome ACCEPTED", direct.hello().brief());
        }
        assertEquals("Opened OPENED", stream(1).open("bills/1", T1).brief());

        trunk.close();
        Await.until(() -> relayedSessions() == 0);
    }

    @Test
    void aRemovedPrincipalsStreamEndsAndNoLateMessageOpensItAgain() {
        logIn(1, "bob");
        logIn(2, "alice");
        final Principal alice = new Principal("alice");
        credentials = CredentialBook.NONE.with(alice, credentials.verifier(alice));
        awaitFrames(TrunkProtocol.CLOSE, 1, 1);

        stream(1).sendHello(1);
        assertEquals("Opened OPENED", stream(2).open("bills/1", T1).brief());
        assertEquals(0, frames(TrunkProtocol.MESSAGE, 1));
        Await.until(() -> relayedSessions() == 1);
    }

    @Test
    void aStreamThatGivesNoCreditHoldsUpNoOther() {
        logIn(1, "alice");
        logIn(2, "alice");
        stream(2).open("bills/1", T1);
        final String longest = "x".repeat(WireFixture.PAYLOAD_LENGTH_MAX);
        assertEquals("WriteAccepted ACCEPTED", trunk.write(0, T1, 1, longest).brief());
        for (int i = 0; i < TrunkProtocol.WINDOW_LENGTH / longest.length(); i++) {
            assertEquals(longest.length(), stream(1).read("bills/1").payload.length);
        }

        stream(1).sendRead("bills/1");
        assertEquals("WriteAccepted ACCEPTED", stream(2).write(0, T1, 2, "next").brief());
        assertEquals(0, frames(TrunkProtocol.MESSAGE, 1));

        final TrunkPublisher publisher = new TrunkPublisher(trunk.requests);
        Await.until(() -> publisher.offerControl(TrunkProtocol.CREDIT, 1, TrunkProtocol.WINDOW_LENGTH) > 0);
        awaitFrames(TrunkProtocol.MESSAGE, 1, 1);
    }

    @Test
    @Tag("full")
    void stalledStreamsThatFillTheQueuesHoldUpNoOther() {
        logIn(1, "alice");
        trunk.open("bills/1", T1);
        final String longest = "x".repeat(WireFixture.PAYLOAD_LENGTH_MAX);
        assertEquals("WriteAccepted ACCEPTED", trunk.write(0, T1, 1, longest).brief());

        // Each uses up its credit and its response slots, and then takes 256 KiB of the 32 MiB.
        for (int id = 2; id < 140; id++) {
            logIn(id, "alice");
            for (int i = 0; i < TrunkProtocol.WINDOW_LENGTH / longest.length(); i++) {
                trunk.read("bills/1");
            }
            for (int i = 0; i <= fixture.limits.responsesPendingMax(); i++) {
                trunk.sendRead("bills/1");
            }
            for (int i = 0; i < 3; i++) {
                trunk.sendBytes(new byte[60_000]);
            }
        }

        assertEquals("WriteAccepted ACCEPTED", stream(1).write(0, T1, 2, "next").brief());
        awaitFrames(TrunkProtocol.CLOSE, 2, 1);
    }

    @Test
    @Tag("full")
    void streamsThatNeverLogInGiveWayToThoseThatDo() {
        logIn(1, "alice");
        Await.until(() -> relayedSessions() == 1);
        final long streamsMax = fixture.gateway.counters().get(GatewayCounter.SESSIONS_RELAYED_MAX);
        final byte[] hello = new WireLogin("alice", "unknown").hello();
        try (WireClient other = newTrunk()) {
            for (long id = 1; id < streamsMax; id++) {
                other.tag = TrunkProtocol.tag(TrunkProtocol.MESSAGE, id);
                other.sendLogin(hello);
                other.tryReply();
            }
            Await.until(() -> other.tryReply() == null && relayedSessions() == streamsMax);

            logIn(2, "bob");
            assertEquals("Opened OPENED", stream(1).open("bills/1", T1).brief());
        }
    }

    @Test
    void aLongMessageBeforeTheLoginEndsOnlyItsStream() {
        logIn(1, "alice");
        stream(2).sendBytes(new byte[60_000]);
        awaitFrames(TrunkProtocol.CLOSE, 2, 1);
        assertEquals("Opened OPENED", stream(1).open("bills/1", T1).brief());
    }

    private WireClient stream(final long id) {
        trunk.tag = TrunkProtocol.tag(TrunkProtocol.MESSAGE, id);
        return trunk;
    }

    private void logIn(final long id, final String name) {
        assertEquals("LoginAccepted ACCEPTED", WireLogin.of(stream(id), name, name));
        assertEquals("Welcome ACCEPTED", trunk.hello().brief());
    }

    private int frames(final int type, final long id) {
        return Collections.frequency(trunk.otherTags, TrunkProtocol.tag(type, id));
    }

    private void awaitFrames(final int type, final long id, final int count) {
        Await.until(() -> trunk.tryReply() == null && frames(type, id) == count);
    }

    private long relayedSessions() {
        return fixture.gateway.counters().get(GatewayCounter.SESSIONS_RELAYED);
    }
}
