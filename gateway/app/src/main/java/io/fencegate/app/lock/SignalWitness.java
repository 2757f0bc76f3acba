package io.fencegate.app.lock;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * An idle shell in the process group of {@code lock}, which reports the signals that it gets. Nobody addresses it, so
 * those were sent to the whole group or service. The supervisor's own signals would not prove that, because {@code
 * pkill java} reaches it too.
 *
 * <p>One thread.
 */
final class SignalWitness {
    /** Prints each signal's number as one byte. A trap interrupts {@code read}, as the end of the input does. */
    private static final String SCRIPT = """
        trap '' QUIT
        read -r _ || exit
        for number in 1 2 15; do
            trap "again=yes; printf '\\\\$((number / 8))$((number % 8))'" $number
        done
        again=yes
        while [ "$again" ]; do
            again=
            read -r _
        done
        """;

    private final Process shell;

    /** Starts the shell. Until {@link #arm}, a signal ends it, and it never reports one. */
    SignalWitness() throws IOException {
        final ProcessBuilder builder =
                new ProcessBuilder("/bin/sh", "-c", SCRIPT).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().clear();
        shell = builder.start();
    }

    long pid() {
        return shell.pid();
    }

    /** Has the signals reported that arrive from now on. */
    void arm() {
        try {
            shell.getOutputStream().write("\n".getBytes(StandardCharsets.US_ASCII));
            shell.getOutputStream().flush();
        } catch (final IOException ended) {
            // Without reports, every signal is forwarded.
        }
    }

    /** Returns the numbers of the signals since the last call. Never blocks. */
    List<Integer> poll() {
        final List<Integer> signals = new ArrayList<>();
        final InputStream reports = shell.getInputStream();
        try {
            while (reports.available() > 0) {
                signals.add(reports.read());
            }
        } catch (final IOException ended) {
            // As above.
        }
        return signals;
    }

    /** Ends the shell, and returns its last reports. A paused shell is killed after the timeout. */
    List<Integer> finish(final long timeoutNs) throws InterruptedException {
        try {
            shell.getOutputStream().close();
        } catch (final IOException ended) {
            // As above.
        }
        shell.waitFor(timeoutNs, TimeUnit.NANOSECONDS);
        final List<Integer> signals = poll();
        shell.destroyForcibly().waitFor();
        return signals;
    }
}
