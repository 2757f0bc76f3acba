package io.fencegate.benchmarks.peers.client;

import io.fencegate.benchmarks.peers.load.Block;
import io.fencegate.benchmarks.peers.server.Programs;
import io.fencegate.benchmarks.run.WrongResponseException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * The process in which a system's clients run. It takes the commands of {@link
 * io.fencegate.benchmarks.peers.load.PeerLoad}, and exits when its input ends, so it never outlives this process. One
 * thread.
 */
public final class LoadProcess implements AutoCloseable {
    private static final long ANSWER_DEADLINE_MS = TimeUnit.SECONDS.toMillis(180);
    private static final long STOP_DEADLINE_S = 5;
    private static final String END = "the process ended";

    private final Process process;
    private final PrintStream commands;
    private final BlockingQueue<String> responses = new ArrayBlockingQueue<>(16);

    /** Starts a command in a directory, where {@code load.log} has its standard error. */
    public LoadProcess(final List<String> command, final Path directory) throws IOException {
        process = new ProcessBuilder(Programs.apart(command))
                .directory(directory.toFile())
                .redirectError(directory.resolve("load.log").toFile())
                .start();
        commands = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
        final InputStream output = process.getInputStream();
        final Thread reader = new Thread(() -> read(output), "load-answers");
        reader.setDaemon(true);
        reader.start();
    }

    private void read(final InputStream output) {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(output, StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                responses.put(line);
            }
            responses.put(END);
        } catch (final IOException broken) {
            responses.clear();
            responses.add(END);
        } catch (final InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Sends a command, and returns its result.
     *
     * @throws WrongResponseException if the system gave a wrong response
     * @throws IOException if the command failed or timed out
     */
    public String call(final String command) throws IOException {
        commands.println(command);
        return awaitAnswer(command);
    }

    private String awaitAnswer(final String command) throws IOException {
        final String answer;
        try {
            answer = responses.poll(ANSWER_DEADLINE_MS, TimeUnit.MILLISECONDS);
        } catch (final InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IOException("stopped while the peer's load works", stopped);
        }
        if (answer == null) {
            throw new IOException("no answer from the peer's load: command=" + command);
        }
        if (answer.startsWith("wrong ")) {
            throw new WrongResponseException(answer.substring("wrong ".length()));
        }
        if (!answer.equals("ok") && !answer.startsWith("ok ")) {
            throw new IOException("the peer's load: command=" + command + " answer=" + answer);
        }
        return answer.substring("ok".length()).strip();
    }

    /** Measures one block, with the arguments of {@link MeasuredSystem#measure}. */
    public Block block(final String command, final long durationNs, final int rate) throws IOException {
        return block(List.of(this), command, durationNs, rate);
    }

    /** Has several processes measure one block at the same time, and returns the sum. */
    static Block block(final List<LoadProcess> loads, final String command, final long durationNs, final int rate)
            throws IOException {
        final String line = command + " " + Math.max(1, TimeUnit.NANOSECONDS.toMillis(durationNs)) + " " + rate;
        loads.forEach(load -> load.commands.println(line));
        final List<Block> blocks = new ArrayList<>();
        for (final LoadProcess load : loads) {
            blocks.add(Block.ofWords(load.awaitAnswer(line)));
        }
        return Block.together(blocks);
    }

    public ProcessHandle handle() {
        return process.toHandle();
    }

    @Override
    public void close() {
        commands.close();
        try {
            if (process.waitFor(STOP_DEADLINE_S, TimeUnit.SECONDS)) {
                return;
            }
        } catch (final InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        process.destroyForcibly();
    }
}
