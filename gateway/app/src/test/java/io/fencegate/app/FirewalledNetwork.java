package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A private network namespace whose firewall admits only the given UDP ports and replies, and the commands run in it. */
final class FirewalledNetwork implements AutoCloseable {
    private static final String SETUP = """
            ip link set lo up && nft "add table inet test
            add chain inet test input { type filter hook input priority 0; policy drop; }
            add rule inet test input ct state established accept
            add rule inet test input udp dport $0 accept" && echo ready && exec cat
            """;

    private final List<Process> processes = new ArrayList<>();
    private final Path directory;
    private final Process holder;

    /** A started command, and the file with its output. */
    record Command(Process process, Path log) {
        String output() {
            try {
                return Files.readString(log);
            } catch (final IOException unreadable) {
                throw new UncheckedIOException(unreadable);
            }
        }

        void await(final String text) {
            Await.until(() -> output().contains(text) || !process.isAlive(), this::output);
            assertTrue(output().contains(text), this::output);
        }

        void assertExit(final int code) throws InterruptedException {
            assertEquals(code, process.waitFor(), this::output);
        }

        void kill() {
            process.destroyForcibly().onExit().join();
        }
    }

    FirewalledNetwork(final Path directory, final String ports) throws IOException {
        this(directory, SETUP, ports);
    }

    /** Sets the namespace up with another script, which gets {@code argument} as $0, prints ready, and stays. */
    FirewalledNetwork(final Path directory, final String setup, final String argument) throws IOException {
        this.directory = directory;
        holder = new ProcessBuilder("sh", "-c", "exec unshare --net sh -c \"$0\" $1", setup, argument)
                .redirectErrorStream(true)
                .start();
        processes.add(holder);
        final String line = holder.inputReader().readLine();
        assumeTrue("ready".equals(line), () -> "needs root, unshare, ip and nft: " + line);
    }

    Command start(final List<String> args) throws IOException {
        NewSequencer.declareFor(args);
        final List<String> command = FencegateJvm.command();
        command.addAll(args);
        return startProgram(command, Keyless.environmentOf(args, Map.of()));
    }

    /** Starts another program than {@code fencegate}. */
    Command startProgram(final List<String> program) throws IOException {
        return startProgram(program, Map.of());
    }

    private Command startProgram(final List<String> program, final Map<String, String> environment) throws IOException {
        final List<String> command =
                new ArrayList<>(List.of("nsenter", "--net", "--target", Long.toString(holder.pid())));
        command.addAll(program);
        final Path log = Files.createTempFile(directory, "command", ".log");
        final ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().putAll(environment);
        final Process process = builder.start();
        processes.add(process);
        return new Command(process, log);
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
