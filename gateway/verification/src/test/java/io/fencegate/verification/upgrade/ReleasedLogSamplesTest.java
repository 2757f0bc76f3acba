package io.fencegate.verification.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.process.ServerProcess;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import io.fencegate.verification.harness.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What release e52a50a0 stored, as {@code released/e52a50a0/record-data} describes, opens whole and goes on working. */
@Tag("system")
class ReleasedLogSamplesTest extends ReleasedSamples {
    private static final List<String> MEMBERS = List.of("node0", "node1", "node2");

    ReleasedLogSamplesTest() {
        super("e52a50a0", 10);
    }

    @Test
    void aJournalWithSnapshotsTrimsAndKeptFiles() throws Exception {
        unpack("journal");
        assertRecords("records.csv", directory);

        final ServerProcess up = up("--nodes=1", "--floor=0");

        assertOutputs();
        assertHoldersGoOn();
        assertLogsGoOn();
        up.process().close();
        Programs.fencegate("", "audit", "--verify", directory.toString());
    }

    @Test
    @Tag("full")
    void threeSequencerNodesAndThreeGatewayMembers() throws Exception {
        unpack("members");
        for (final String member : MEMBERS) {
            assertRecords(member + ".csv", directory.resolve("gateway").resolve(member));
        }

        final ServerProcess up = up("--nodes=3", "--gateways=3");

        assertOutputs();
        assertHoldersGoOn();
        assertLogsGoOn();
        up.process().close();
        for (final String name : MEMBERS) {
            final Path member = directory.resolve("gateway").resolve(name);
            assertTrue(Files.notExists(member.resolve("journal.damaged")), member + " set its journal aside");
            assertTrue(Files.notExists(member.resolve("raft-aside")), member + " set its log aside");
            assertRecords(name + ".csv", member, upToTheEndOf(name + ".csv"));
        }
    }

    @Test
    void twoBackupsThatShareKeptFiles() throws Exception {
        unpack("backup");
        final Path backups = directory.resolve("backups");
        final String floor = "--floor=" + (token(ticket("marked")) + 1);
        assertRecords("backup-000001.csv", backups.resolve("backup-000001"));
        assertRecords("backup-000002.csv", backups.resolve("backup-000002"));

        final Path older = directory.resolve("older");
        Programs.fencegate("", "restore", backups.resolve("backup-000001").toString(), floor, "--dir=" + older);
        Programs.fencegate("", "audit", "--verify", older.toString());
        call("", "restore", backups.toString(), floor);
        assertRecords("backup-000002.csv", directory, upToTheEndOf("backup-000002.csv"));
        up("--nodes=1", "--set=sequencer.grant.delay=0s");

        assertOutputs();
        assertRefused("STALE_TOKEN", "late", "write", "kept-1", "--ticket", ticket("kept-1"));
        assertLogsGoOn();
        Programs.fencegate(
                "", "backup", directory.toString(), directory.resolve("later").toString());
        Programs.fencegate("", "audit", "--verify", directory.toString());
    }

    @Test
    @Tag("full")
    void aSequencerAtLevel4WithLeasesLabelsRulesLimitsAndRegisteredJournals() throws Exception {
        unpack("sequencer");
        final String login = "--set=client.credentials.file=" + directory.resolve("login");

        up("--nodes=1", "--floor=0", "--set=sequencer.credentials.file=" + directory.resolve("users"));

        assertOutputs(login);
        for (final String round : List.of("1", "2")) {
            final String held = ticket("held-" + round);
            assertEquals(token(held), token(call("", "renew", held, login)));
            assertRefused("DENIED", "", "acquire", "held-" + round, "--wait=0s", login);
            assertRefused("LEASE_LOST", "", "renew", ticket("released-" + round), login);
            assertRefused("LEASE_LOST", "", "renew", ticket("revoked-" + round), login);
        }
        assertTrue(init(0, "partition-1", "0/2", login, "--floor=0").startsWith("EXISTING"));
        assertTrue(init(0, "partition-2", "1/2", login, "--floor=0").startsWith("EXISTING"));
        assertTrue(init(1, "second-gateway", "1/2", login).contains("TAKEN"));
        assertTrue(token(call("", "acquire", "revoked-2", login)) > token(ticket("revoked-2")));
        Await.until(
                "the sequencer is at this release's feature level",
                () -> call("", "stat", "sequencer", "--json").contains("\"featureLevel\":" + FeatureLevel.SUPPORTED));
    }

    private void assertHoldersGoOn() throws IOException {
        assertRefused("TRIMMED", "", "read", "trimmed", "--from-offset=2");
        assertRefused("TRIMMED", "", "read", "plain", "--from-offset=1");
        call("6", "write", "trimmed", "--ticket", ticket("trimmed"), "--if-next=5");
        assertEquals("4\n5\n6\n", call("", "read", "trimmed", "--from-offset=3"));
        call("4", "write", "kept-1", "--ticket", ticket("kept-1"), "--if-next=3");
        assertEquals("1\n2\n3\n4\n", call("", "read", "kept-1", "--from-offset=0"));
        call("first", "write", "marked", "--ticket", ticket("marked"), "--if-next=0");
        final String marked = call("", "list", "marked", "--json");
        assertTrue(marked.contains("\"kept\":true"), marked);
    }

    /** Both logs were trimmed at their newest complete snapshot. That of "compacted" is its only record. */
    private void assertLogsGoOn() throws InterruptedException {
        final List<String> ledger = new ArrayList<>(List.of("a", "b"));
        ledger.addAll(ReleasedLedger.LONG_ENTRIES);
        ledger.addAll(List.of("c", "d", "e", "f", "g"));
        try (FencegateConnection gate = FencegateConnection.connect("fencegate:local?timeout=60s&dir=" + directory)) {
            assertEquals(ledger, ReleasedLedger.load(gate, "ledger"));
            assertEquals(List.of("a", "b"), ReleasedLedger.load(gate, "compacted"));

            ReleasedLedger.lead(gate, "ledger", List.of("h", "snapshot", "i"));
            ReleasedLedger.lead(gate, "compacted", List.of("c", "snapshot"));

            ledger.addAll(List.of("h", "i"));
            assertEquals(ledger, ReleasedLedger.load(gate, "ledger"));
            assertEquals(List.of("a", "b", "c"), ReleasedLedger.load(gate, "compacted"));
        }
    }

    private String init(final int exitCode, final String folder, final String partition, final String... options) {
        final Stream<String> args = Stream.of(
                "init",
                "--dir=" + directory.resolve(folder),
                "--config=" + directory.resolve("endpoints.properties"),
                "--set=seal.key.file=" + directory.resolve("seal.key"),
                "--set=gateway.partition=" + partition,
                "--check-wait=60s");
        return Programs.fencegate(
                exitCode, "", Stream.concat(args, Stream.of(options)).toArray(String[]::new));
    }
}
