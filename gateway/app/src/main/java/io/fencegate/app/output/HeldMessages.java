package io.fencegate.app.output;

import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Holds back a command's notices and warnings until it is known whether it fails, because cron mails any output. The
 * last {@value #HELD_MAX} are kept.
 *
 * <p>Thread-safe. One command of a process holds its messages at a time.
 */
public final class HeldMessages implements AutoCloseable {
    private static final int HELD_MAX = 100;

    private static volatile HeldMessages current;

    private final PrintStream err;
    private final Queue<String> lines = new ArrayDeque<>();
    private boolean isPrinted;

    private HeldMessages(final PrintStream err) {
        this.err = err;
    }

    /** Holds the messages for a command's standard error, and those of libraries, until the result is closed. */
    public static HeldMessages hold(final PrintStream err) {
        final HeldMessages held = new HeldMessages(err);
        current = held;
        return held;
    }

    /** Returns whether a line that is meant for a stream is held back. */
    static boolean offer(final PrintStream err, final String line) {
        final HeldMessages held = current;
        return held != null && (err == held.err || err == System.err) && held.add(line);
    }

    /** Prints the held messages. Later ones are printed at once. */
    public synchronized void print() {
        isPrinted = true;
        lines.forEach(err::println);
        lines.clear();
        err.flush();
    }

    /** Drops the messages that were not printed. */
    @Override
    public void close() {
        current = null;
    }

    private synchronized boolean add(final String line) {
        if (lines.size() == HELD_MAX) {
            lines.remove();
        }
        return !isPrinted && lines.add(line);
    }
}
