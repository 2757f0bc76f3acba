package io.fencegate.benchmarks.peers.server;

import io.fencegate.benchmarks.run.ShutdownHook;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** A running server of any kind. Closing it, or a shutdown hook, ends it by its process ID. One thread. */
public final class ServerProcess implements AutoCloseable {
    private static final long START_DEADLINE_NS = TimeUnit.SECONDS.toNanos(120);
    private static final long STOP_DEADLINE_S = 10;

    /** As in the systemd unit of {@code fencegate server}, which moves its clients first. */
    private static final long RESTART_STOP_DEADLINE_S = 180;

    private static final int CONNECT_MS = 500;
    private static final long PAUSE_MS = 20;

    private final Process process;
    private final Path log;
    private final int port;

    private final ShutdownHook hook;

    private ServerProcess(final Process process, final Path log, final int port) {
        this.process = process;
        this.log = log;
        this.port = port;

        hook = new ShutdownHook(this::end);
    }

    /**
     * Starts a server, and waits until it takes connections on a loopback port.
     *
     * @param command a program that stays in the foreground, and its arguments
     * @param directory its working directory, where {@code server.log} has its output
     * @throws IOException if it exits or is not ready in time; the message has its last line of output
     */
    static ServerProcess start(final List<String> command, final Path directory, final int port) throws IOException {
        return start(command, directory, port, ServerProcess::takesConnections);
    }

    /** Starts a server, and waits until it passes a test. */
    static ServerProcess start(
            final List<String> command, final Path directory, final int port, final Predicate<ServerProcess> isReady)
            throws IOException {
        final Path log = directory.resolve("server.log");
        final Process process = new ProcessBuilder(Programs.apart(command))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        final ServerProcess server = new ServerProcess(process, log, port);
        try {
            server.await(isReady);
        } catch (final IOException | RuntimeException ex) {
            server.close();
            throw ex;
        }
        return server;
    }

    /** Returns a loopback port that is free now. */
    public static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    public int port() {
        return port;
    }

    Path directory() {
        return log.getParent();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    public ProcessHandle handle() {
        return process.toHandle();
    }

    /** Sends SIGKILL, and waits for the exit. */
    void kill() {
        process.destroyForcibly().onExit().join();
    }

    /** Stops the server if it still runs, and starts another in its directory without waiting. The old log is kept. */
    ServerProcess restart(final List<String> command) throws IOException {
        process.destroy();
        process.onExit()
                .completeOnTimeout(process, RESTART_STOP_DEADLINE_S, TimeUnit.SECONDS)
                .join();
        close();
        process.onExit().join();
        Files.move(log, log.resolveSibling("server-" + process.pid() + ".log"));
        return start(command, log.getParent(), port, started -> true);
    }

    /** Runs a task while the server is suspended, and returns its result. */
    public <T> T whileSuspended(final Callable<T> task) throws Exception {
        signal("STOP");
        try {
            return task.call();
        } finally {
            signal("CONT");
        }
    }

    /** Sends a signal, by its name without SIG. */
    void signal(final String name) throws IOException, InterruptedException {
        new ProcessBuilder("kill", "-" + name, Long.toString(process.pid()))
                .start()
                .waitFor(STOP_DEADLINE_S, TimeUnit.SECONDS);
    }

    /** Waits until it passes a test. */
    void await(final Predicate<ServerProcess> isReady) throws IOException {
        final long deadlineNs = System.nanoTime() + START_DEADLINE_NS;
        while (!isReady.test(this)) {
            if (!process.isAlive()) {
                throw new IOException(
                        "the server ended at once: exitCode=" + process.exitValue() + " said=" + lastLine());
            }
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IOException("the server takes no connections: port=" + port + " said=" + lastLine());
            }
            pause();
        }
    }

    boolean takesConnections() {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), CONNECT_MS);
            return true;
        } catch (final IOException notYet) {
            return false;
        }
    }

    /** Whether it has printed a line that starts with {@code READY}. */
    public boolean hasPrintedReady() {
        try {
            return Files.readAllLines(log, StandardCharsets.ISO_8859_1).stream()
                    .anyMatch(line -> line.startsWith("READY"));
        } catch (final IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static void pause() {
        try {
            Thread.sleep(PAUSE_MS);
        } catch (final InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("stopped while a server starts", stopped);
        }
    }

    private String lastLine() throws IOException {
        final List<String> lines = Files.readAllLines(log, StandardCharsets.ISO_8859_1);
        return lines.isEmpty() ? "nothing" : lines.getLast();
    }

    @Override
    public void close() {
        hook.close();
    }

    private void end() {
        if (!process.isAlive()) {
            return;
        }
        try {
            signal("CONT");
            signal("TERM");
            if (process.waitFor(STOP_DEADLINE_S, TimeUnit.SECONDS)) {
                return;
            }
        } catch (final IOException noKill) {
            // What follows needs no program.
        } catch (final InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
