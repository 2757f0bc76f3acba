package io.fencegate.verification.upgrade;

import static io.fencegate.verification.upgrade.LoopbackHosts.THIS_RELEASE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.error.HistoryChangedException;
import io.fencegate.client.log.Bookmark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What release 1da1b4e5 stored, as {@code released/1da1b4e5/record-data} describes, opens whole and goes on working. */
@Tag("system")
@Timeout(360)
class ReleasedHostSamplesTest extends ReleasedSamples {
    private static final int FENCES = 16;
    private static final List<String> ROUNDS = List.of("1", "2");

    private LoopbackHosts hosts;

    ReleasedHostSamplesTest() {
        super("1da1b4e5", FENCES);
    }

    @BeforeEach
    void configure() throws IOException {
        hosts = new LoopbackHosts(stage, "journal.segment.length=1m", "fences.capacity=" + FENCES, "gateway.warmup=0");
    }

    @Override
    String serversOption() {
        return hosts.configOption();
    }

    @Test
    void threeHostsWithTheirSecretFile() throws Exception {
        unpack("hosts");
        for (int host = 0; host < LoopbackHosts.COUNT; host++) {
            assertRecords("host" + host + ".csv", hosts.member(host));
        }

        hosts.start(THIS_RELEASE, "server", 0, 1, 2);

        hosts.awaitHealthy();
        assertOutputs();
        hosts.awaitNewestFeatureLevel();
        assertBookmarksResume();
        assertThePrefixHolds();
        for (final String round : ROUNDS) {
            final String held = ticket("held-" + round);
            assertEquals(token(held), token(call("", "renew", held)));
            call("5", "write", "held-" + round, "--ticket", held, "--if-next=4");
            assertRefused("STALE_TOKEN", "late", "write", "fenced-" + round, "--ticket", ticket("fenced-" + round));
        }
        hosts.stop(0, 1, 2);
        hosts.assertNothingWasSetAside();
        for (int host = 0; host < LoopbackHosts.COUNT; host++) {
            assertRecords("host" + host + ".csv", hosts.member(host), upToTheEndOf("host" + host + ".csv"));
        }
    }

    @Test
    void aDrillRestoresEveryRecordOfTheBackup() throws Exception {
        unpack("backup");
        final Path drill = directory.resolve("drill");
        assertRecords("backup.csv", directory.resolve("backups/backup-000001"));

        Programs.fencegate("", "restore", directory.resolve("backups").toString(), "--drill", "--dir=" + drill);

        assertRecords("backup.csv", drill, upToTheEndOf("backup.csv"));
    }

    @Test
    @Tag("full")
    void serverRestoreTakesTheBackup() throws Exception {
        unpack("backup");
        final String backups = directory.resolve("backups").toString();
        final String[] restore = {"server", "restore", backups, "--node=1", "--dir=" + hosts.data(1)};
        final String restored = call("", restore);
        assertTrue(restored.contains(" grantDelayMs=86460000 rules=restored"), restored);
        call("", "server", "restore", backups, "--node=1", "--dir=" + hosts.data(1), "--grant-delay=0s");

        hosts.start(THIS_RELEASE, "server", 0, 1, 2);

        hosts.awaitHealthy();
        assertOutputs();
        assertBookmarksResume();
        assertThePrefixHolds();
        assertRefused("STALE_TOKEN|BAD_SEAL", "late", "write", "held-2", "--ticket", ticket("held-2"));
    }

    @Test
    void serverRestoreKeepsEveryRecordOfASurvivor() throws Exception {
        unpack("hosts");

        final String restored =
                call("", "server", "restore", hosts.data(2).toString(), "--node=2", "--dir=" + hosts.data(2));

        assertTrue(restored.contains(" grantDelayMs=86460000 rules=missing"), restored);
        assertRecords("host2.csv", hosts.member(2), upToTheEndOf("host2.csv"));
    }

    /** The steps are those that the manual of that release has. */
    @Test
    @Tag("full")
    void theBackupAndTheSecretFileRestoreALostCluster() throws Exception {
        unpack("backup");
        final Path restored = directory.resolve("restored");

        hosts.start(THIS_RELEASE, "sequencer", 0, 1, 2);
        call("", "restore", directory.resolve("backups").toString(), "--dir=" + restored);
        call("", "journal", "import", restored.toString(), "--dir=" + hosts.data(0));
        hosts.stop(0, 1, 2);
        hosts.start(THIS_RELEASE, "server", 0, 1, 2);

        hosts.awaitHealthy();
        assertOutputs();
        assertBookmarksResume();
        assertThePrefixHolds();
        assertRefused("STALE_TOKEN|BAD_SEAL", "late", "write", "held-2", "--ticket", ticket("held-2"));
        final String successor = call("", "acquire", "held-2", "--ttl=1h").strip();
        assertTrue(token(successor) > token(ticket("successor-2")), successor);
        call("5", "write", "held-2", "--ticket", successor, "--if-next=4");
    }

    private void assertBookmarksResume() throws IOException {
        try (FencegateConnection gate = FencegateConnection.connect(hosts.tlsUrl("app"))) {
            for (final String round : ROUNDS) {
                assertEquals(List.of("3", "4"), resume(gate, "held-" + round));
                assertThrows(HistoryChangedException.class, () -> resume(gate, "deleted-" + round));
            }
        }
        assertEquals("3\n4\n", call("", "read", "held-1", "--bookmark-file=" + directory.resolve("held-1.bookmark")));
    }

    private List<String> resume(final FencegateConnection gate, final String name) throws IOException {
        final List<String> records = new ArrayList<>();
        final Bookmark bookmark = Bookmark.parse(Files.readString(directory.resolve(name + ".bookmark")));
        gate.read(name, bookmark, (record, after) -> records.add(record.text()));
        return records;
    }

    private void assertThePrefixHolds() {
        final String billing = "--credentials=" + hosts.login("billing");
        final String ticket =
                call("", "acquire", "invoices/1", "--ttl=1h", billing).strip();
        call("paid", "write", "invoices/1", "--ticket", ticket, billing);
        assertRefused("NOT_ALLOWED", "", "read", "held-1", billing);
    }
}
