package io.fencegate.verification.upgrade;

import static io.fencegate.verification.upgrade.LoopbackHosts.THIS_RELEASE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.control.HostList;
import io.fencegate.assembly.control.HostSlot;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.error.PermitsMismatchException;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What release 0.5.0 stored, as {@code released/a32f0bee7/record-data} describes, opens whole and goes on working. */
@Tag("system")
@Timeout(360)
class ReleasedClusterSamplesTest extends ReleasedHostSamples {
    ReleasedClusterSamplesTest() {
        super("a32f0bee7", 32);
    }

    @Test
    void oneHost() throws Throwable {
        configureHosts(1);
        unpack("single");

        assertTheHostsOpenWhole(() -> {
            assertTheTicketsKeepTheirFates(1, 2);
            assertTheSemaphoreHasOneFreeSlot();
        });
    }

    @Test
    void threeHostsAfterAResize() throws Throwable {
        configureHosts(3);
        unpack("resized");
        moveTheStoredListToTheTestsPorts();

        assertTheHostsOpenWhole(() -> {
            assertTheTicketsKeepTheirFates(1, 2, 3);
            assertTheSemaphoreHasOneFreeSlot();
        });
    }

    @Test
    void threeHostsAfterARestore() throws Throwable {
        configureHosts(3);
        unpack("restored");

        assertTheHostsOpenWhole(() -> {
            assertTheTicketHasEnded("held-3");
            assertTheTicketsKeepTheirFates(4, 5);
            assertTheSemaphoreHasOneFreeSlot();
        });
    }

    @Test
    void aDrillRestoresEveryRecordOfEachBackup() throws Exception {
        unpack("backup");

        assertADrillRestores("backup-000001", "backup1.csv");
        assertADrillRestores("backup-000002", "backup2.csv");
    }

    @Test
    void serverRestoreTakesTheNewestBackup() throws Exception {
        configureHosts(1);
        unpack("backup");
        final String backups = directory.resolve("backups").toString();

        final String restored =
                call("", "server", "restore", backups, "--node=0", "--dir=" + hosts.data(0), "--grant-delay=0s");
        hosts.start(THIS_RELEASE, "server", 0);

        assertTrue(restored.contains(" rules=restored"), restored);
        hosts.awaitHealthy();
        assertOutputs();
        assertBookmarksResume();
        assertThePrefixHolds();
        assertTheTicketHasEnded("held-3");
        final String successor = call("", "acquire", "held-3", "--ttl=1h").strip();
        assertTrue(token(successor) > token(ticket("successor-3")), successor);
        call("5", "write", "held-3", "--ticket", successor, "--if-next=4");
    }

    /** After a resize, a host takes the addresses from its directory. The recorded ports may be in use here. */
    private void moveTheStoredListToTheTestsPorts() {
        for (final int host : hosts.all()) {
            final Path file = hosts.data(host).resolve("members");
            final HostSlot stored = HostSlot.read(file).orElseThrow();
            final HostList list = stored.list();
            assertEquals("127.5.0." + (host + 1) + ":19350", stored.address());

            final HostList moved =
                    new HostList(list.cluster(), list.epoch(), list.plan(), hosts.members(), list.joined());
            new HostSlot(moved, stored.node()).write(file);
        }
    }

    private void assertTheSemaphoreHasOneFreeSlot() throws IOException, InterruptedException {
        try (FencegateConnection gate = FencegateConnection.connect(hosts.tlsUrl("app"))) {
            assertThrows(
                    PermitsMismatchException.class,
                    () -> gate.semaphore("workers", 3).acquire());
            try (var permit = gate.semaphore("workers", 2).acquire()) {
                assertEquals(1, permit.slot());
            }
        }
        call("still working", "write", "workers/0", "--ticket", ticket("slot"), "--if-next=1");
    }
}
