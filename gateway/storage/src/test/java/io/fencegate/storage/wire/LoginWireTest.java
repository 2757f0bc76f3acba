package io.fencegate.storage.wire;

import static io.fencegate.storage.wire.WireFixture.ALICE;
import static io.fencegate.storage.wire.WireFixture.BOB;
import static io.fencegate.storage.wire.WireFixture.T1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.Credentials;
import io.fencegate.storage.eventloop.GatewayCounter;
import io.fencegate.testsupport.Await;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A gateway with credentials: who says hello, has records replayed, and uses which names. */
@Tag("system")
class LoginWireTest {
    @TempDir
    Path directory;

    private WireFixture fixture;

    @BeforeEach
    void start() throws Exception {
        fixture = new WireFixture(directory);
        fixture.credentials = WireLogin.BOOK;
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whoLogsInIsServedWithinItsPrefix(final boolean isUdp) {
        fixture.launch();
        try (WireClient bob = isUdp ? fixture.udp(BOB) : fixture.ipc(BOB);
                WireClient reader = fixture.replaying(isUdp)) {
            assertEquals("RequestRefused LOGIN_REQUIRED", bob.hello().brief());
            assertEquals("LoginAccepted ACCEPTED", WireLogin.of(bob, "bob", "bob"));
            assertEquals("Welcome ACCEPTED", bob.hello().brief());
            assertEquals("Opened OPENED", bob.open("orders/1", T1).brief());
            assertEquals("WriteAccepted ACCEPTED", bob.write(0, T1, 1, "one").brief());
            assertEquals("OpenRefused NOT_ALLOWED", bob.open("bills/1", T1).brief());
            assertEquals("RequestRefused NOT_ALLOWED", bob.read("bills/1").brief());

            reader.sendReplay("orders/1", 0, 0, 0, false);
            assertEquals("RequestRefused LOGIN_REQUIRED", reader.reply().brief());
            assertEquals("LoginAccepted ACCEPTED", WireLogin.of(reader, "bob", "bob"));
            reader.sendReplay("orders/1", 0, 0, 0, false);
            assertEquals("ReplayBegun FOUND", reader.reply().brief());
            assertEquals("one", new String(reader.reply().payload, StandardCharsets.UTF_8));
            assertEquals("ReplayEnded FOUND", reader.reply().brief());
        }
        try (WireClient reader = fixture.replaying(isUdp)) {
            // A login may come unasked.
            assertEquals("LoginAccepted ACCEPTED", WireLogin.of(reader, "bob", "bob"));
            reader.sendReplay("bills/1", 0, 0, 0, true);
            assertEquals("ReplayEnded NOT_ALLOWED", reader.reply().brief());
        }
    }

    @Test
    void whoDoesNotIsSentAwayAndNeverComesToTheLine() {
        fixture.launch();
        final String[][] strangers = {{"alice", "eve"}, {"eve", "eve"}};
        for (final String[] stranger : strangers) {
            try (WireClient eve = fixture.ipc(ALICE)) {
                assertEquals("RequestRefused WRONG_CREDENTIALS", WireLogin.of(eve, stranger[0], stranger[1]));
                Await.until("its answers end", () -> !eve.answers.isConnected());
            }
        }
        try (WireClient deaf = fixture.ipc(ALICE)) {
            assertEquals(
                    "RequestRefused LOGIN_REQUIRED", deaf.open("orders", T1).brief());
            deaf.sendBytes(new byte[100_000]);
            assertEquals("RequestRefused LOGIN_REQUIRED", deaf.reply().brief());
            Await.until("its answers end", () -> !deaf.answers.isConnected());
        }
        assertEquals(2, fixture.gateway.counters().responses(Verdict.WRONG_CREDENTIALS));
        assertEquals(2, fixture.gateway.counters().responses(Verdict.LOGIN_REQUIRED));
        assertEquals(0, fixture.gateway.counters().responses(Verdict.MALFORMED));
        assertEquals(0, fixture.gateway.counters().get(GatewayCounter.SESSIONS));
    }

    @Test
    void aLoginThatIsSpoiltIsRefused() {
        fixture.launch();
        final byte[] hello = new WireLogin("alice", "alice").hello();
        final int whole = 8 + 2 + hello.length;
        for (final int length : new int[] {0, 7, 8, 9, 10, whole - 1, whole + 1, 8 + 2 + 129, 1_000}) {
            assertEquals(length < 8 ? "LOGIN_REQUIRED" : "WRONG_CREDENTIALS", spoilt(hello, length, 0, 0), "" + length);
        }
        for (final int headerField : new int[] {2, 4, 6}) {
            assertEquals("LOGIN_REQUIRED", spoilt(hello, whole, headerField, 1_000), "field at " + headerField);
        }
        assertEquals("WRONG_CREDENTIALS", spoilt(hello, whole, 0, 1), "a block that is none");
        assertEquals("WRONG_CREDENTIALS", spoilt(hello, whole, 8, 1), "a longer part than there is");
        assertEquals("WRONG_CREDENTIALS", spoilt(hello, whole, 10, 1), "a version that nobody knows");
        try (WireClient alice = fixture.ipc(ALICE)) {
            assertEquals("LoginAccepted ACCEPTED", WireLogin.of(alice, "alice", "alice"));
            alice.hello();
            alice.sendLogin(hello);
            assertEquals("RequestRefused MALFORMED", alice.reply().brief(), "it has logged in");
        }
    }

    /** What a new client hears whose login has another length, and a field to which something was added. */
    private String spoilt(final byte[] hello, final int length, final int field, final int more) {
        try (WireClient client = fixture.ipc(ALICE)) {
            final UnsafeBuffer message = client.encodeLogin(hello);
            message.putShort(field, (short) (message.getShort(field) + more));
            client.send(length);
            return client.reply().verdict.name();
        }
    }

    @Test
    void onlyTheSessionsOfARemovedPrincipalOrARetiredSecretEnd() {
        final ChangingBook changing = new ChangingBook();
        fixture.credentials = changing;
        fixture.launch();
        try (WireClient alice = fixture.ipc(ALICE);
                WireClient bob = fixture.ipc(BOB);
                WireClient follower = fixture.replaying(false)) {
            WireLogin.of(alice, "alice", "alice");
            assertEquals("Welcome ACCEPTED", alice.hello().brief());
            WireLogin.of(bob, "bob", "bob");
            assertEquals("Welcome ACCEPTED", bob.hello().brief());
            WireLogin.of(follower, "bob", "bob");
            follower.sendReplay("orders/1", 0, 0, 0, true);
            assertEquals("ReplayBegun FOUND", follower.reply().brief());

            final Principal rotating = new Principal("alice");
            changing.next = WireLogin.BOOK
                    .without(new Principal("bob"))
                    .with(rotating, WireLogin.BOOK.verifier(rotating).rotatingTo(new byte[] {1}));

            Await.until(() -> !bob.answers.isConnected() && !follower.answers.isConnected());
            assertEquals("Opened OPENED", alice.open("orders/1", T1).brief(), "with her earlier secret");

            changing.next = changing.next.with(
                    rotating, changing.next.verifier(rotating).newest());
            Await.until(() -> !alice.answers.isConnected());
        }
        try (WireClient bob = fixture.ipc(BOB)) {
            assertEquals("RequestRefused WRONG_CREDENTIALS", WireLogin.of(bob, "bob", "bob"));
        }
    }

    /** Is another one after a look. */
    private static final class ChangingBook implements Credentials {
        private volatile CredentialBook book = WireLogin.BOOK;
        private volatile CredentialBook next = WireLogin.BOOK;

        @Override
        public CredentialBook book() {
            return book;
        }

        @Override
        public void look() {
            book = next;
        }
    }
}
