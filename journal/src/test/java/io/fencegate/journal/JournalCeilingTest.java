package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.journal.disk.FileSystemKind;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.CeilingFile;
import io.fencegate.journal.fencelog.StoredCeiling;
import io.fencegate.journal.startup.WriterOrigin;
import io.fencegate.testsupport.MemoryTempDirFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A start applies the token ceiling unless it has recovered every acknowledged fence. A copy of the open journal stands
 * for what a crash leaves.
 */
class JournalCeilingTest {
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");
    private static final long CEILING = 1000;

    /** A release without ceilings demands a floor unless the whole origin file matches this. */
    private static final Pattern EARLIER_ORIGIN = Pattern.compile("inode ([^\n]+)\n(?:identity ([0-9a-f]{16})\n)?");

    private final JournalFixture fixture = new JournalFixture();

    @TempDir
    private Path temporary;

    private Path memory;
    private Path running;
    private Journal journal;
    private CeilingFile file;

    @BeforeEach
    void start() throws IOException {
        assumeTrue(Files.isWritable(SHARED_MEMORY)
                && FileSystemKind.below(SHARED_MEMORY).isMemory());
        memory = Files.createTempDirectory(SHARED_MEMORY, "ceiling-test");
        running = temporary.resolve("running");
        journal = JournalFixture.open(running);
        file = journal.createCeiling(memory);
        file.store(CEILING);
        acknowledge(1);
    }

    @AfterEach
    void stop() {
        if (journal != null) {
            journal.close();
        }
        if (memory != null) {
            IoUtil.delete(memory.toFile(), false);
        }
    }

    @Test
    void aKilledGatewayKeepsItsFencesAndGetsNoFloor() throws IOException {
        acknowledge(2);
        kill();

        assertEquals(0, floorAtStartOf(running));
        assertEquals(2, highestTokenIn(running));
        assertEquals(List.of(), list(memory));
    }

    @Test
    void aStartOfACopyLeavesTheOriginalItsWitness() throws IOException {
        final Path witness = witness();
        try (Journal copy = JournalFixture.open(crashImage())) {
            copy.createCeiling(memory);
        }

        assertEquals(List.of(witness), list(memory));
    }

    @Test
    void aWitnessWhoseCeilingIsGoneIsDeletedWithTheNextOne() throws IOException {
        final Path orphan = witness();
        kill();
        Files.delete(ceilingOf(running));

        journal = JournalFixture.open(running);
        journal.createCeiling(memory);

        assertFalse(Files.exists(orphan));
        assertEquals(List.of(witness()), list(memory));
    }

    @Test
    void anImportDeletesTheWitnessOnlyOnceTheSourceIsRetired() throws IOException {
        final Path witness = witness();
        kill();
        final JournalConfig member = JournalFixture.config(temporary.resolve("member"));
        final Consumer<JournalImport.Step> check =
                step -> assertEquals(step != JournalImport.Step.INSTALLED, Files.exists(witness), step.name());

        new JournalImport(running, member, check).run(Floor.NOTHING_LOST);

        assertEquals(List.of(), list(memory));
    }

    @Test
    void aLostFenceRaisesTheFloorWithoutAReboot() throws IOException {
        final Path crashed = crashImage();
        acknowledge(2);

        assertEquals(CEILING + 1, floorAtStartOf(crashed));
    }

    @Test
    void aRebootRaisesTheFloorForGoodAndKeepsTheIdentity() throws IOException {
        final Path crashed = crashImage();
        Files.delete(witness());

        assertEquals(CEILING + 1, floorAtStartOf(crashed));
        assertFalse(Files.exists(ceilingOf(crashed)));
        try (Journal again = Journal.open(JournalFixture.config(crashed), Floor.NOT_GIVEN, fixture)) {
            assertEquals(CEILING + 1, again.recovered().floor());
            assertEquals(journal.identity(), again.identity());
        }
        assertTrue(JournalVerifier.verify(crashed).isIntact());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 8, 23})
    void aWitnessOfAnotherJournalOrBootShowsNothing(final int offset) throws IOException {
        final Path crashed = crashImage();
        flip(witness(), offset);

        assertEquals(CEILING + 1, floorAtStartOf(crashed));
    }

    @Test
    void aRetiredCeilingRaisesNoFloor() throws IOException {
        journal.fenceLog().sync();
        file.store(0);
        final Path crashed = crashImage();
        Files.delete(witness());

        assertEquals(0, floorAtStartOf(crashed));
    }

    @Test
    void aCleanStopSyncsTheFencesAndLeavesNeitherFile() throws IOException {
        final Journal stopped = journal;
        journal = null;
        stopped.close();

        assertEquals(stopped.fenceLog().appendedOffset(), stopped.fenceLog().syncedOffset());
        assertFalse(Files.exists(ceilingOf(running)));
        assertEquals(List.of(), list(memory));
        assertEquals(0, floorAtStartOf(running));
    }

    @Test
    void aReleaseWithoutCeilingsNeedsAFloorUntilACleanStop() throws IOException {
        final JournalDirectory directory = new JournalDirectory(running);
        final Path origin = directory.writerOrigin();
        assertFalse(EARLIER_ORIGIN.matcher(Files.readString(origin)).matches());
        assertTrue(WriterOrigin.of(directory).isOriginal());

        WriterOrigin.of(directory).renew();
        assertFalse(EARLIER_ORIGIN.matcher(Files.readString(origin)).matches());

        journal.close();
        journal = null;
        assertTrue(EARLIER_ORIGIN.matcher(Files.readString(origin)).matches());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 17, 2047, 2048, 2065})
    void oneDamagedCopyIsHarmless(final int offset) throws IOException {
        final Path crashed = crashImage();
        Files.delete(witness());
        flip(ceilingOf(crashed), offset);

        assertEquals(CEILING + 1, floorAtStartOf(crashed));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2048})
    void theHigherCopyAppliesAfterATornWrite(final int staleOffset) throws IOException {
        final byte[] before = Files.readAllBytes(ceilingOf(running));
        file.store(2 * CEILING);
        final Path crashed = crashImage();
        final byte[] torn = Files.readAllBytes(ceilingOf(crashed));
        System.arraycopy(before, staleOffset, torn, staleOffset, 2048);
        Files.write(ceilingOf(crashed), torn);

        assertEquals(
                2 * CEILING, StoredCeiling.read(new JournalDirectory(crashed)).token());
    }

    @Test
    void twoDamagedCopiesNeedTheOperatorsFloor() throws IOException {
        final Path crashed = crashImage();
        Files.write(ceilingOf(crashed), new byte[0]);
        WriterOrigin.of(new JournalDirectory(crashed)).renew();

        final String refusal = assertThrows(
                        FloorMissingException.class,
                        () -> Journal.open(JournalFixture.config(crashed), Floor.NOT_GIVEN, fixture))
                .getMessage();
        assertTrue(refusal.contains("token ceiling is damaged"), refusal);
        assertThrows(
                FloorMissingException.class,
                () -> JournalImport.run(crashed, JournalFixture.config(temporary.resolve("member")), Floor.NOT_GIVEN));
        try (Journal repaired = Journal.open(JournalFixture.config(crashed), new Floor(7), fixture)) {
            assertEquals(7, repaired.recovered().floor());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anImportAppliesTheCeilingOnlyAfterAReboot(final boolean isRebooted) throws IOException {
        final Path crashed = crashImage();
        if (isRebooted) {
            Files.delete(witness());
        }
        final JournalConfig member = JournalFixture.config(temporary.resolve("member"));
        JournalImport.run(crashed, member, Floor.NOTHING_LOST);

        try (Journal imported = Journal.resume(member, fixture)) {
            assertEquals(isRebooted ? CEILING + 1 : 0, imported.recovered().floor());
        }
    }

    @Test
    void aCheckpointDoesNotHideTheEndOfTheFenceLog() throws IOException {
        journal.sync();
        JournalCheckpoint.write(running, 0);

        assertEquals(0, floorAtStartOf(crashImage()));
    }

    @Test
    void aFullFenceLogFileIsReportedUntilItIsSynced() {
        for (int token = 2; !journal.fenceLog().hasUnsyncedFile(); token++) {
            acknowledge(token);
        }
        journal.fenceLog().sync();

        assertFalse(journal.fenceLog().hasUnsyncedFile());
    }

    @Test
    void aWitnessMustBeInMemory() {
        final Path other = temporary.resolve("other");
        try (Journal second = JournalFixture.open(other)) {
            final IOException refusal = assertThrows(IOException.class, () -> second.createCeiling(Path.of("/proc")));

            assertTrue(refusal.getMessage().contains("not on a tmpfs"), refusal.getMessage());
            assertFalse(Files.exists(ceilingOf(other)));
        }
    }

    @Test
    void theWitnessOfATestsJournalEndsWithItsTemporaryDirectory() throws IOException {
        final Path witness;
        try (MemoryTempDirFactory factory = new MemoryTempDirFactory()) {
            final Path directory = factory.createTempDirectory(null, null);
            try (Journal other = JournalFixture.open(directory)) {
                other.createCeiling(SHARED_MEMORY);
                witness = StoredCeiling.read(new JournalDirectory(directory)).witness();
                Files.delete(ceilingOf(directory));
            } finally {
                IoUtil.delete(directory.toFile(), false);
            }
            try (MemoryTempDirFactory unrelated = new MemoryTempDirFactory()) {
                Files.delete(unrelated.createTempDirectory(null, null));
            }
            assertTrue(Files.exists(witness));
        }

        assertFalse(Files.exists(witness));
    }

    @Test
    void theGoldenBytesAreRead() throws IOException {
        final Path directory = Files.createDirectory(temporary.resolve("golden"));
        final byte[] copy = HexFormat.of()
                .parseHex("b22a0a9d2b00000046454e4345434c310104000000010000"
                        + "2f6465762f73686d2f66656e6365676174652d7769746e6573732d30313233343536373839616263646566");
        Files.write(ceilingOf(directory), Arrays.copyOf(copy, 4096));

        assertEquals(
                new StoredCeiling(1_099_511_628_801L, Path.of("/dev/shm/fencegate-witness-0123456789abcdef")),
                StoredCeiling.read(new JournalDirectory(directory)));
    }

    private void acknowledge(final long token) {
        fixture.appendLogged(journal, 0, "orders", token);
        file.witness(journal.fenceLog().appendedOffset());
    }

    private Path crashImage() throws IOException {
        final Path image = temporary.resolve("crashed");
        try (Stream<Path> paths = Files.walk(running)) {
            for (final Path path : paths.toList()) {
                if (!path.endsWith("writer.lock")) {
                    Files.copy(path, image.resolve(running.relativize(path)));
                }
            }
        }
        return image;
    }

    /** Leaves the journal and its witness in place, as {@code kill -9} does. */
    private void kill() throws IOException {
        final Path image = crashImage();
        final Path witness = witness();
        final byte[] witnessed = Files.readAllBytes(witness);
        journal.close();
        journal = null;
        IoUtil.delete(running.toFile(), false);
        Files.move(image, running);
        Files.write(witness, witnessed);
    }

    private long floorAtStartOf(final Path directory) {
        try (Journal started = JournalFixture.open(directory)) {
            return started.recovered().floor();
        }
    }

    private static long highestTokenIn(final Path directory) {
        final long[] fence = new long[1];
        try (JournalReader reader = JournalReader.open(directory)) {
            reader.poll(record -> fence[0] = Math.max(fence[0], record.token()), 100);
        }
        return fence[0];
    }

    private Path witness() {
        return StoredCeiling.read(new JournalDirectory(running)).witness();
    }

    private static Path ceilingOf(final Path directory) {
        return new JournalDirectory(directory).ceiling();
    }

    private static List<Path> list(final Path directory) throws IOException {
        try (Stream<Path> paths = Files.list(directory)) {
            return paths.toList();
        }
    }

    private static void flip(final Path path, final int offset) throws IOException {
        final byte[] bytes = Files.readAllBytes(path);
        bytes[offset] ^= 1;
        Files.write(path, bytes);
    }
}
