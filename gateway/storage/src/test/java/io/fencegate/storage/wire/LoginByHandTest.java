package io.fencegate.storage.wire;

import static io.fencegate.storage.wire.WireFixture.ALICE;
import static io.fencegate.storage.wire.WireFixture.BOB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.fencegate.codecs.wire.HelloDecoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.storage.admission.AdmissionAgent;
import io.fencegate.storage.admission.LoginContext;
import io.fencegate.storage.eventloop.ClientChannel;
import io.fencegate.storage.eventloop.GatewayCounters;
import io.fencegate.storage.eventloop.Handover;
import io.fencegate.testsupport.Await;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The agent that admits clients, turn by turn in time that is moved by hand: what comes to the line, and when. */
@Tag("system")
class LoginByHandTest {
    @TempDir
    Path directory;

    /** There is room for one client. */
    private final Handover line = new Handover(1);

    private final Handover replays = new Handover(1);
    private WireFixture fixture;
    private Aeron aeron;
    private AdmissionAgent admission;
    private long nowNs;

    @BeforeEach
    void start() throws Exception {
        fixture = new WireFixture(directory);
        aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(fixture.config().aeronDirectory())
                .useConductorAgentInvoker(true));
        admission = new AdmissionAgent(
                aeron,
                fixture.config().endpoints(),
                fixture.limits,
                line,
                replays,
                new LoginContext(WireLogin.BOOK, new GatewayCounters(aeron)),
                () -> nowNs);
        turnUntil(admission.listen()::isDone);
    }

    @AfterEach
    void stop() {
        admission.onClose();
        CloseHelper.closeAll(aeron, fixture);
    }

    @Test
    void whatFollowsALoginIsForTheLineToRead() {
        try (WireClient bob = fixture.ipc(BOB)) {
            final WireLogin login = new WireLogin("bob", "bob");
            bob.sendLogin(login.hello());
            final Reply challenge = reply(bob);
            bob.sendProof(login.proof(challenge));
            bob.sendHello(1);

            assertEquals("LoginAccepted ACCEPTED", reply(bob).brief());

            final ClientChannel channel = admitted();
            final List<Integer> templates = new ArrayList<>();
            channel.requests()
                    .poll(
                            (buffer, offset, length, header) -> templates.add(new MessageHeaderDecoder()
                                    .wrap(buffer, offset)
                                    .templateId()),
                            10);
            assertEquals(List.of(HelloDecoder.TEMPLATE_ID), templates);
            channel.responses().close();
        }
    }

    @Test
    void whoTakesTooLongGivesItsPlaceBack() {
        for (final boolean isChallenged : new boolean[] {false, true}) {
            try (WireClient slow = fixture.ipc(ALICE)) {
                turnUntil(slow.answers::isConnected);
                if (isChallenged) {
                    slow.sendLogin(new WireLogin("alice", "alice").hello());
                    assertEquals("LoginChallenge", reply(slow).name);
                }
                nowNs += fixture.limits.responseTimeoutNs();
                admission.doWork();
                assertTrue(slow.answers.isConnected(), "there is time left");

                nowNs++;

                turnUntil(() -> !slow.answers.isConnected() && !slow.requests.isConnected());
                assertNull(line.pollAdmitted());
            }
        }
        try (WireClient alice = fixture.ipc(ALICE)) {
            final WireLogin login = new WireLogin("alice", "alice");
            alice.sendLogin(login.hello());
            alice.sendProof(login.proof(reply(alice)));
            assertEquals("LoginAccepted ACCEPTED", reply(alice).brief());
            admitted().responses().close();
        }
    }

    private ClientChannel admitted() {
        final ClientChannel[] channel = new ClientChannel[1];
        turnUntil(() -> {
            channel[0] = line.pollAdmitted();
            return channel[0] != null;
        });
        return channel[0];
    }

    private Reply reply(final WireClient client) {
        final Reply[] reply = new Reply[1];
        turnUntil(() -> {
            reply[0] = client.tryReply();
            return reply[0] != null;
        });
        return reply[0];
    }

    private void turnUntil(final BooleanSupplier condition) {
        Await.until("it comes to that", () -> {
            admission.doWork();
            return condition.getAsBoolean();
        });
    }
}
