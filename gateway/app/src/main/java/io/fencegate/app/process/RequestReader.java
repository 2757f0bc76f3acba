package io.fencegate.app.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Reads the requests that a parent process sends to this one's standard input.
 *
 * <p>A thread of its own reads the input, and one other thread takes the requests.
 */
public final class RequestReader {
    private static final String END = "\0";

    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private boolean ended;

    private RequestReader() {}

    /** Starts reading. */
    public static RequestReader of(final InputStream in) {
        final RequestReader requests = new RequestReader();
        final Thread reader = new Thread(() -> requests.read(in), "input");
        reader.setDaemon(true);
        reader.start();
        return requests;
    }

    /**
     * Returns the next request, or null if the timeout passes or the input has ended.
     *
     * @param timeoutMs 0 to return without waiting
     */
    public LineMessage take(final long timeoutMs) throws InterruptedException {
        final String line = timeoutMs == 0 ? lines.poll() : lines.poll(timeoutMs, TimeUnit.MILLISECONDS);
        if (END.equals(line)) {
            ended = true;
            return null;
        }
        return line == null ? null : LineMessage.parse(line);
    }

    /** Returns whether {@link #take} has reached the end of the input, after which the process should exit. */
    public boolean hasEnded() {
        return ended;
    }

    private void read(final InputStream in) {
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                lines.add(line);
            }
        } catch (final IOException broken) {
            lines.add(END);
            return;
        }
        lines.add(END);
    }
}
