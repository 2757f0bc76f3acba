package io.fencegate.app.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.fencegate.app.IgnoredSignals;
import io.fencegate.app.exec.UserCommand;
import io.fencegate.testsupport.Await;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A signal comes before the guarded process, or to it, and never between. */
@Timeout(120)
class SignalForwarderTest {
    private final SignalForwarder signals = new SignalForwarder();
    private final ProcessTree tree = new ProcessTree();

    @AfterEach
    void closeTree() {
        tree.close();
    }

    @ParameterizedTest
    @CsvSource({"HUP, 129", "INT, 130", "TERM, 143"})
    void aSignalThatCameBeforeLetsNothingStart(final String name, final int exitCode) {
        assertFalse(signals.hasSignal());
        signals.onSignal(name);

        assertTrue(signals.hasSignal());
        assertNull(signals.start(() -> fail("started after a signal")));
        assertEquals(exitCode, signals.exitCode());
    }

    @ParameterizedTest
    @CsvSource({"HUP, 129", "TERM, 143"})
    void aSignalThatComesWhileTheProcessIsStartedReachesIt(final String name, final int exitCode) {
        assumeFalse(IgnoredSignals.include(exitCode - 128), "SKIPPED: ignored here, as under nohup: SIG" + name);
        final Thread sender = new Thread(() -> signals.onSignal(name));
        final SupervisedProcess process = signals.start(() -> {
            sender.start();
            Await.until(
                    () -> sender.getState() == Thread.State.BLOCKED || !sender.isAlive(), () -> "no signal was sent");
            return start("sleep", "1000");
        });
        try {
            Await.until(process::await, () -> "the signal did not reach it: " + name);
        } finally {
            process.stop();
        }

        assertEquals(exitCode, process.exitCode());
    }

    @Test
    void aSecondSignalReachesAProcessThatRunsOn() {
        final SupervisedProcess process = signals.start(() -> start("sh", "-c", "trap '' HUP; exec sleep 1000"));
        try {
            signals.onSignal("HUP");
            signals.onSignal("TERM");
            Await.until(process::await, () -> "the second signal did not reach it");
        } finally {
            process.stop();
        }

        assertTrue(process.exitCode() == 143 || process.exitCode() == 129, "HUP may come before it is ignored");
    }

    private SupervisedProcess start(final String... command) {
        return SupervisedProcess.start(
                tree,
                UserCommand.of(List.of(command)),
                new StopTimes(0, 0, 0),
                System.nanoTime() + TimeUnit.HOURS.toNanos(1));
    }
}
