package io.fencegate.assembly.secret;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Preset;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.secret.StoredSealing.Role;
import io.fencegate.core.grant.SealKey;
import io.fencegate.transport.link.Sealing;
import io.fencegate.transport.link.Sealing.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which directories start sealed, and that nothing unseals one. */
final class StoredSealingTest {
    private static final String REMOTE = "0=192.0.2.1:9000";

    private final Configuration keyless = Configuration.of(Settings.all(), List.of());

    @TempDir
    private Path directory;

    private Path keyFile;
    private SealKey key;
    private Configuration plain;
    private Configuration held;

    @BeforeEach
    void createKey() {
        keyFile = directory.resolve("key");
        key = SealKeyFile.create(keyFile);
        plain = keyless.with(Map.of(Settings.SEAL_KEY_FILE, keyFile.toString()), "test");
        held = plain.with(Map.of(Settings.SEQUENCER_FEATURE_LEVEL, "7"), "test");
    }

    @Test
    void anEmptyDirectoryIsSealedAlsoOnceItHasALog() throws IOException {
        assertTrue(start(plain).isSealed());
        createLog();

        assertTrue(start(plain).isSealed());
    }

    @Test
    void anUpgradedDirectoryIsSealedForGoodOnceItsClusterIs() throws IOException {
        createLog();
        final Sealing node = start(plain);
        assertEquals(State.PENDING, node.state());

        node.seal();

        assertEquals(State.SEALED, node.state());
        assertEquals(State.SEALED, start(plain).state());
        assertEquals(State.SEALED, start(held).state());
        assertThrows(AssemblyException.class, () -> start(keyless));
    }

    @Test
    void aHeldLevelLetsAnEmptyHostJoinAnUnfinishedUpgrade() throws IOException {
        start(plain);
        createLog();

        assertEquals(State.HELD, start(held).state());
        assertEquals(State.PENDING, start(plain).state());
    }

    @Test
    void theRolesOfADirectoryAreSealedIndependently() throws IOException {
        createLog();
        Files.createDirectories(directory.resolve("gateway/node1/cluster"));
        final Sealing controlPort = start(plain);
        final Sealing gateway = StoredSealing.open(plain, directory, Role.GATEWAY);

        start(plain).seal();
        controlPort.keys("test");
        gateway.keys("test");

        assertTrue(controlPort.isSealed());
        assertFalse(gateway.isSealed());
    }

    @Test
    void theCheckInsOfAGatewayThatHasRunAreSealedOnceItHasSeenTheLevel() {
        DataDirectory.markJournal(directory);
        final Sealing checkIns = checkInsOf(plain, directory);
        assertEquals(State.PENDING, checkIns.state());

        checkIns.seal();

        assertEquals(State.SEALED, checkInsOf(held, directory).state());
        assertEquals(
                State.ASSUMED, checkInsOf(plain, directory.resolve("wiped")).state());
    }

    @Test
    void theCallsOfInitAndOfARestoreAreSealedForANewGateway() {
        final Path data = directory.resolve("data");
        assertEquals(State.HELD, RoleSealing.ofCommand(held, data, REMOTE).state());
        assertTrue(RoleSealing.ofCommand(plain, data, REMOTE).isSealed());
        assertFalse(Files.exists(data));

        assertTrue(RoleSealing.ofRegistry(plain, data, REMOTE).isSealed());
        DataDirectory.markJournal(data);

        assertTrue(RoleSealing.ofRegistry(plain, data, REMOTE).isSealed());
        assertTrue(checkInsOf(plain, data).isSealed());
    }

    @Test
    void theCallsOfAnUpgradedGatewayAreSealedWithItsCheckIns() {
        DataDirectory.markJournal(directory);
        assertEquals(
                State.PENDING, RoleSealing.ofRegistry(plain, directory, REMOTE).state());

        checkInsOf(plain, directory).seal();

        assertTrue(RoleSealing.ofRegistry(held, directory, REMOTE).isSealed());
        assertTrue(RoleSealing.ofCommand(held, directory, REMOTE).isSealed());
    }

    @Test
    void onlyLiveKeysCountAndAnUnusableFileChangesNothing() throws IOException {
        final Sealing sealing = start(plain);
        final SealKeyFile file = new SealKeyFile(keyFile);
        final SealKey added = file.append();
        assertEquals(List.of(key.derive("test"), added.derive("test")), sealing.keys("test"));

        file.retire(key.fingerprint());
        assertEquals(List.of(added.derive("test")), sealing.keys("test"));

        Files.delete(keyFile);
        assertEquals(List.of(added.derive("test")), sealing.keys("test"));
        assertNotEquals(sealing.keys("test"), sealing.keys("other"));
    }

    /** The vector of docs/spec/links.md. */
    @Test
    void aDerivedKeyIsAsSpecified() {
        final SealKey specified = SealKey.parse("000102030405060708090a0b0c0d0e0f");

        assertEquals(
                "591a50a231f4b151c8659bb8ce8979f297458c55ff8a8fbc05669f34254dbdb0",
                HexFormat.of().formatHex(specified.derive("control").getEncoded()));
    }

    private Sealing start(final Configuration configuration) {
        return StoredSealing.open(configuration, directory, Role.SEQUENCER);
    }

    private static Sealing checkInsOf(final Configuration configuration, final Path data) {
        return RoleSealing.ofCheckIns(Plan.of(Preset.GATEWAY, configuration, data), REMOTE);
    }

    private void createLog() throws IOException {
        Files.createDirectories(directory.resolve("sequencer/node1/cluster"));
    }
}
