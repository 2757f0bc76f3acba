package io.fencegate.benchmarks.peers.jobs;

import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.measure.Figure;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.peers.client.LoadProcess;
import io.fencegate.benchmarks.peers.server.FencegateServer;
import io.fencegate.benchmarks.peers.server.Programs;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.benchmarks.testbed.Build;
import io.fencegate.benchmarks.testbed.Installation;
import io.fencegate.benchmarks.testbed.Testbed;
import io.fencegate.harness.Spread;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The jobs that have an absolute goal and no peer: connecting, calling the CLI, and doing nothing. One thread. */
record OverheadJobs(Run run, JobsSize size, Installation installation) {
    static final List<String> NAMES = List.of("connect", "cli", "idle");

    private static final Goal CONNECT_MS = Goal.atMost(100);
    private static final Goal CLI_MS = Goal.atMost(450);
    private static final Goal IDLE_PERCENT = Goal.atMost(2);
    private static final long CLI_TIMEOUT_S = 120;
    private static final long STOP_POLL_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The kernel counts CPU time in ticks of 10 ms, so an idle server is watched for longer than a load. */
    private static final int IDLE_FACTOR = 5;

    /** Returns the rows of one job. */
    List<Measure> measure(final String name, final String profile) throws Exception {
        if (name.equals("idle") && !profile.equals(Testbed.DEFAULT_PROFILE)) {
            return List.of(Measure.skipped("", "idle; " + profile, Goal.reported(), "this profile spins"));
        }
        try (Testbed testbed = new Testbed(installation, run)) {
            final FencegateServer server = testbed.startServer(profile, false);
            return switch (name) {
                case "connect" -> connect(testbed, server, profile);
                case "cli" -> cli(server, profile);
                case "idle" -> List.of(idle(testbed, server, profile));
                default -> throw new IllegalArgumentException("no such job: " + name);
            };
        }
    }

    private List<Measure> connect(final Testbed testbed, final FencegateServer server, final String profile)
            throws IOException {
        final List<Measure> rows = new ArrayList<>();
        final int rounds = size.blocks().rounds();
        for (final Transport transport : size.transports()) {
            final LoadProcess load = JobRun.startClients(testbed, Build.own(installation), server, transport, 1)
                    .load();
            final List<Double> millis = new ArrayList<>();
            for (int round = -rounds; round < rounds && !run.isStopped(); round++) {
                final long elapsedNs = firstWrite(load);
                if (round >= 0) {
                    millis.add(elapsedNs / 1e6);
                }
            }
            rows.add(row(
                    "connect: connect, lock and first write in a warm JVM; " + profile + " " + transport.name(),
                    CONNECT_MS,
                    millis));
        }
        return rows;
    }

    private long firstWrite(final LoadProcess load) throws IOException {
        return Long.parseLong(load.call("first-write " + size.blocks().length()));
    }

    /** The launcher creates its archive in the background, in a directory whose name ends in {@code .draft}. */
    private static void awaitClassData() throws InterruptedException {
        final Path cache = Installation.home().resolve("gateway/app/target/class-data");
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(CLI_TIMEOUT_S);
        while (Files.isDirectory(cache)
                && cache.toFile().list((parent, name) -> name.endsWith(".draft")).length > 0
                && System.nanoTime() - deadlineNs < 0) {
            TimeUnit.MILLISECONDS.sleep(100);
        }
    }

    private List<Measure> cli(final FencegateServer server, final String profile)
            throws IOException, InterruptedException {
        final Path directory = server.directory();
        // The first calls are not counted, because the launcher may have to create its class data archive.
        cliCycle(directory, "first", new LinkedHashMap<>());
        awaitClassData();
        final Map<String, List<Double>> millis = new LinkedHashMap<>();
        int round = 0;
        do {
            cliCycle(directory, "record-" + round, millis);
        } while (++round < size.blocks().rounds() && !run.isStopped());
        return millis.entrySet().stream()
                .map(calls -> row("cli: fencegate " + calls.getKey() + "; " + profile, CLI_MS, calls.getValue()))
                .toList();
    }

    private void cliCycle(final Path directory, final String payload, final Map<String, List<Double>> millis)
            throws IOException, InterruptedException {
        final String ticket = call(directory, millis, "", "acquire", "cli", "--ttl=1h");
        call(directory, millis, payload + "\n", "write", "cli", "--ticket=" + ticket);
        final String read = call(directory, millis, "", "read", "cli");
        if (!read.equals(payload)) {
            throw new WrongResponseException("the CLI read another record: written=" + payload + " read=" + read);
        }
        call(directory, millis, "", "release", ticket);
    }

    /** Runs a command, adds its time under its first word, and returns its output. */
    private String call(
            final Path directory, final Map<String, List<Double>> millis, final String input, final String... words)
            throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(installation.launcher());
        command.addAll(List.of(words));
        command.add("--dir=" + directory);
        final Path output = directory.resolveSibling("cli.out");
        final Path errors = directory.resolveSibling("cli.err");
        final ProcessBuilder builder = new ProcessBuilder(Programs.apart(command))
                .redirectInput(Files.writeString(directory.resolveSibling("cli.in"), input)
                        .toFile())
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile());
        final long startNs = System.nanoTime();
        final Process process = builder.start();
        try {
            if (!process.waitFor(CLI_TIMEOUT_S, TimeUnit.SECONDS) || process.exitValue() != 0) {
                throw new IOException("fencegate " + words[0] + " failed or timed out: "
                        + Files.readString(errors).strip());
            }
            millis.computeIfAbsent(words[0], word -> new ArrayList<>()).add((System.nanoTime() - startNs) / 1e6);
        } finally {
            process.destroyForcibly();
        }
        return Files.readString(output).strip();
    }

    private Measure row(final String what, final Goal goal, final List<Double> millis) {
        if (millis.isEmpty()) {
            return Measure.skipped("", what, goal, "stopped before the first call that counts");
        }
        final Spread spread = Spread.of(millis, Double::doubleValue);
        final Measure row = Measure.value("", what, goal, new Figure("time", spread, "ms"));
        return millis.size() == size.blocks().rounds() ? row : row.partial("stopped after calls=" + millis.size());
    }

    private Measure idle(final Testbed testbed, final FencegateServer server, final String profile)
            throws IOException, InterruptedException {
        final String what = "idle: CPU use of up after " + size.warmUpMax().toSeconds() + " s; " + profile;
        sleep(size.warmUpMax().toNanos());
        final long startNs = System.nanoTime();
        final Duration before = cpu(server);
        sleep(IDLE_FACTOR * size.blocks().rounds() * size.blocks().blockNs());
        final double percent = 100.0 * cpu(server).minus(before).toNanos() / (System.nanoTime() - startNs);
        if (run.isStopped()) {
            return Measure.skipped("", what, IDLE_PERCENT, "stopped before the time was up");
        }
        // A server that hangs would be idle too.
        firstWrite(JobRun.startClients(testbed, Build.own(installation), server, Transport.IPC, 1)
                .load());
        return Measure.value("", what, IDLE_PERCENT, new Figure("CPU", percent, "% of a core"));
    }

    private static Duration cpu(final FencegateServer server) throws IOException {
        return server.handle()
                .info()
                .totalCpuDuration()
                .orElseThrow(() -> new IOException("the server has ended, or its CPU time is not reported"));
    }

    private void sleep(final long durationNs) throws InterruptedException {
        final long endNs = System.nanoTime() + durationNs;
        for (long leftNs = durationNs; leftNs > 0 && !run.isStopped(); leftNs = endNs - System.nanoTime()) {
            TimeUnit.NANOSECONDS.sleep(Math.min(leftNs, STOP_POLL_NS));
        }
    }
}
