package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.directory.LayoutCheck;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Preset;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.restore.RestoredUp;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.journal.JournalIdentity;
import io.fencegate.journal.JournalRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How {@code restore} chooses what to rebuild, and what it does to the directories of separate roles and of up. */
class GatewayRestoreTest {
    private static final Configuration DEFAULTS = Configuration.of(Settings.all(), List.of());

    private final int port = PortFinder.inARow("127.0.0.1", 48);
    private final String hosts = "127.0.0.1:" + port + ",127.0.0.1:" + (port + 6) + ",127.0.0.1:" + (port + 12);
    private final String replicated = " --set journal.durability=replicated --set gateway.members=" + hosts;

    @TempDir
    private Path directory;

    private Path data;
    private Path old;
    private Path backups;

    @BeforeEach
    void backUp() {
        data = directory.resolve("data");
        old = directory.resolve("old");
        backups = directory.resolve("backups");
        try (SampleJournal journal = new SampleJournal(old.resolve("journal"), 1 << 20)) {
            journal.at(Instant.now());
            journal.fence(0, "orders", 7, "");
            journal.write(0, 7, 3);
        }
        assertEquals(
                0, InProcess.run("backup", old.toString(), backups.toString()).exitCode());
    }

    @ParameterizedTest
    @CsvSource({"'', 0", "--node 2, 2"})
    void aMemberGetsTheFirstJournalOfANewClusterAndTheSequencerStays(final String option, final int member)
            throws IOException {
        Files.createDirectories(data.resolve("sequencer/node1"));
        Files.createDirectories(data.resolve("gateway/node1/cluster"));

        assertPrints(0, "this is member " + member, backups + replicated + " --floor 9 " + option);

        assertEquals(JournalRole.IMPORTED, JournalRole.of(journalOf(member)));
        assertEquals(9, JournalIdentity.storedFloor(journalOf(member)));
        assertTrue(Files.exists(data.resolve("sequencer/node1")));
        assertTrue(Files.exists(data.resolve("before-restore/gateway/node1/cluster")));
        assertFalse(Files.exists(data.resolve("restore.requested")));
    }

    @Test
    void aSurvivingMemberIsRestoredInPlaceOnlyWithAFloorAboveItsFences() throws IOException {
        assertPrints(0, "RESTORED", backups + " --node 1 --floor 9");
        JournalRole.memberOf(7).store(journalOf(1));

        assertPrints(2, "floor is too low", data + " --node 1 --floor 5");
        assertPrints(2, "floor is too low", data + " --node 1 --floor 9");
        assertPrints(0, "complete=false", data + " --node 1 --floor 20");

        assertEquals(20, JournalIdentity.storedFloor(journalOf(1)));
        assertEquals(JournalRole.IMPORTED, JournalRole.of(journalOf(1)));
        assertFalse(Files.exists(data.resolve("restored")), "that file would keep fencegate server from starting");
    }

    @Test
    void theDataOfARunningMemberOrOfASingleGatewayIsNotReplaced() {
        final DataDirectory running = DataDirectory.lock(GatewayDirectory.member(data, 1), "node");
        assertPrints(2, "in use", backups + " --node 0 --floor 9");
        running.close();

        data = old;
        assertPrints(2, "holds a single gateway's journal", backups + " --node 0 --floor 9");
        assertPrints(2, "not empty", backups + " --floor 9");
        assertFalse(Files.exists(old.resolve("before-restore")));
    }

    @Test
    void noMemberStartsUntilAnInterruptedRestoreIsRepeated() throws IOException {
        Files.createDirectories(data.resolve(DataDirectory.RESTORE_NEW));
        assertThrows(
                AssemblyException.class,
                () -> LayoutCheck.require(
                        Plan.of(Preset.GATEWAY, DEFAULTS, data).withNode(0)));

        assertPrints(0, "RESTORED", backups + " --node 0 --floor 9");

        LayoutCheck.require(Plan.of(Preset.GATEWAY, DEFAULTS, data).withNode(0));
    }

    @ParameterizedTest
    @CsvSource({"server.lock, ''", "server.lock, --node 0 --floor 9", "restore.info, --node 0 --floor 9"})
    void aHostIsNotRestoredWithoutItsSettings(final String file, final String options) throws IOException {
        Files.createDirectories(data.resolve("sequencer/node0"));
        Files.createFile(data.resolve("journal.begun"));
        Files.createFile(data.resolve(file));

        assertPrints(2, "--members and --secret", backups + " " + options);

        assertFalse(Files.exists(data.resolve("gateway")));
    }

    @Test
    void theRestoreOfAGatewayDoesNotFinishAnotherKind() throws IOException {
        final Path ready = Files.createDirectories(data.resolve(DataDirectory.RESTORE_READY));
        assertPrints(2, "a restore is unfinished", backups + " --floor 9");

        Files.createFile(ready.resolve("restore.requested"));
        assertPrints(2, "the restore of a cluster has begun", backups + " --node 0 --floor 9");

        assertTrue(Files.exists(ready.resolve("restore.requested")));
    }

    @Test
    void theCommandsWithWhich050RestoredAMemberStillWork() {
        assertPrints(0, "RESTORED", backups + replicated + " --floor 9");
        final Path member = directory.resolve("member");

        final InProcess imported = InProcess.run("journal", "import", data.toString(), "--node=1", "--dir=" + member);

        assertEquals(0, imported.exitCode(), imported::err);
        assertEquals(9, JournalIdentity.storedFloor(member.resolve("gateway/node1/journal")));
    }

    @Test
    void aClustersSettingsRestoreAHostUnlessItIsADrill() {
        final String secret = directory.resolve("secret").toString();
        assertEquals(0, InProcess.run("server", "secret", secret).exitCode());
        final String cluster = " --members " + hosts + " --secret " + secret;

        assertPrints(2, "leave out --floor", backups + cluster + " --node 1 --floor 9");
        assertPrints(0, "grantDelayMs=86460000", backups + cluster + " --node 1");
        assertTrue(Files.exists(data.resolve("restore.requested")));

        data = directory.resolve("drill");
        assertPrints(0, "journal=" + data.resolve("journal"), backups + cluster + " --drill");
    }

    @ParameterizedTest
    @CsvSource({"'', 86460000", "--node 0, 86460000", "--grant-delay 11m, 660000"})
    void upWithholdsGrantsAfterItsSequencerWasLost(final String option, final long delayMs) throws IOException {
        assertEquals(
                0,
                InProcess.run(
                                "keygen",
                                Files.createDirectory(data).resolve("seal.key").toString())
                        .exitCode());

        assertPrints(0, "grants nothing", backups + " " + option);

        assertEquals(delayMs, grantDelayOfUp());
    }

    @Test
    void aMarkWithoutANumberMeansTheLongestDelay() throws IOException {
        Files.createFile(Files.createDirectory(data).resolve("sequencer.lost"));

        assertEquals(86_460_000, grantDelayOfUp());
    }

    @Test
    void whatDoesNotFitTheTargetIsRefusedBeforeAnythingIsWritten() {
        assertPrints(2, "only a gateway", backups + " --grant-delay 1m --sequencer 0=127.0.0.1:" + port);
        assertPrints(2, "no such member", backups + replicated + " --node 3");
        assertPrints(2, "--replace", old + " --floor 9");

        assertFalse(Files.exists(data));
    }

    private long grantDelayOfUp() {
        return RestoredUp.withGrantDelay(DEFAULTS, data).get(Settings.SEQUENCER_GRANT_DELAY);
    }

    private Path journalOf(final int member) {
        return GatewayDirectory.member(data, member).resolve("journal");
    }

    private void assertPrints(final int exitCode, final String text, final String args) {
        final InProcess result =
                InProcess.run(("restore " + args + " --dir " + data + " --set journal.segment.length=1m").split(" +"));
        assertTrue(result.exitCode() == exitCode && (result.out() + result.err()).contains(text), result::toString);
    }
}
