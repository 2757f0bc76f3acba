package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.FencedMutex;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.sequencer.Level4Sequencer;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Below feature level 5 the sequencer refuses a release with a delay, and the client keeps the minimum by itself. */
@Tag("system")
@Tag("full")
@Timeout(300)
@Tag("jdk")
class MinimumHoldUpgradeTest {
    private static final Queue<String> FAILURES = new ConcurrentLinkedQueue<>();

    @TempDir
    private static Path directory;

    private static Level4Sequencer sequencer;

    @BeforeAll
    static void start() {
        sequencer = Level4Sequencer.launch(directory, (member, reason, message, cause) -> FAILURES.add(message));
    }

    @AfterAll
    static void stop() {
        sequencer.close();
        assertEquals(List.of(), List.copyOf(FAILURES));
    }

    @Test
    void aConnectionReleasesWhenTheMinimumHasPassed() throws Exception {
        final Duration minimum = Duration.ofSeconds(1);
        try (FencegateConnection other = FencegateConnection.connect(sequencer.url())) {
            try (FencegateConnection gate = FencegateConnection.connect(sequencer.url())) {
                final FencedMutex job = gate.mutex("java", Duration.ofHours(2));
                final long startNs = System.nanoTime();
                job.withMinimumHold(minimum).acquire().close();
                other.mutex("java").acquire().close();
                assertTrue(System.nanoTime() - startNs >= minimum.toNanos());

                job.withMinimumHold(Duration.ofHours(1)).acquire().close();
                assertEquals(Optional.empty(), job.tryAcquire(Duration.ZERO));
            }
            assertEquals(Optional.empty(), other.mutex("java").tryAcquire(Duration.ZERO));
        }
        final String leases = call("leases", "java", "--json").out();
        assertTrue(leases.matches("(?s).*\"remainingMs\":7\\d{6}\\b.*"), leases);
    }

    @Test
    void aMinimumHoldAboveTheTtlEndsWithARenewal() throws Exception {
        try (Spawned lock = lock("long", "30s", "true", "--hold-at-least", "1h")) {
            assertEquals(0, lock.awaitExit(), lock.err());
        }
        final String leases = call("leases", "long", "--json").out();
        assertTrue(leases.matches("(?s).*\"remainingMs\":3\\d{6}\\b.*"), leases);
    }

    @Test
    void aMinimumHoldBelowTheTtlEndsWithARelease() throws Exception {
        try (Spawned lock = lock("brief", "1h", "echo ran", "--hold-at-least", "3s")) {
            assertEquals("ran", lock.line(), lock.err());
            assertEquals(0, lock.awaitExit(), lock.err());
        }
        assertEquals(0, call("acquire", "brief", "--wait", "0s").exitCode());
    }

    @Test
    void aRevokeDuringTheWaitForTheMinimumLeavesTheProgramsExitCode() throws Exception {
        try (Spawned lock = lock("waiting", "1h", "echo ran; exit 7", "--hold-at-least", "30s")) {
            assertEquals("ran", lock.line(), lock.err());
            Await.slowlyUntil(() -> waitsForMinimum(lock), () -> "the wait for the minimum");
            assertEquals(0, call("revoke", "waiting").exitCode());

            assertEquals(7, lock.awaitExit(), lock.err());
            assertTrue(lock.err().contains("the lease ended after CMD exited"), lock.err());
            assertTrue(lock.err().contains("end=REVOKED"), lock.err());
        }
    }

    /** The wait prints nothing, so only the stack shows it. */
    private static boolean waitsForMinimum(final Spawned lock) throws IOException, InterruptedException {
        final Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        final Process dump = new ProcessBuilder(jcmd.toString(), Long.toString(lock.pid()), "Thread.print")
                .redirectErrorStream(true)
                .start();
        final String stacks = new String(dump.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, dump.waitFor(), stacks);
        return stacks.matches("(?s).*parkNanos\\S*\\s+at \\S+\\.MinimumHold\\.holdOn.*");
    }

    /** With these TTLs, the lease would be renewed for the minimum, left to expire, or released after a wait. */
    @ParameterizedTest
    @ValueSource(strings = {"30m", "61m", "2h"})
    void aMinimumHoldDoesNotHideARevokeBeforeTheProgramExits(final String ttl) throws Exception {
        try (Spawned lock = lock("unnoticed-" + ttl, ttl, "echo up; cat", "--hold-at-least", "1h")) {
            assertEquals("up", lock.line(), lock.err());
            assertEquals(0, call("revoke", "unnoticed-" + ttl).exitCode());
            lock.endInput();

            assertEquals(1, lock.awaitExit(), lock.err());
            assertTrue(lock.err().contains("LEASE_LOST: the lease ended before CMD exited"), lock.err());
        }
    }

    private static Spawned lock(final String resource, final String ttl, final String script, final String... options)
            throws IOException {
        final List<String> args = new ArrayList<>(List.of("lock", resource, "--ttl", ttl, "--url", sequencer.url()));
        args.addAll(List.of(options));
        args.addAll(List.of("--", "sh", "-c", script));
        return Spawned.start(directory, args.toArray(String[]::new));
    }

    private static InProcess call(final String... args) {
        final List<String> all = new ArrayList<>(List.of(args));
        all.addAll(List.of("--url", sequencer.url()));
        return InProcess.run(Map.of(), "", all.toArray(String[]::new));
    }
}
