package io.fencegate.benchmarks.peers.client;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.peers.server.Programs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The process in which a system's clients run. It takes the commands of {@link
 * io.fencegate.benchmarks.peers.load.PeerLoad}, and exits when its input ends, so it never outlives this process. One
 * thread.
 */
public final class LoadProcess implements AutoCloseable {
    private static final long ANSWER_DEADLINE_MS = TimeUnit.SECONDS.toMillis(180);
    private static final long STOP_DEADLINE_S = 5;

    private final Process process;
    private final PrintStream commands;
    private final BufferedReader responses;
    private final ExecutorService reader = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("load-responses").daemon().factory());

    /** Starts a command in a directory, where {@code load.log} has its standard error. */
    public LoadProcess(final List<String> command, final Path directory) throws IOException {
        process = new ProcessBuilder(Programs.apart(command))
                .directory(directory.toFile())
                .redirectError(directory.resolve("load.log").toFile())
                .start();
        commands = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
        responses = process.inputReader(StandardCharsets.UTF_8);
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
            answer = reader.submit(responses::readLine).get(ANSWER_DEADLINE_MS, TimeUnit.MILLISECONDS);
        } catch (final ExecutionException | TimeoutException failure) {
            throw new IOException("no answer from the peer's load: command=" + command, failure);
        } catch (final InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IOException("stopped while the peer's load works", stopped);
        }
        if (answer == null) {
            throw new IOException("the peer's load has ended: command=" + command);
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
        reader.shutdown();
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
