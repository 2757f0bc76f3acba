package io.fencegate.verification.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.verification.harness.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The CPU share of a session, as the kernel reports it. */
class SessionPriorityTest {
    private Process process;

    /** The process is slow to leave this one's session. */
    @BeforeEach
    void start() throws IOException {
        assumeTrue(
                Shell.tryRun("setsid", "--wait", "sh", "-c", "echo -1 > /proc/self/autogroup"),
                "SKIPPED: raising a session's priority needs root and a kernel with autogroups");
        process = new ProcessBuilder("sh", "-c", "sleep 0.3; exec setsid sleep 60").start();
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (process != null) {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void raisesOnlyTheNewSessionAndOnlyDuringTheAction() {
        final long self = ProcessHandle.current().pid();
        final String own = autogroup(self);
        final List<Integer> during = new ArrayList<>();

        SessionPriority.whileRaised(List.of(process.pid()), () -> {
            during.add(nice(process.pid()));
            assertEquals(own, autogroup(self));
        });

        assertEquals(List.of(-6), during);
        assertEquals(0, nice(process.pid()));
    }

    @Test
    void passesOnTheFailureOfAnActionDuringWhichTheProcessEnded() {
        assertThrows(
                IllegalStateException.class,
                () -> SessionPriority.whileRaised(List.of(process.pid()), () -> {
                    process.destroyForcibly().onExit().join();
                    throw new IllegalStateException("no service");
                }));
    }

    private static int nice(final long pid) {
        final String group = autogroup(pid);
        return Integer.parseInt(group.substring(group.lastIndexOf(' ')).strip());
    }

    /** The name and nice value of a process's group. It is empty for a process that is still in the session of init. */
    private static String autogroup(final long pid) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(pid), "autogroup"));
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
