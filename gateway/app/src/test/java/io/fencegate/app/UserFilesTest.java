package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.address.LocalEndpoints;
import io.fencegate.client.error.NotReachableException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every text file that a user names is read within limits, and may be a pipe. */
@Tag("system")
@Tag("full")
class UserFilesTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "up --print-config --dir DIR --config FILE",
                "keygen --append FILE",
                "credentials FILE",
                "sequencer --dir DIR --set sequencer.credentials.file=FILE",
                "leases --dir DIR --sequencer 0=localhost:11999 --credentials FILE"
            })
    void aFileThatCannotBeTheRightOneIsRefusedWithTheCause(final String command) throws IOException {
        assertRefused(command, huge("huge"), "is too long");
        assertRefused(command, file("binary", "a=\0"), "is not text");
        assertRefused(command, directory, "is a directory");
        assertRefused(command, file("lines", "a\n".repeat(8 << 20)), "has too many lines|is too long");
        assertRefused(command, Path.of("/dev/zero"), "is too long|is a device");
    }

    @Test
    void textThatIsNoConfigurationGetsAShortMessage() throws IOException {
        final String command = "up --print-config --dir DIR --config FILE";

        assertRefused(command, file("table", numbers(99_000)), "more than 1000 settings");
        assertRefused(command, file("list", numbers(1000)), "and 980 more");
        assertRefused(command, file("repeated", numbers(1000).repeat(2)), "and 980 more");
        assertRefused(command, file("name", "x".repeat(15 << 20)), "name has more than 256 characters");
        assertRefused(command, file("value", "a=" + "x".repeat(15 << 20)), "more than 65536 characters");
        final String spaces = numbers(200).replace("\n", "=x" + " ".repeat(60_000) + "x\n");
        assertRefused(command, file("spaces", spaces), "and 180 more");
    }

    @Test
    void theClientLibraryRefusesAHugeEndpointsFileAndAPipe() throws Exception {
        final Path endpoints = huge("endpoints.properties");
        assertEquals(
                "The endpoints file is too long: file=" + endpoints + " lengthMax=1048576 bytes; check the path",
                endpointsRefusal());
        assertRefused("leases --dir DIR", endpoints, "is too long");

        Files.delete(endpoints);
        assertEquals(
                0, new ProcessBuilder("mkfifo", endpoints.toString()).start().waitFor());
        assertEquals("The endpoints file is a pipe or a device, not a file: file=" + endpoints, endpointsRefusal());
    }

    /** The key and the credentials are each needed by the sequencer and by the gateway. */
    @Test
    void aServerTakesItsFilesFromProcessSubstitution() throws Exception {
        final String dir = directory.toString();
        assertEquals(0, InProcess.run("keygen", dir + "/key").exitCode());
        assertEquals(
                0,
                InProcess.run("credentials", dir + "/users", "add", "ann", "--client", dir + "/login")
                        .exitCode());
        final String script = "exec 7< <(cat \"$0/users\") 8< <(cat \"$0/key\");"
                + " exec \"$@\" --config <(printf '%s.file=/dev/fd/%s\\n'"
                + " sequencer.credentials 7 gateway.credentials 7 seal.key 8)";
        final List<String> bash = List.of("bash", "-c", script, dir);

        try (Spawned up = Spawned.startUnder(bash, directory, Map.of(), "up", "--nodes=1", "--dir", dir)) {
            assertTrue(String.valueOf(up.line()).startsWith("READY"), up.err());
            final String login = "--credentials=" + dir + "/login";
            final String ticket = InProcess.run("acquire", "orders", "--ttl=1h", "--dir", dir, login)
                    .out()
                    .strip();
            final InProcess write =
                    InProcess.run(Map.of(), "x", "write", "orders", "--ticket", ticket, "--dir", dir, login);

            assertTrue(write.out().startsWith("ACCEPTED"), write.err());
            assertFalse(up.err().contains("cannot reload"), up.err());
        }
    }

    private void assertRefused(final String command, final Path file, final String cause) {
        final InProcess run = InProcess.run(Stream.of(command.split(" "))
                .map(word -> word.equals("DIR") ? directory.toString() : word.replace("FILE", file.toString()))
                .toArray(String[]::new));

        assertTrue(
                run.err().length() < 4096,
                () -> "length of the message: " + run.err().length());
        assertEquals(2, run.exitCode(), run.err());
        assertTrue(run.err().matches("(?s).*(" + cause + ").*"), run.err());
        assertTrue(run.err().contains(file.toString()), run.err());
    }

    private String endpointsRefusal() {
        return assertThrows(NotReachableException.class, () -> LocalEndpoints.read(directory))
                .getMessage();
    }

    private Path file(final String name, final String text) throws IOException {
        final Path file = Files.writeString(directory.resolve(name), text);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    private Path huge(final String name) throws IOException {
        final Path file = file(name, "");
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(3L << 30);
        }
        return file;
    }

    private static String numbers(final int count) {
        return IntStream.range(0, count).mapToObj(number -> number + "\n").collect(Collectors.joining());
    }
}
