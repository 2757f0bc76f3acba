package io.fencegate.assembly.secret;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.report.RecordingListener;
import io.fencegate.core.grant.SealKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A file of keys, over the life of a key. */
class SealKeyFileTest {
    private static final String ONE = "000102030405060708090a0b0c0d0e0f";
    private static final String TWO = "101112131415161718191a1b1c1d1e1f";

    @TempDir
    private Path directory;

    @Test
    void aKeyIsAddedBehindTheOthersAndRetiredInItsPlace() throws IOException {
        final Path path = directory.resolve("seal.key");
        final SealKey first = SealKeyFile.create(path);
        final SealKeyFile file = new SealKeyFile(path);
        final SealKey second = file.append();
        assertEquals(fingerprints(first, second), fingerprints(file.live()));
        assertEquals(fingerprints(first, second), fingerprints(file.all()));

        file.retire(first.fingerprint());
        assertEquals(fingerprints(second), fingerprints(file.live()));
        assertEquals(fingerprints(first, second), fingerprints(file.all()));
        final String text = Files.readString(path);
        assertTrue(text.matches("[0-9a-f]{32} retired\n[0-9a-f]{32}\n"), "two lines");
        file.retire(first.fingerprint());
        assertEquals(text, Files.readString(path), "retired once");

        final AssemblyException last = assertThrows(AssemblyException.class, () -> file.retire(second.fingerprint()));
        assertTrue(last.getMessage().contains("cannot retire the last key"), last.getMessage());
        final AssemblyException unknown = assertThrows(AssemblyException.class, () -> file.retire(4711));
        assertTrue(unknown.getMessage().contains("fingerprint=0000000000001267"), unknown.getMessage());
        assertEquals(text, Files.readString(path));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(path)));
        try (Stream<Path> entries = Files.list(directory)) {
            assertEquals(List.of(path), entries.toList(), "nothing is left beside it");
        }
    }

    @Test
    void aRetiredKeyComesBeforeTheOthersWhereverItStands() throws IOException {
        final SealKeyFile file = write("\n  " + ONE + "\n\n" + TWO + "   retired  \n");
        assertEquals(fingerprints(SealKey.parse(ONE)), fingerprints(file.live()));
        assertEquals(fingerprints(SealKey.parse(TWO), SealKey.parse(ONE)), fingerprints(file.all()));
    }

    @Test
    void aFileBehindALinkIsChangedWhereItIs() throws IOException {
        final SealKeyFile file = write(ONE + "\n");
        final Path link = Files.createSymbolicLink(directory.resolve("link"), directory.resolve("key"));
        new SealKeyFile(link).append();
        assertEquals(2, file.live().size());
        assertTrue(Files.isSymbolicLink(link));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "\n\n",
                "nonsense",
                ONE + " retired",
                ONE + " gone",
                ONE + "0",
                ONE + "\n" + ONE,
                ONE + "\n" + ONE + " retired",
                ONE + "\nshort",
                "00000000000000000000000000000000"
            })
    void whatIsNoFileOfKeysIsRefusedWithoutShowingADigit(final String text) throws IOException {
        final SealKeyFile file = write(text);
        final AssemblyException refused = assertThrows(AssemblyException.class, file::all);
        assertEquals(FailureKind.INVALID, refused.kind());
        assertFalse(refused.getMessage().contains(ONE.substring(0, 8)), refused.getMessage());
        assertEquals(1, refused.getMessage().lines().count());
        assertThrows(AssemblyException.class, file::append);
        assertEquals(text, Files.readString(directory.resolve("key")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"rw-rw----", "rw----r--", "rwx------", "rw--w----"})
    void othersThanItsOwnerMayNotUseIt(final String permissions) throws IOException {
        final SealKeyFile file = write(ONE);
        Files.setPosixFilePermissions(directory.resolve("key"), PosixFilePermissions.fromString(permissions));
        final AssemblyException refused = assertThrows(AssemblyException.class, file::live);
        assertTrue(refused.getMessage().contains("chmod 600"), refused.getMessage());
    }

    @Test
    void theGroupMayWriteToItOnlyWhereItCouldReplaceIt() throws IOException {
        final SealKeyFile file = write(ONE);
        Files.setAttribute(directory.resolve("key"), "unix:mode", 0660);
        for (final int mode : List.of(0770, 02750, 03770)) {
            Files.setAttribute(directory, "unix:mode", mode);
            assertThrows(AssemblyException.class, file::live);
        }

        Files.setAttribute(directory, "unix:mode", 02770);
        assertEquals(1, file.live().size());
        Files.setAttribute(directory.resolve("key"), "unix:mode", 0664);
        assertThrows(AssemblyException.class, file::live);
    }

    @Test
    void rotationKeepsGroupAccessAndComments() throws IOException {
        final SealKeyFile file = write("\ufeff# first key\r\n" + ONE + "\r\n");
        final Path path =
                Files.setPosixFilePermissions(directory.resolve("key"), PosixFilePermissions.fromString("r--r-----"));
        file.append();
        file.retire(SealKey.parse(ONE).fingerprint());

        assertEquals("r--r-----", PosixFilePermissions.toString(Files.getPosixFilePermissions(path)));
        assertEquals(
                List.of("# first key", ONE + " retired"),
                Files.readAllLines(path).subList(0, 2));
        assertEquals(1, file.live().size());
    }

    @Test
    void aFileThatIsNotThereIsNotMade() {
        final SealKeyFile file = new SealKeyFile(directory.resolve("key"));
        assertThrows(AssemblyException.class, file::live);
        assertThrows(AssemblyException.class, file::append);
        assertFalse(Files.exists(directory.resolve("key")));
    }

    @Test
    void aGatewaysUserHearsOnceOfOtherKeysAndOfEachFailure() throws IOException {
        final SealKeyFile file = write(ONE);
        final RecordingListener listener = new RecordingListener();
        final LoggingKeySource told = new LoggingKeySource(file::live, listener);
        told.read();
        assertEquals(List.of(), listener.events());

        Files.delete(directory.resolve("key"));
        assertThrows(AssemblyException.class, told::read);
        assertThrows(AssemblyException.class, told::read);
        write(ONE + "\n" + TWO);
        told.read();
        told.read();

        final List<String> lines = listener.messages();
        assertEquals(2, lines.size(), lines::toString);
        assertTrue(lines.get(0).contains("keeps the current ones: no such key file"), lines.get(0));
        assertTrue(
                lines.get(1).endsWith(String.format(",%016x", SealKey.parse(TWO).fingerprint())), lines.get(1));

        final String one = String.format("%016x", SealKey.parse(ONE).fingerprint());
        final String two = String.format("%016x", SealKey.parse(TWO).fingerprint());
        assertTrue(lines.get(1).contains(" added=" + two + " retired= "), lines.get(1));
        file.retire(SealKey.parse(ONE).fingerprint());
        told.read();
        assertEquals(
                "the gateway reloaded its seal keys: added= retired=" + one + " fingerprints=" + two,
                listener.messages().getLast());
    }

    private SealKeyFile write(final String text) throws IOException {
        final Path path = directory.resolve("key");
        Files.writeString(path, text);
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
        return new SealKeyFile(path);
    }

    private static List<Long> fingerprints(final SealKey... keys) {
        return fingerprints(List.of(keys));
    }

    private static List<Long> fingerprints(final List<SealKey> keys) {
        return keys.stream().map(SealKey::fingerprint).toList();
    }
}
