package io.fencegate.storage.wire;

import static io.fencegate.storage.wire.WireFixture.ALICE;
import static io.fencegate.storage.wire.WireFixture.BOB;
import static io.fencegate.storage.wire.WireFixture.T1;
import static io.fencegate.storage.wire.WireFixture.T2;
import static io.fencegate.storage.wire.WireFixture.T3;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.fence.IssuerRule;
import io.fencegate.core.grant.Issuer;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.JournalCheckpoint;
import io.fencegate.journal.JournalRetention;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One story that meets every verdict, told over shared memory, and over UDP through a media driver in its own process. */
@Tag("system")
class EveryVerdictTest {
    private static final SealKey KEY = SealKey.parse("000102030405060708090a0b0c0d0e0f");

    private final Set<Verdict> met = EnumSet.noneOf(Verdict.class);
    private final Sealer sealer = Sealer.of(KEY);

    @TempDir
    Path directory;

    @Test
    void everyVerdictIsMetOverSharedMemory() throws Exception {
        try (WireFixture fixture = new WireFixture(directory)) {
            tell(fixture);
        }
    }

    @Test
    void everyVerdictIsMetOverUdpThroughAnyDriver() throws Exception {
        try (DriverProcess driver = DriverProcess.launch(directory.resolve("driver"));
                WireFixture fixture = new WireFixture(directory, driver, driver.aeronDirectory())) {
            fixture.isUdp = true;
            tell(fixture);
        }
    }

    private void tell(final WireFixture fixture) throws Exception {
        fixture.keys = SealKey.Source.of(KEY);
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE);
                WireClient bob = fixture.welcomed(BOB)) {
            write(alice);
            fence(alice, bob);
            fillTheTable(bob);
            askTooMuchAtOnce(bob);
            comeInACrowd(fixture);
            fetchAnotherIncarnation(fixture);
        }
        fixture.closeGateway();
        fixture.launch();
        askForWhatIsRemoved(fixture);
        fixture.closeGateway();
        // More than is free, so no room for writes; opens may use half of the floor, which is less than is free.
        fixture.freeFloorBytes = Files.getFileStore(directory).getUsableSpace() / 2 * 3;
        fixture.credentials = WireLogin.BOOK;
        fixture.launch();
        try (WireClient eve = fixture.client(BOB);
                WireClient bob = fixture.client(BOB);
                WireClient alice = fixture.client(ALICE)) {
            meet(Verdict.LOGIN_REQUIRED, eve.hello());
            assertEquals("RequestRefused WRONG_CREDENTIALS", WireLogin.of(eve, "bob", "eve"));
            met.add(Verdict.WRONG_CREDENTIALS);
            logIn(bob, "bob");
            meet(Verdict.NOT_ALLOWED, open(bob, "bills", T1));
            logIn(alice, "alice");
            meet(Verdict.OPENED, open(alice, "orders", T3 + 1));
            meet(Verdict.STORAGE_FULL, alice.write(0, T3 + 1, 1, "no room"));
        }
        fixture.closeGateway();
        try (WireFixture partition = new WireFixture(Files.createDirectory(directory.resolve("partition")))) {
            partition.isUdp = fixture.isUdp;
            openOutOfScope(partition);
        }
        // What a gateway says while it recovers is told by EventLoopByHandTest, where that lasts as long as it shall.
        // Only a replicated gateway says UNSUPPORTED; see AppendAndTrimTest.
        assertEquals(EnumSet.complementOf(EnumSet.of(Verdict.RECOVERING, Verdict.UNSUPPORTED)), met);
    }

    private void openOutOfScope(final WireFixture fixture) {
        fixture.scope = new GatewayScope(IssuerRule.parse("etcd"), new Partition(Partition.indexOf("orders", 64), 64));
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE)) {
            meet(Verdict.WRONG_ISSUER, open(alice, "orders", T1));
            alice.sendOpen("bills", T1, Issuer.parse("etcd:main").mark());
            meet(Verdict.WRONG_PARTITION, alice.reply());
        }
    }

    private static void logIn(final WireClient client, final String name) {
        assertEquals("LoginAccepted ACCEPTED", WireLogin.of(client, name, name));
        assertEquals("Welcome", client.hello().name);
    }

    private void write(final WireClient alice) {
        meet(Verdict.UNKNOWN_RESOURCE, alice.read("orders"));
        meet(Verdict.OPENED, open(alice, "orders", T1));
        meet(Verdict.NO_RECORD, alice.read("orders"));
        meet(Verdict.ACCEPTED, alice.write(0, T1, 1, "one"));
        meet(Verdict.DUPLICATE, alice.write(0, T1, 1, "one"));
        meet(Verdict.PAYLOAD_MISMATCH, alice.write(0, T1, 1, "other"));
        meet(Verdict.SEQUENCE_GAP, alice.write(0, T1, 3, "three"));
        meet(Verdict.MALFORMED, alice.write(0, T1, 0, "no sequence"));
        meet(Verdict.NOT_OPEN, alice.write(0, T2, 1, "higher than the fence"));
        alice.sendWrite(0, T1, 2, new byte[8], 7);
        meet(Verdict.CORRUPT_PAYLOAD, alice.reply());
        alice.sendWrite(0, T1, 2, new byte[WireFixture.PAYLOAD_LENGTH_MAX + 1]);
        meet(Verdict.TOO_LARGE, alice.reply());
        meet(Verdict.OFFSET_MISMATCH, alice.trim(0, T1, 1, 2));
        meet(Verdict.FOUND, alice.read("orders"));
    }

    private void fence(final WireClient alice, final WireClient bob) {
        meet(Verdict.NOT_OWNER, open(bob, "orders", T1));
        bob.sendOpen("orders", T2, 1);
        meet(Verdict.BAD_SEAL, bob.reply());
        meet(Verdict.OPENED, open(bob, "orders", T2));
        meet(Verdict.STALE_TOKEN, alice.write(0, T1, 2, "too late"));
    }

    private void fillTheTable(final WireClient bob) {
        for (int i = 1; i < 8; i++) {
            meet(Verdict.OPENED, open(bob, "r" + i, T1));
        }
        meet(Verdict.TABLE_FULL, open(bob, "one too many", T1));
    }

    private void askTooMuchAtOnce(final WireClient bob) {
        for (long token = T2; !met.contains(Verdict.OVERLOADED); token++) {
            // The open waits for the disk, and all answers behind it for the open.
            bob.sendOpen("r1", token, seal(bob, "r1", token));
            for (int i = 0; i < 15; i++) {
                bob.sendRead("r2");
            }
            meet(Verdict.OPENED, bob.reply());
            for (int i = 0; i < 15; i++) {
                met.add(bob.reply().verdict);
            }
        }
    }

    private void comeInACrowd(final WireFixture fixture) {
        try (WireClient three = fixture.welcomed(3);
                WireClient four = fixture.welcomed(4);
                WireClient five = fixture.client(5)) {
            meet(Verdict.SESSION_LIMIT, five.hello());
            meet(Verdict.FOUND, three.read("orders"));
            meet(Verdict.FOUND, four.read("orders"));
        }
    }

    private void fetchAnotherIncarnation(final WireFixture fixture) {
        try (FetchClient reader = new FetchClient(fixture.replaying(fixture.isUdp))) {
            final String text =
                    reader.fetch("orders", 0, fetch -> fetch.incarnation(999)).text();
            assertEquals(Verdict.HISTORY_CHANGED.name(), text.split(" ")[0], text);
            met.add(Verdict.HISTORY_CHANGED);
        }
    }

    private void askForWhatIsRemoved(final WireFixture fixture) {
        try (WireClient alice = fixture.welcomed(ALICE);
                WireClient reader = fixture.replaying(fixture.isUdp)) {
            meet(Verdict.OPENED, open(alice, "orders", T3));
            meet(Verdict.ACCEPTED, alice.write(0, T3, 1, "one"));
            meet(Verdict.ACCEPTED, alice.write(0, T3, 2, "two"));
            JournalCheckpoint.write(fixture.journal(), 0);
            new JournalRetention(fixture.journal()).keepFrom(Long.MAX_VALUE, Long.MAX_VALUE);
            reader.sendReplay("orders", 1, 0, 0, false);
            assertEquals("ReplayBegun", reader.reply().name);
            meet(Verdict.TRIMMED, reader.reply());
        }
    }

    private void meet(final Verdict wanted, final Reply reply) {
        assertEquals(wanted, reply.verdict, reply::toString);
        met.add(wanted);
    }

    private Reply open(final WireClient client, final String resource, final long token) {
        client.sendOpen(resource, token, seal(client, resource, token));
        return client.reply();
    }

    private long seal(final WireClient client, final String resource, final long token) {
        final UnsafeBuffer name = new UnsafeBuffer(resource.getBytes(StandardCharsets.UTF_8));
        return sealer.seal(token, client.clientId, name, 0, name.capacity());
    }
}
