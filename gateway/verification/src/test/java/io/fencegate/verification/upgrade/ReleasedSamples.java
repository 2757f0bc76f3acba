package io.fencegate.verification.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.process.LocalDeployment;
import io.fencegate.app.process.ServerProcess;
import io.fencegate.core.grant.Ticket;
import io.fencegate.verification.SharedClassData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/** Unpacks what a release stored, and runs this release's servers and commands on it. */
@ExtendWith(SharedClassData.class)
abstract class ReleasedSamples {
    @TempDir
    Path directory;

    LocalDeployment stage;

    private final String release;
    private final int fences;

    /** Takes the release's folder, and the capacity of the fence table that it recorded with. */
    ReleasedSamples(final String release, final int fences) {
        this.release = release;
        this.fences = fences;
    }

    @BeforeEach
    void openStage() {
        stage = LocalDeployment.open(directory, "unused");
    }

    @AfterEach
    void stop() {
        stage.close();
    }

    /**
     * Compares each column that the release printed; later ones may have been added. Those releases printed no gaps, and
     * none of the records that retention had kept.
     */
    void assertRecords(final String recorded, final Path journal, final String... options) throws IOException {
        final List<String> expected = Files.readAllLines(directory.resolve(recorded));
        final int columns = expected.get(0).split(",").length;
        final Stream<String> audit = Stream.of("audit", "--format=csv", journal.toString());
        final Programs.Result result =
                Programs.attempt("", Stream.concat(audit, Stream.of(options)).toArray(String[]::new));
        final boolean isWhole = expected.stream().anyMatch(line -> line.startsWith("1,"));
        assertEquals(isWhole ? 0 : 1, result.exitCode(), result.err());
        final long positionFirst = isWhole ? 1 : positionFirst(result.err());
        final List<String> found = result.out()
                .lines()
                .filter(line -> !line.contains(",gap,"))
                .filter(line -> line.startsWith("position,") || Long.parseLong(line.split(",")[0]) >= positionFirst)
                .map(line -> String.join(",", List.of(line.split(",", -1)).subList(0, columns)))
                .toList();

        assertEquals(expected, found, journal.toString());
        Programs.fencegate("", "audit", "--verify", journal.toString());
    }

    /** Returns the first position that retention has left, from an audit's notice. */
    private static long positionFirst(final String notices) {
        return Long.parseLong(notices.replaceFirst("(?s).*positionFirst=(\\d+).*", "$1"));
    }

    /** Repeats each recorded command, and compares each field that the release printed; others may have been added. */
    void assertOutputs(final String... options) throws IOException {
        final String recorded = Files.readString(directory.resolve("outputs.txt"));
        for (final String section : recorded.substring(2).split("\n\\$ ")) {
            final String command = section.lines().findFirst().orElseThrow();
            final String[] args = Stream.concat(Stream.of((command + " --json").split(" ")), Stream.of(options))
                    .toArray(String[]::new);
            final List<Map<String, Object>> expected = objects(section.lines().skip(1));
            // Release e52a50a0 did not list a kept resource before its first record.
            final List<Map<String, Object>> found =
                    objects(call("", args).lines().filter(line -> !line.startsWith("{\"resource\":\"marked\",")));

            assertFalse(expected.isEmpty(), command);
            assertEquals(expected.size(), found.size(), command);
            for (int i = 0; i < expected.size(); i++) {
                expected.get(i).remove("remainingMs");
                expected.get(i).remove("ageMs");
                // A bookmark also names the generation of the gateway that returned it.
                expected.get(i).remove("bookmark");
                found.get(i).keySet().retainAll(expected.get(i).keySet());
            }
            assertEquals(expected, found, command);
        }
    }

    private static List<Map<String, Object>> objects(final Stream<String> lines) {
        return lines.map(line -> new Yaml().<Map<String, Object>>load(line)).toList();
    }

    String upToTheEndOf(final String recorded) throws IOException {
        final List<String> rows = Files.readAllLines(directory.resolve(recorded));
        return "--to=" + rows.get(rows.size() - 1).split(",")[0];
    }

    static long token(final String ticket) {
        return Ticket.parse(ticket.strip()).token();
    }

    void assertRefused(final String verdict, final String input, final String... args) {
        final String output = Programs.fencegate(1, input, withServers(args));
        assertTrue(output.matches("(?s).*(" + verdict + ").*"), output);
    }

    void unpack(final String sample) throws IOException, InterruptedException {
        Programs.run(
                "tar",
                "xzf",
                "released/" + release + "/" + sample + ".tar.gz",
                "--no-same-owner",
                "-C",
                directory.toString());
    }

    ServerProcess up(final String... options) {
        final Stream<String> common =
                Stream.of("up", "--set=fences.capacity=" + fences, "--set=journal.segment.length=1m");
        return stage.startServer("up", Stream.concat(common, Stream.of(options)).toArray(String[]::new));
    }

    String ticket(final String resource) throws IOException {
        return Files.readString(directory.resolve(resource + ".ticket")).strip();
    }

    String call(final String input, final String... args) {
        return Programs.fencegate(input, withServers(args));
    }

    /** Returns the option with which a command finds the servers. */
    String serversOption() {
        return "--dir=" + directory;
    }

    private String[] withServers(final String... args) {
        return Stream.concat(Stream.of(args), Stream.of(serversOption())).toArray(String[]::new);
    }
}
