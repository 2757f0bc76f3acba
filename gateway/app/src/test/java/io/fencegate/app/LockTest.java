package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.grant.Ticket;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs that run under a lease: they get it, they lose it, and they are ended for it. */
@Tag("system")
@Timeout(300)
class LockTest {
    /** Says on standard output that it runs, and goes on until it is told to end. */
    private static final String PATIENT = "echo up; while :; do sleep 0.1; done";

    /** Prints the id of an orphan that ignores SIGTERM and has its own session and an empty environment. */
    private static final String DAEMON = "(trap '' TERM; setsid env -i sleep 1000 >/dev/null & echo $!); ";

    @TempDir
    private static Path directory;

    private static Path system;
    private static Spawned up;

    @BeforeAll
    static void startTheSystem() throws IOException {
        system = directory.resolve("system");
        up = Spawned.start(directory, "up", "--nodes", "1", "--dir", system.toString());
        assertNotEquals(null, up.line(), up.err());
    }

    @AfterAll
    static void stopTheSystem() {
        up.close();
    }

    @Test
    void aProgramHasTicketAndTokenAndItsExitCodeIsOurs() throws Exception {
        try (Spawned lock = lock("exits", "30s", "echo $FENCEGATE_TOKEN; echo $FENCEGATE_TICKET; exit 7")) {
            final String token = lock.line();
            final String ticket = lock.line();

            assertEquals(7, lock.awaitExit(), lock.err());
            assertEquals("exits", Ticket.parse(ticket).resource());
            assertEquals(token, Long.toString(Ticket.parse(ticket).token()));
        }
        final InProcess free = call("acquire", "exits", "--wait", "0s");
        assertEquals(0, free.exitCode(), "the lease was released: " + free.err());
    }

    @Test
    void programsShareASemaphoreAndLeasesShowsWhoWaits() throws Exception {
        final String work = "echo $FENCEGATE_SLOT; while :; do sleep 0.1; done";
        try (Spawned zero = permit("first", work)) {
            assertEquals("0", zero.line());
            try (Spawned one = permit("second", work)) {
                assertEquals("1", one.line());
                assertEquals(1, call("permits", "pool", "1", "--wait", "0s").exitCode());
                assertEquals(
                        "semaphore=pool permits=1 slots=2",
                        call("permits", "pool").out().strip());
                assertEquals(
                        "semaphore=pool permits=2 slots=2",
                        call("permits", "pool", "2").out().strip());
                assertTrue(refusalOfPermit(3).contains("PERMITS_MISMATCH"));
                assertTrue(refusalOfPermit(2).contains("all permits are taken"));
                assertTheWaitersAreShownAndServed(work);
            }
        }
    }

    private static void assertTheWaitersAreShownAndServed(final String work) throws Exception {
        try (Spawned head = permit("third", work)) {
            Await.until(() -> call("leases", "pool/queue").out().contains("third"));
            try (Spawned next = permit("say \"four\"", work)) {
                Await.until(() -> call("leases", "pool/queue").out().contains("waiter 1"));
                assertTrue(call("leases", "pool/queue").out().strip().endsWith("\"say \\\"four\\\"\""));
                final String json = call("leases", "pool/queue", "--json").out();
                assertTrue(
                        json.contains("\"ageMs\":") && json.contains("\"connected\":true,\"label\":\"say \\\"four"),
                        json);

                assertEquals(0, call("revoke", "pool/1").exitCode());
                assertEquals("1", head.line());
                assertEquals(0, call("revoke", "pool/0").exitCode());
                assertEquals("0", next.line());
            }
        }
    }

    private static String refusalOfPermit(final int permits) {
        final InProcess refused =
                InProcess.run("lock", "pool", "--permits=" + permits, "--wait=0s", "--dir=" + system, "--", "/bin/sh");
        assertEquals(1, refused.exitCode(), refused.err());
        return refused.err();
    }

    private static Spawned permit(final String label, final String script) throws IOException {
        return Spawned.start(
                directory,
                "lock",
                "pool",
                "--permits=2",
                "--wait=5m",
                "--set=client.label=" + label,
                "--dir=" + system,
                "--",
                "sh",
                "-c",
                script);
    }

    @Test
    void aProgramIsGivenTheServersOfItsLockAndNoOthers() throws Exception {
        final String url = "fencegate:local?dir=" + system;
        final String script = "echo $FENCEGATE_URL ${FENCEGATE_CLIENT_GATEWAY_CHANNEL-unset}";
        final Map<String, String> caller =
                Map.of("FENCEGATE_URL", "fencegate+tls://another-cluster", "FENCEGATE_CLIENT_GATEWAY_CHANNEL", "");
        try (Spawned lock = Spawned.start(directory, caller, "lock", "url", "--url=" + url, "--", "sh", "-c", script)) {
            assertEquals(url + " unset", lock.line());
            assertEquals(0, lock.awaitExit(), lock.err());
        }
    }

    @Test
    void withoutAFenceThereIsNoTicketAndNoProgramAndTheLeaseIsReleased() throws Exception {
        final Path ran = directory.resolve("ran");
        try (DatagramSocket silent = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            final String address = "localhost:" + silent.getLocalPort();
            final String gateway = "--gateway=aeron:udp?endpoint=" + address + "|control=" + address;
            final InProcess acquire = call("acquire", "unfenced", "--ttl=1h", "--timeout=2s", gateway);
            final InProcess lock = InProcess.run(
                    "lock",
                    "unfenced",
                    "--ttl=1h",
                    "--timeout=2s",
                    gateway,
                    "--dir=" + system,
                    "--",
                    "/bin/touch",
                    ran.toString());

            for (final InProcess failed : List.of(acquire, lock)) {
                assertEquals(3, failed.exitCode(), failed.err());
                assertEquals("", failed.out());
                assertTrue(failed.err().contains("earlier holders could not be fenced"), failed.err());
            }
        }
        assertFalse(Files.exists(ran));
        assertEquals(0, call("acquire", "unfenced", "--wait=0s").exitCode());
    }

    /** A paused {@code lock} renews nothing, like one that is cut off. */
    @ParameterizedTest
    @ValueSource(strings = {"STOP", "KILL"})
    void theTreeHasEndedBeforeASuccessorGetsTheLeaseWhateverTheGrace(final String signal) throws Exception {
        final String name = "cut-off-" + signal;
        try (Spawned lock = lock(name, "6s", DAEMON + "sleep 1000", "--grace", "1h")) {
            final long daemon = Long.parseLong(lock.line());
            lock.signal(signal);
            try {
                assertEquals(0, call("acquire", name, "--wait=1m").exitCode());
                assertTrue(ProcessHandle.of(daemon).isEmpty());
            } finally {
                lock.kill();
            }
        }
    }

    /** The byte is ASCII or Latin-1, which take different ways into the program. */
    @ParameterizedTest
    @ValueSource(strings = {"e", "\\351"})
    void aProgramGetsTheArgumentsAndEnvironmentOfTheLaunchersCaller(final String lastByte) throws Exception {
        final Path work = Files.createTempDirectory(directory, "caller");
        final String script = """
            word=$(printf "caf$1"); launcher=$2; system=$3
            ln -s "$(command -v cat)" "$word"
            run() {
                env -i PATH="$PATH" JAVA_HOME="$JAVA_HOME" FENCEGATE_CACHE= LC_ALL=C version=mine a.b=c EMPTY= \\
                    "WORD=$word" "$word=1" JDK_JAVA_OPTIONS=-Da=b LONG="$(printf %0120000d 0)" "$@" \\
                    "./$word" /proc/self/environ /proc/self/cmdline "" @missing "$word.txt" 'a  b' -- --ttl 2>>err |
                    tr '\\0' '\\n' | grep -av '^FENCEGATE_[TU]' | LC_ALL=C sort
            }
            run >alone
            run "$launcher" lock bytes --dir "$system" -- >locked
            """;
        final ProcessBuilder caller = new ProcessBuilder(
                        "sh", "-c", script, "sh", lastByte, launcherIn(work).toString(), system.toString())
                .directory(work.toFile());
        caller.environment().put("JAVA_HOME", System.getProperty("java.home"));
        assertEquals(0, caller.start().waitFor());

        final String alone = Files.readString(work.resolve("alone"), StandardCharsets.ISO_8859_1);
        assertTrue(alone.contains("@missing\n") && alone.contains("a.b=c\n"), alone);
        assertEquals(
                alone,
                Files.readString(work.resolve("locked"), StandardCharsets.ISO_8859_1),
                Files.readString(work.resolve("err"), StandardCharsets.ISO_8859_1));
    }

    /** Installs the launcher as in a distribution, with this JVM's class path as its libraries. */
    private static Path launcherIn(final Path home) throws IOException {
        final Path root = Path.of(System.getProperty("root.directory"));
        Files.createSymbolicLink(home.resolve("tuning"), root.resolve("tuning"));
        final Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes()
                .put(
                        Attributes.Name.CLASS_PATH,
                        Stream.of(System.getProperty("java.class.path").split(":"))
                                .map(entry -> Path.of(entry).toUri().toString())
                                .collect(Collectors.joining(" ")));
        final Path jar = Files.createDirectory(home.resolve("lib")).resolve("class-path.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        return Files.copy(root.resolve("fencegate"), home.resolve("fencegate"), StandardCopyOption.COPY_ATTRIBUTES);
    }

    @Test
    void theLeaseIsRenewedWhileTheProgramRuns() throws Exception {
        try (Spawned lock = lock("kept", "3s", "sleep 6.5; kill -9 $$")) {
            assertEquals(128 + 9, lock.awaitExit(), lock.err());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMinimumHoldOutlivesAFailureOrASignalAndOthersSkipTheTick(final boolean isSignalled) throws Exception {
        final String name = "tick-" + isSignalled;
        try (Spawned first = lock(name, "30s", isSignalled ? PATIENT : "echo up; exit 7", "--hold-at-least", "1h")) {
            assertEquals("up", first.line(), first.err());
            if (isSignalled) {
                first.signal("TERM");
            }
            assertEquals(isSignalled ? 143 : 7, first.awaitExit(), first.err());
        }
        final String leases = call("leases", name, "--json").out();
        assertTrue(leases.matches("(?s).*\"remainingMs\":3\\d{6}\\b.*"), leases);
        try (Spawned late = lock(name, "30s", "echo ran", "--skip-if-held")) {
            assertEquals(0, late.awaitExit(), late.err());
            assertNull(late.line());
            assertEquals("", late.err());
        }
    }

    @Test
    void aMinimumHoldBelowTheTtlIsLeftToTheSequencer() throws Exception {
        try (Spawned lock = lock("brief", "24h", "echo ran", "--hold-at-least", "1h", "--skip-if-held")) {
            assertEquals("ran", lock.line(), lock.err());
            assertEquals(0, lock.awaitExit(), lock.err());
            assertEquals("", lock.err(), "cron mails any output");
        }
        final String leases = call("leases", "brief", "--json").out();
        assertTrue(leases.matches("(?s).*\"remainingMs\":3\\d{6}\\b.*"), leases);
    }

    @Test
    void anAttemptThatIsDelayedPastAnotherHostsLeaseSkipsTheTick() throws Exception {
        up.signal("STOP");
        try (Spawned late = lock("late", "30s", "echo ran", "--hold-at-least", "1s", "--skip-if-held")) {
            try {
                awaitConnecting(late);
                late.signal("STOP");
            } finally {
                up.signal("CONT");
            }
            try {
                assertEquals(0, call("acquire", "late", "--ttl", "1s").exitCode());
                Await.slowlyUntil(
                        () -> !call("leases", "late", "--json").out().contains("remainingMs"), () -> "expiry");
            } finally {
                late.signal("CONT");
            }
            assertEquals(0, late.awaitExit(), late.err());
            assertNull(late.line());
        } finally {
            up.signal("CONT");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 7})
    void skipIfHeldPrintsItsMessagesOnlyIfTheJobFails(final int exitCode) throws Exception {
        final String script = "sleep 1000 & exit " + exitCode;
        try (Spawned lock = lock("quiet", "30s", script, "--skip-if-held")) {
            assertEquals(exitCode, lock.awaitExit(), lock.err());
            assertEquals(exitCode != 0, lock.err().contains("was terminated with SIGTERM"), lock.err());
            assertEquals(exitCode == 0, lock.err().isEmpty(), lock.err());
        }
    }

    @Test
    void skipIfHeldPrintsNothingWhileItWaits() throws Exception {
        assertEquals(0, call("acquire", "silent", "--ttl", "10m").exitCode());
        try (Spawned lock = lock("silent", "30s", "echo ran", "--skip-if-held", "--wait", "3s")) {
            assertEquals(0, lock.awaitExit(), lock.err());
            assertNull(lock.line());
            assertEquals("", lock.err());
        }
    }

    @Test
    void aWaitMayBeLongerThanOneRequestAllows() throws Exception {
        assertEquals(0, call("acquire", "weekend", "--ttl", "10m").exitCode());
        try (Spawned lock = lock("weekend", "30s", "echo ran", "--wait", "48h")) {
            Await.until(() -> call("leases", "weekend", "--json").out().contains("\"waiters\":1"));
            assertEquals(0, call("revoke", "weekend").exitCode());

            assertEquals("ran", lock.line(), lock.err());
            assertEquals(0, lock.awaitExit(), lock.err());
        }
    }

    /** A command starts its progress thread when it begins to connect. */
    private static void awaitConnecting(final Spawned command) {
        Await.until(() -> new ProcessBuilder("sh", "-c", "grep -qx progress /proc/" + command.pid() + "/task/*/comm")
                        .start()
                        .waitFor()
                == 0);
    }

    @Test
    void withoutAWatchARevokeIsFoundAtTheEndEvenWithAMinimumHold() throws Exception {
        try (Spawned watch = Spawned.start(directory, "watch", "--dir", system.toString())) {
            assertTrue(watch.line().startsWith("WATCHING"), watch.err());
            limitWatches(1, 1);
            try (Spawned lock = lock("unnoticed", "2h", "echo up; cat", "--hold-at-least", "1h")) {
                assertEquals("up", lock.line(), lock.err());
                assertEquals(0, call("revoke", "unnoticed").exitCode());
                lock.endInput();

                assertEquals(1, lock.awaitExit(), lock.err());
                assertTrue(lock.err().contains("LEASE_LOST: the lease ended before CMD exited"), lock.err());
            }
        } finally {
            limitWatches(10_000, 128);
        }
    }

    private static void limitWatches(final int all, final int perSession) {
        final InProcess set = call("sequencer", "limits", "set", "watches=" + all, "watchesPerSession=" + perSession);
        assertEquals(0, set.exitCode(), set.err());
    }

    @Test
    void signalsArePassedOn() throws Exception {
        try (Spawned terminated = lock("terminated", "30s", "trap 'exit 9' TERM; " + PATIENT);
                Spawned interrupted = lock("interrupted", "30s", "trap 'exit 8' " + CtrlC.SIGNAL + "; " + PATIENT)) {
            assertEquals("up", terminated.line());
            assertEquals("up", interrupted.line());
            terminated.signal("TERM");
            interrupted.signal(CtrlC.SIGNAL);

            assertEquals(9, terminated.awaitExit(), terminated.err());
            assertEquals(8, interrupted.awaitExit(), interrupted.err());
        }
    }

    @Test
    void aSignalEndsTheWaitForTheLease() throws Exception {
        assertEquals(0, call("acquire", "awaited", "--ttl", "10m").exitCode());
        try (Spawned lock = lock("awaited", "30s", "echo never")) {
            lock.awaitErr("position 1 in the queue");
            lock.signal("TERM");

            assertEquals(128 + 15, lock.awaitExit(), lock.err());
            assertNull(lock.line(), "CMD did not run");
        }
    }

    @Test
    void whoGivesUpAnAcquireLeavesTheQueue() throws Exception {
        assertEquals(0, call("acquire", "left", "--ttl", "10m").exitCode());
        try (Spawned acquire =
                Spawned.start(directory, "acquire", "left", "--wait", "10m", "--dir", system.toString())) {
            acquire.awaitErr("position 1 in the queue");
            acquire.signal("TERM");

            assertEquals(128 + 15, acquire.awaitExit(), acquire.err());
        }
        final String lease = call("leases", "left", "--json").out();
        assertTrue(lease.contains("\"waiters\":0"), lease);
    }

    /** No renewal is due during this test. */
    @Test
    void aProgramWhoseLeaseIsRevokedIsEndedAtOnceWithItsChildren() throws Exception {
        try (Spawned lock =
                lock("revoked", "2h", "trap '' TERM; sleep 1000 & echo $!; wait; wait", "--grace", "300ms")) {
            final long child = Long.parseLong(lock.line());
            assertEquals(0, call("revoke", "revoked").exitCode());

            assertEquals(1, lock.awaitExit(), lock.err());
            assertTrue(lock.err().contains("LEASE_LOST: the lease ended while CMD was running"), lock.err());
            assertTrue(lock.err().contains("end=REVOKED"), lock.err());
            assertTrue(lock.err().contains("SIGTERM and then SIGKILL"), lock.err());
            assertEnded(child);
        }
    }

    @Test
    void aDaemonIsEndedBeforeTheLeaseIsReleased() throws Exception {
        try (Spawned lock = lock("daemon", "30s", DAEMON + "exit 7", "--grace", "100ms")) {
            final long daemon = Long.parseLong(lock.line());
            assertEquals(0, call("acquire", "daemon", "--wait", "20s").exitCode());

            assertTrue(ProcessHandle.of(daemon).isEmpty());
            assertEquals(7, lock.awaitExit(), lock.err());
        }
    }

    @Test
    void theTreeEndsWhenLockIsKilled() throws Exception {
        assertTreeEndsAfter("KILL");
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"TERM", "USR1", "ALRM", "STOP"})
    void theTreeEndsAfterOtherSignals(final String signal) throws Exception {
        assertTreeEndsAfter(signal);
    }

    @Test
    @Tag("full")
    void theTreeEndsWhenTheSupervisorIsKilled() throws Exception {
        try (Spawned lock = lock("supervisor", "30s", DAEMON + "kill -9 $PPID; sleep 1000", "--grace", "100ms")) {
            final long daemon = Long.parseLong(lock.line());

            assertEquals(128 + 9, lock.awaitExit(), lock.err());
            assertTrue(ProcessHandle.of(daemon).isEmpty());
        }
    }

    @Test
    @Tag("full")
    void aWorkerEndsWithTheLeaseThoughItsShellDiesFirst() throws Exception {
        try (Spawned lock = lock("worker", "3s", "sh -c 'echo $$; exec sleep 1000'; echo done")) {
            final long worker = Long.parseLong(lock.line());
            assertEquals(0, call("revoke", "worker").exitCode());

            assertEquals(1, lock.awaitExit(), lock.err());
            assertTrue(ProcessHandle.of(worker).isEmpty());
        }
    }

    private static void assertTreeEndsAfter(final String signal) throws Exception {
        final boolean isPause = signal.equals("STOP");
        try (Spawned lock = lock(signal, isPause ? "3s" : "10m", DAEMON + "echo $$; sleep 1000", "--grace", "100ms")) {
            final long daemon = Long.parseLong(lock.line());
            final long shell = Long.parseLong(lock.line());
            lock.signal(signal);

            assertEnded(daemon);
            assertEnded(shell);
            if (isPause) {
                lock.signal("CONT");
            }
            assertNotEquals(0, lock.awaitExit());
        }
    }

    @Test
    void aProgramWhoseLeaseCannotBeConfirmedIsEnded() throws Exception {
        try (Spawned lock = lock("unconfirmed", "4s", PATIENT)) {
            assertEquals("up", lock.line());
            up.signal("STOP");
            try {
                assertEquals(3, lock.awaitExit(), lock.err());
            } finally {
                up.signal("CONT");
            }
            assertTrue(lock.err().contains("the lease may expire soon"), lock.err());
            assertTrue(lock.err().contains("CMD was terminated with SIGTERM\n"), lock.err());
            assertTrue(lock.err().contains("could not be renewed in time"), lock.err());
        }
    }

    @Test
    void aTimeToLiveShorterThanTheRoundTripIsToldBeforeItHurts() throws Exception {
        up.signal("STOP");
        try (Spawned command =
                Spawned.start(directory, "acquire", "short", "--ttl", "50ms", "--dir", system.toString())) {
            try {
                command.awaitErr("waiting for the sequencer");
            } finally {
                up.signal("CONT");
            }
            assertEquals(0, command.awaitExit(), command.err());
            assertTrue(command.err().contains("shorter than the round trip: ttlMs=50"), command.err());
        }
    }

    private static Spawned lock(final String resource, final String ttl, final String script, final String... options)
            throws IOException {
        final List<String> args = new ArrayList<>(List.of("lock", resource, "--ttl", ttl, "--dir", system.toString()));
        args.addAll(List.of(options));
        args.addAll(List.of("--", "sh", "-c", script));
        return Spawned.start(directory, args.toArray(String[]::new));
    }

    private static void assertEnded(final long pid) {
        Await.until(
                () -> ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isEmpty(),
                () -> "a child runs on: pid=" + pid);
    }

    @Test
    void aLeaseWhoseTicketNobodyReadsIsReleased() {
        final InProcess acquire = InProcess.unread("acquire", "unread", "--ttl", "10m", "--dir", system.toString());
        assertEquals(141, acquire.exitCode(), acquire.err());
        final InProcess free = call("acquire", "unread", "--wait", "0s");
        assertEquals(0, free.exitCode(), free.err());
    }

    @Test
    void whoIsRevokedIsFencedAlsoWhereNobodyReadsThat() {
        final String ticket = call("acquire", "overrun", "--ttl", "10m").out().strip();
        assertEquals(0, call("write", "overrun", "--ticket", ticket).exitCode());
        final InProcess revoke = InProcess.unread("revoke", "overrun", "--dir", system.toString());
        assertEquals(141, revoke.exitCode(), revoke.err());
        final InProcess late =
                InProcess.run(Map.of(), "late\n", "write", "overrun", "--ticket", ticket, "--dir", system.toString());
        assertEquals(1, late.exitCode(), late.err());
    }

    @Test
    void aFileThatDoesNotSayHowLongItIsIsNotReadWithoutEnd() {
        final String ticket = call("acquire", "endless", "--ttl", "10m").out().strip();
        final InProcess write = call("write", "endless", "--ticket", ticket, "--file", "/dev/zero");
        assertEquals(1, write.exitCode(), write.err());
        assertTrue(write.err().contains("TOO_LARGE"), write.err());
    }

    private static InProcess call(final String... args) {
        final List<String> all = new ArrayList<>(List.of(args));
        all.addAll(List.of("--dir", system.toString()));
        return InProcess.run(Map.of(), "", all.toArray(String[]::new));
    }
}
