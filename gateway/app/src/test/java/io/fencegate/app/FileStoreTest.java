package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.app.exec.UserCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands of the file store never replace a good version by accident. */
@Tag("system")
@Timeout(120)
class FileStoreTest {
    @TempDir
    private Path directory;

    private Path store;

    @BeforeEach
    void publishAGoodVersion() throws IOException {
        store = Files.createDirectory(directory.resolve("store"));
        assertEquals(0, file("put", "--token", "1", "--", "printf", "good").exitCode());
    }

    @ParameterizedTest
    @CsvSource({"exit 1, 1", "echo half; exit 7, 7", "echo half; kill -9 $$, 137", "exec >&-; exit 3, 3"})
    void aCommandThatFailsPublishesNothing(final String script, final int exitCode) {
        final InProcess put = file("put", "--token", "2", "--json", "--", "sh", "-c", script);

        assertEquals(exitCode, put.exitCode(), put.err());
        assertTrue(put.out().startsWith("{\"verdict\":\"COMMAND_FAILED\""), put.out());
        assertEquals("good", file("get").out());
    }

    @ParameterizedTest
    @CsvSource({
        "--, 2, CMD is missing",
        "true, 2, put -- before a program",
        "--file /dev/null -- true, 2, not both",
        "--file /dev/null, 2, not a readable regular file",
        "--keep 0 -- true, 2, --keep 0",
        "-- ./no-such-program, 127, CMD was not found",
        "-- /dev/null, 126, CMD is not executable"
    })
    void aMistakenPutDoesNotEvenRaiseTheFence(final String arguments, final int exitCode, final String message) {
        final InProcess put = file("put", ("--token 2 " + arguments).split(" "));

        assertEquals(exitCode, put.exitCode(), put.err());
        assertTrue(put.err().contains(message), put.err());
        assertEquals("good", file("get", "--token", "1").out());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            value = {
                "false | \"$@\" # 2 # good",
                "(echo half; false) | \"$@\" # 2 # good",
                "printf new >input && \"$@\" <input # 0 # new"
            })
    void standardInputIsPublishedOnlyFromAFile(final String script, final int exitCode, final String content)
            throws Exception {
        try (Spawned put = Spawned.startUnder(
                List.of("sh", "-c", "cd \"$0\" && " + script, directory.toString()),
                directory,
                Map.of(),
                arguments("put", "--token", "2"))) {
            assertEquals(exitCode, put.awaitExit(), put.err());
        }
        assertEquals(content, file("get").out());
    }

    @Test
    void aStaleHolderDoesNotRunItsCommand() {
        final Path ran = directory.resolve("ran");
        file("get", "--token", "2");

        assertEquals(
                1, file("put", "--token", "1", "--", "touch", ran.toString()).exitCode());
        assertTrue(Files.notExists(ran));
    }

    /** The child writes once its parent is gone, which is before a new JVM has begun to read. */
    @ParameterizedTest
    @ValueSource(strings = {"e", "\\351"})
    void outputThatAChildWritesAfterTheCommandHasExitedIsPublishedToo(final String argumentByte) throws Exception {
        final String program = "(while kill -0 $$ 2>/dev/null; do :; done; seq 200000) &";

        try (Spawned put = Spawned.startUnder(
                List.of("sh", "-c", "exec \"$@\" \"$(printf \"$0\")\"", argumentByte),
                directory,
                Map.of("JDK_JAVA_OPTIONS", UserCommand.JVM_FLAG),
                arguments("put", "--token", "1", "--", "sh", "-c", program))) {
            assertEquals(0, put.awaitExit(), put.err());
        }
        assertEquals(200_000, file("get").out().lines().count());
    }

    @Test
    void keptVersionsCanBeListedAndPrinted() {
        file("put", "--token", "2", "--keep", "2", "--", "echo", "--json", "--");
        file("put", "--token", "2");

        assertEquals(
                "version=2-1 bytes=10\nversion=2-2 bytes=0\n",
                file("versions").out().replaceAll(" modified=\\S+", ""));
        final String json = file("versions", "--json").out();
        assertTrue(
                json.contains("\"version\":\"2-1\",\"token\":2,\"tokenText\":\"2\",\"sequence\":1,\"bytes\":10,"),
                json);
        assertEquals("--json --\n", file("get", "--version", "2-1").out());
        assertEquals(1, file("get", "--version", "1-1").exitCode());
        assertEquals(2, file("get", "--version", "2").exitCode());
    }

    @Test
    void aNameThatIsNotInNfcIsPrintedEscapedWithAWarning() {
        final InProcess put = InProcess.run("file", "put", store.toString(), "cafe\u0301", "--token", "1");

        assertEquals("PUBLISHED resource=cafe\\u0301 token=1 sequence=1\n", put.out());
        assertTrue(put.err().contains("(NFC)"), put.err());
    }

    @Test
    void anEmptyDirectoryIsNoExistingStore() throws IOException {
        assertEquals("good", file("get", "--existing").out());
        store = Files.createDirectory(directory.resolve("empty"));

        assertEquals(2, file("put", "--token", "1", "--existing").exitCode());
        assertEquals(2, file("versions", "--existing").exitCode());
        assertEquals(1, file("versions").exitCode());
    }

    @Test
    void aMountPointThatHasLostItsVolumeRefusesAStaleToken() throws Exception {
        final String point =
                Files.createDirectory(directory.resolve("mount point")).toString();
        final Process probe = new ProcessBuilder("sh", "-c", "unshare -m mount -t tmpfs volume \"$0\"", point).start();
        assumeTrue(probe.waitFor() == 0, "SKIPPED: nothing can be mounted here");
        final String script = """
                mount -t tmpfs volume "$0" && "$@" --token 2 -- echo new && umount "$0" && "$@" --token 1 -- echo stale
                """;

        try (Spawned puts = Spawned.startUnder(
                List.of("unshare", "-m", "sh", "-c", script, point),
                directory,
                Map.of("XDG_STATE_HOME", directory.toString()),
                "file",
                "put",
                point,
                "report")) {
            assertEquals("PUBLISHED resource=report token=2 sequence=1", puts.line(), puts.err());
            assertNull(puts.line());
            assertEquals(2, puts.awaitExit());
            assertTrue(puts.err().contains("the store's volume is not mounted"), puts.err());
        }
    }

    private InProcess file(final String command, final String... arguments) {
        return InProcess.run(arguments(command, arguments));
    }

    private String[] arguments(final String command, final String... rest) {
        return Stream.concat(Stream.of("file", command, store.toString(), "report"), Stream.of(rest))
                .toArray(String[]::new);
    }
}
