package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The job of {@code lock} gets one SIGTERM, whichever processes the sender signals. */
@Tag("system")
@Timeout(120)
class LockSignalsTest {
    private static final int SIGHUP = 1;

    /** Prints the name of each signal, and waits for input that never comes. */
    private static final String JOB = """
        trap 'echo TERM' TERM
        trap 'echo HUP' HUP
        echo up
        while :; do read -r _; done
        """;

    @TempDir
    private static Path directory;

    private static Path system;
    private static Spawned up;

    /** The processes that a sender signals. */
    enum Target {
        LOCK,
        /** As {@code pkill java} does. */
        BOTH_JVMS,
        /** As a terminal and {@code timeout} do. */
        GROUP,
        /** As systemd does. */
        SERVICE
    }

    @BeforeAll
    static void startTheSystem() throws IOException {
        assumeFalse(IgnoredSignals.include(SIGHUP), "SKIPPED: SIGHUP is ignored here, as under nohup");
        system = directory.resolve("system");
        up = Spawned.start(directory, "up", "--nodes", "1", "--dir", system.toString());
        assertNotNull(up.line(), up.err());
    }

    @AfterAll
    static void stopTheSystem() {
        if (up != null) {
            up.close();
        }
    }

    @Test
    void theJobOfAStoppedServiceGetsOneSigterm() throws Exception {
        assertOneSigterm(Target.SERVICE, "env");
    }

    /** With {@code setsid}, the job leaves the process group. */
    @Tag("full")
    @ParameterizedTest
    @CsvSource({"LOCK, env", "BOTH_JVMS, env", "GROUP, env", "GROUP, setsid", "SERVICE, setsid"})
    void theJobGetsOneSigtermFromOtherSenders(final Target target, final String wrapper) throws Exception {
        assertOneSigterm(target, wrapper);
    }

    private static void assertOneSigterm(final Target target, final String wrapper) throws Exception {
        try (Spawned lock = lock(target + wrapper, wrapper, "sh", "-c", JOB)) {
            try {
                assertEquals("up", lock.line(), lock.err());
                assertNextSignalIsOurs(lock);

                terminate(target, lock);
                assertEquals("TERM", lock.line());
                assertNextSignalIsOurs(lock);
                assertNextSignalIsOurs(lock);

                lock.signal("TERM");
                assertEquals("TERM", lock.line(), "a second one is meant to abort the job");
            } finally {
                ProcessHandle.of(lock.pid()).stream()
                        .flatMap(ProcessHandle::descendants)
                        .forEach(ProcessHandle::destroyForcibly);
            }
        }
    }

    @Test
    void aWorkerWhoseShellExitsAtTheSigtermGetsNoSecondOne() throws Exception {
        final String script = "trap 'echo HUP' HUP; exec 3<&0; sh -c \"$0\" <&3 & while :; do wait; done";
        try (Spawned lock = lock("worker", "sh", "-c", script, JOB)) {
            assertEquals("up", lock.line(), lock.err());
            assertNextSignalIsOurs(lock);

            terminate(Target.SERVICE, lock);
            assertEquals("TERM", lock.line());
            assertNull(lock.line(), "the next signal is SIGKILL");
            assertEquals(143, lock.awaitExit(), lock.err());
        }
    }

    private static void assertNextSignalIsOurs(final Spawned lock) throws Exception {
        lock.signal("HUP");
        assertEquals("HUP", lock.line(), lock.err());
    }

    private static void terminate(final Target target, final Spawned lock) throws Exception {
        final ProcessHandle root = ProcessHandle.of(lock.pid()).orElseThrow();
        final Stream<Long> others = switch (target) {
            case LOCK, GROUP -> Stream.empty();
            case BOTH_JVMS -> root.children().map(ProcessHandle::pid);
            case SERVICE -> root.descendants().map(ProcessHandle::pid).sorted();
        };
        final String pids = Stream.concat(Stream.of(target == Target.GROUP ? -lock.pid() : lock.pid()), others)
                .map(String::valueOf)
                .collect(Collectors.joining(" "));
        new ProcessBuilder("sh", "-c", "kill -s TERM -- " + pids).start().waitFor();
    }

    /** Starts {@code lock} as the leader of a process group. */
    private static Spawned lock(final String name, final String... command) throws IOException {
        final String[] args = Stream.concat(
                        Stream.of("lock", name, "--grace=1s", "--dir=" + system, "--"), Stream.of(command))
                .toArray(String[]::new);
        return Spawned.startUnder(List.of("setsid"), directory, Map.of(), args);
    }
}
