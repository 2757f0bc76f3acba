package io.fencegate.testsupport;

import java.io.IOException;

/** Sends POSIX signals to child processes. */
public final class Signal {
    private Signal() {}

    /** Sends a signal, named without {@code SIG}, and fails the test if that is not possible. */
    public static void send(final Process process, final String name) throws IOException, InterruptedException {
        final String kill = "kill -s " + name + " " + process.pid();
        if (new ProcessBuilder("/bin/sh", "-c", kill).start().waitFor() != 0) {
            throw new AssertionError("failed: " + kill);
        }
    }
}
