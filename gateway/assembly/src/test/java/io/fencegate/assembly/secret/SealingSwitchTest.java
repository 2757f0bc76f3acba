package io.fencegate.assembly.secret;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.secret.StoredSealing.Role;
import io.fencegate.transport.link.Sealing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Takes a host through random restarts, downgrades, held levels and wiped disks during an upgrade. It must accept 0.5.0
 * for as long as that may share its cluster, and never once the cluster is sealed. Nothing here opens a socket.
 */
final class SealingSwitchTest {
    private static final int STEPS = 30;
    private static final String SEQUENCER = "0=192.0.2.1:9000";

    @TempDir
    private Path root;

    private Configuration plain;
    private Path directory;
    private Sealing node;

    /** Another user of the directory in the same process, such as the proxy. */
    private Sealing beside;

    private boolean isSealedForGood;
    private boolean mayBeShared;

    private enum Step {
        RESTART,
        RESTART_HELD,
        RESTART_WITHOUT_KEY,
        GO_BACK_AND_UPGRADE,
        WIPE,
        RAISE_LEVEL
    }

    static LongStream seeds() {
        return LongStream.range(0, 12);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aHostIsSealedFromTheEndOfTheUpgradeForGood(final long seed) throws IOException {
        SealKeyFile.create(root.resolve("key"));
        plain = Configuration.of(Settings.all(), List.of())
                .with(Map.of(Settings.SEAL_KEY_FILE, root.resolve("key").toString()), "test");
        directory = root.resolve("upgraded");
        createLog();
        mayBeShared = true;
        start(false);
        final Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        final List<Step> steps = new ArrayList<>();
        while (steps.size() < STEPS) {
            steps.add(Step.values()[random.nextInt(Step.values().length)]);
            take(steps.getLast(), steps.size());
            beside.keys("test");

            final boolean mustSeal = isSealedForGood || !mayBeShared;
            assertEquals(mustSeal, node.isSealed(), steps::toString);
            assertEquals(mustSeal, beside.isSealed(), steps::toString);
            assertEquals(
                    mustSeal,
                    RoleSealing.ofRegistry(plain, directory, SEQUENCER).isSealed(),
                    steps::toString);
            assertEquals(isSealedForGood, node.state() == Sealing.State.SEALED, steps::toString);
        }
    }

    private void take(final Step step, final int number) throws IOException {
        switch (step) {
            case RESTART -> start(false);
            case RESTART_HELD -> start(true);
            case RESTART_WITHOUT_KEY -> {
                if (isSealedForGood) {
                    assertThrows(
                            AssemblyException.class,
                            () -> StoredSealing.open(plain, Optional.empty(), directory, Role.SEQUENCER));
                }
            }
            case GO_BACK_AND_UPGRADE -> {
                start(true);
                start(false);
            }
            case WIPE -> {
                directory = root.resolve("empty" + number);
                isSealedForGood = false;
                mayBeShared = false;
                start(false);
            }
            case RAISE_LEVEL -> {
                node.seal();
                isSealedForGood = true;
            }
            default -> throw new AssertionError(step);
        }
    }

    private void start(final boolean isHeld) throws IOException {
        final Configuration settings =
                isHeld ? plain.with(Map.of(Settings.SEQUENCER_FEATURE_LEVEL, "7"), "test") : plain;
        node = StoredSealing.open(settings, directory, Role.SEQUENCER);
        beside = StoredSealing.open(settings, directory, Role.SEQUENCER);
        createLog();
        mayBeShared |= isHeld;
    }

    private void createLog() throws IOException {
        Files.createDirectories(directory.resolve("sequencer/node0/cluster"));
    }
}
