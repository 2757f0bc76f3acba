package io.fencegate.storage.wire;

import static io.fencegate.storage.wire.WireFixture.ALICE;
import static io.fencegate.storage.wire.WireFixture.BOB;
import static io.fencegate.storage.wire.WireFixture.T1;
import static io.fencegate.storage.wire.WireFixture.T2;
import static io.fencegate.storage.wire.WireFixture.T3;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.core.access.HolderIdentity;
import io.fencegate.core.access.Principal;
import io.fencegate.journal.JournalReader;
import io.fencegate.journal.Replay;
import io.fencegate.journal.recovery.RecordView.Kind;
import io.fencegate.storage.session.SessionLimits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The gateway journals each session's label and principal with its fences and refusals. */
class IdentityWireTest {
    private static final String MALFORMED = "RequestRefused MALFORMED";

    @TempDir
    Path directory;

    private WireFixture fixture;

    @BeforeEach
    void start() throws Exception {
        fixture = new WireFixture(directory);
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    private List<String> journaled() {
        fixture.closeGateway();
        final List<String> records = new ArrayList<>();
        try (JournalReader reader = Replay.of(fixture.journal())
                .kinds(Kind.FENCE_RAISED, Kind.REQUEST_REFUSED, Kind.RESOURCE_REOPENED)
                .open()) {
            reader.poll(record -> records.add(record.kind() + "|" + record.label() + "|" + record.principal()), 100);
        }
        return records;
    }

    @Test
    void fencesAndRefusalsNameTheSessionThatSentTheRequest() {
        fixture.credentials = WireLogin.BOOK;
        fixture.launch();
        try (WireClient alice = fixture.ipc(ALICE);
                WireClient bob = fixture.ipc(BOB)) {
            WireLogin.of(alice, "alice", "alice");
            WireLogin.of(bob, "bob", "bob");
            alice.hello();
            bob.hello();
            alice.sendIdentify("h\u00f6st-a:1");
            assertEquals("Opened OPENED", alice.open("orders/1", T1).brief(), "Identify has no response");
            assertEquals("Opened OPENED", bob.open("orders/1", T2).brief());
            assertEquals(
                    "WriteRefused STALE_TOKEN", alice.write(0, T1, 1, "late").brief());
            alice.sendIdentify("a");
            assertEquals("OpenRefused STALE_TOKEN", alice.open("orders/1", T1).brief());
        }
        assertEquals(
                List.of(
                        "FENCE_RAISED|h\u00f6st-a:1|alice",
                        "FENCE_RAISED||bob",
                        "REQUEST_REFUSED|h\u00f6st-a:1|alice",
                        "REQUEST_REFUSED|a|alice"),
                journaled());
    }

    @Test
    void aReopenIsJournaledOnlyIfTheSenderChangesOrIsUnknown() {
        fixture.credentials = WireLogin.BOOK;
        // A closed session counts until the media driver reports it.
        fixture.limits = new SessionLimits(8, 8, 30_000_000_000L, 10_000_000_000L, 2);
        fixture.launch();
        openWithAlicesTicket("alice", "proxy");
        openWithAlicesTicket("alice", "proxy");
        openWithAlicesTicket("bob", "proxy");
        openWithAlicesTicket("alice", "proxy");
        openWithAlicesTicket("alice", "shell");
        fixture.closeGateway();
        fixture.launch();
        openWithAlicesTicket("alice", "proxy");
        assertEquals(
                List.of(
                        "FENCE_RAISED|proxy|alice",
                        "RESOURCE_REOPENED|proxy|bob",
                        "RESOURCE_REOPENED|proxy|alice",
                        "RESOURCE_REOPENED|shell|alice",
                        "RESOURCE_REOPENED|proxy|alice"),
                journaled());
    }

    private void openWithAlicesTicket(final String principal, final String label) {
        try (WireClient client = fixture.ipc(ALICE)) {
            WireLogin.of(client, principal, principal);
            assertEquals("Welcome", client.hello().name);
            client.sendIdentify(label);
            assertEquals("Opened OPENED", client.open("orders/1", T1).brief());
            assertEquals("Opened OPENED", client.open("orders/1", T1).brief());
        }
    }

    @Test
    void anInvalidIdentifyIsMalformedAndChangesNothing() {
        final String longest = "x".repeat(HolderIdentity.LABEL_LENGTH_MAX);
        fixture.launch();
        try (WireClient alice = fixture.ipc(ALICE)) {
            alice.sendIdentify("before the hello");
            assertEquals(MALFORMED, alice.reply().brief());
            alice.hello();
            assertEquals("Opened OPENED", alice.open("orders", T1).brief());

            alice.sendIdentify(longest);
            final byte[] valid = alice.lastSent();
            for (final int length : new int[] {8, 25, valid.length - 1, valid.length + 1}) {
                alice.sendBytes(Arrays.copyOf(valid, length));
                assertEquals(MALFORMED, alice.reply().brief(), "length=" + length);
            }
            for (final String label : List.of(longest + "x", "a\nb", "\u001b[2J")) {
                alice.sendIdentify(label);
                assertEquals(MALFORMED, alice.reply().brief());
            }
            alice.sendIdentify(new byte[] {(byte) 0xC3});
            assertEquals(MALFORMED, alice.reply().brief());
            assertEquals("Opened OPENED", alice.open("orders", T2).brief());

            alice.sendIdentify("");
            assertEquals("Opened OPENED", alice.open("orders", T3).brief());
        }
        assertEquals(List.of("FENCE_RAISED||", "FENCE_RAISED|" + longest + "|", "FENCE_RAISED||"), journaled());
    }

    @Test
    void theJournalHoldsEveryValidIdentity() {
        assertEquals(HolderIdentity.LABEL_LENGTH_MAX, JournalLimits.LABEL_LENGTH_MAX);
        assertEquals(Principal.NAME_LENGTH_MAX, JournalLimits.PRINCIPAL_LENGTH_MAX);
    }
}
