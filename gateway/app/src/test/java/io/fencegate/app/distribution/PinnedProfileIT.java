package io.fencegate.app.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.testsupport.Shell;
import io.fencegate.tuning.cpu.CpuList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The pinned profile from an unpacked tar.gz, used by other processes. */
@Tag("system")
@Timeout(600)
class PinnedProfileIT {
    private static final int LINES = Boolean.getBoolean("tests.full") ? 1_000_000 : 50_000;
    private static final long TIMEOUT_SECONDS = 240;

    @TempDir
    private Path directory;

    @Test
    @Tag("full")
    void aFileIsWrittenFencedReadBackAndVerified() throws Exception {
        assumeTrue(Runtime.getRuntime().availableProcessors() > 1, "needs two cores");
        Files.write(
                directory.resolve("input"),
                IntStream.range(0, LINES).mapToObj(i -> "order " + i).toList());
        try (Shell shell = Shell.open(
                directory,
                directory.resolve("tools"),
                Map.of("FENCEGATE_CACHE", "", "XDG_STATE_HOME", directory.toString()))) {
            shell.run(
                    "tar xzf '" + Packages.tarball() + "'; PATH=$PATH:$PWD/" + Packages.name() + "/bin",
                    TIMEOUT_SECONDS);
            final List<String> printed = shell.run("""
                    fencegate up --profile pinned --nodes 1 >ready 2>log &
                    until grep -qs READY ready; do kill -0 $!; sleep 0.1; done
                    T=$(fencegate acquire orders --ttl 1h 2>>log)
                    fencegate write orders --ticket "$T" <input 2>>log | grep -c ^ACCEPTED
                    fencegate revoke orders >>log 2>&1
                    fencegate write orders --ticket "$T" <input 2>stale || echo "exit $?"
                    fencegate read orders --all >output 2>>log
                    grep -hs -e ^Name: -e ^Cpus_allowed_list: /proc/$!/task/*/status >threads || true
                    kill $!; wait $!
                    fencegate audit --verify fencegate >audit 2>&1
                    """, TIMEOUT_SECONDS);
            assertEquals(List.of(Integer.toString(LINES), "exit 1"), printed);
        }
        assertTrue(text("stale").contains("STALE_TOKEN"), text("stale"));
        assertEquals(-1, Files.mismatch(directory.resolve("input"), directory.resolve("output")));
        assertTrue(text("audit").contains("writesAccepted=" + LINES), text("audit"));
        assertOnlyTheEventLoopHasItsCore();
    }

    private void assertOnlyTheEventLoopHasItsCore() throws IOException {
        final Matcher printed =
                Pattern.compile("affinities verified: eventLoopCore=(\\d+)").matcher(text("log"));
        assertTrue(printed.find(), text("log"));
        final int core = Integer.parseInt(printed.group(1));
        final List<String> onThatCore = Pattern.compile("Name:\t(.*)\nCpus_allowed_list:\t(.*)")
                .matcher(text("threads"))
                .results()
                .filter(thread -> CpuList.parse(thread.group(2)).contains(core))
                .map(thread -> thread.group(1) + " " + thread.group(2))
                .toList();
        assertEquals(List.of("gate-line " + core), onThatCore);
        assertTrue(text("threads").contains("C2 Compiler"), text("threads"));
    }

    private String text(final String file) throws IOException {
        return Files.readString(directory.resolve(file));
    }
}
