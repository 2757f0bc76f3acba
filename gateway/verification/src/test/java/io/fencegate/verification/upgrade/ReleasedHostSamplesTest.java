package io.fencegate.verification.upgrade;

import static io.fencegate.verification.upgrade.LoopbackHosts.THIS_RELEASE;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What release 1da1b4e5 stored, as {@code released/1da1b4e5/record-data} describes, opens whole and goes on working. */
@Tag("system")
@Timeout(360)
class ReleasedHostSamplesTest extends ReleasedHostSamples {
    ReleasedHostSamplesTest() {
        super("1da1b4e5", 16);
    }

    @BeforeEach
    void configure() throws IOException {
        configureHosts(LoopbackHosts.COUNT);
    }

    @Test
    void threeHostsWithTheirSecretFile() throws Throwable {
        unpack("hosts");

        assertTheHostsOpenWhole(() -> assertTheTicketsKeepTheirFates(1, 2));
    }

    @Test
    void aDrillRestoresEveryRecordOfTheBackup() throws Exception {
        unpack("backup");

        assertADrillRestores("backup-000001", "backup.csv");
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
        assertTheTicketHasEnded("held-2");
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

        call(
                "",
                "restore",
                directory.resolve("backups").toString(),
                "--node=0",
                "--dir=" + hosts.data(0),
                "--grant-delay=0s");
        hosts.start(THIS_RELEASE, "server", 0, 1, 2);

        hosts.awaitHealthy();
        assertOutputs();
        assertBookmarksResume();
        assertThePrefixHolds();
        assertTheTicketHasEnded("held-2");
        final String successor = call("", "acquire", "held-2", "--ttl=1h").strip();
        assertTrue(token(successor) > token(ticket("successor-2")), successor);
        call("5", "write", "held-2", "--ticket", successor, "--if-next=4");
    }
}
