package io.fencegate.app.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Reads the lines that another process sends through a pipe, so that they can be polled.
 *
 * <p>A thread of its own reads the input, and one other thread takes the lines.
 */
public final class LineReader {
    /** An empty entry is the end of the input. */
    private final BlockingQueue<Optional<String>> lines = new LinkedBlockingQueue<>();

    private boolean hasEnded;

    /** Starts reading on a thread of the given name. */
    public LineReader(final InputStream in, final String threadName) {
        Thread.ofPlatform().name(threadName).daemon().start(() -> read(in));
    }

    /** Returns the next line, or empty if the timeout passes or the input has ended. */
    public Optional<String> take(final long timeoutMs) throws InterruptedException {
        final Optional<String> line = hasEnded ? Optional.empty() : lines.poll(timeoutMs, TimeUnit.MILLISECONDS);
        hasEnded = line != null && line.isEmpty();
        return line == null ? Optional.empty() : line;
    }

    /** Returns whether {@link #take} has reached the end of the input. */
    public boolean hasEnded() {
        return hasEnded;
    }

    private void read(final InputStream in) {
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                lines.add(Optional.of(line));
            }
        } catch (final IOException broken) {
            // That ends the input too.
        }
        lines.add(Optional.empty());
    }
}
