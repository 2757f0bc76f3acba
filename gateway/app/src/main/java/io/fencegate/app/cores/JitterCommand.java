package io.fencegate.app.cores;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ConfigurationOptions;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.OutputOptions;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.request.Durations;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.threads.Pinning;
import io.fencegate.assembly.threads.ProcessThreads;
import io.fencegate.tuning.LinuxHost;
import io.fencegate.tuning.cpu.CpuJitter;
import io.fencegate.tuning.cpu.CpuList;
import io.fencegate.tuning.cpu.KernelFiles;
import io.fencegate.tuning.cpu.Topology;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.SystemNanoClock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** {@code fencegate jitter}: measures how often and how long a thread on one core is interrupted. */
@Command(
        name = "jitter",
        description = {
            "Measure scheduling jitter on one core.",
            "Spins on the core and counts how often, and for how long, the thread is"
                    + " interrupted. A pinned event loop on that core sees the same delays."
                    + " Do not run it on the core of a gateway that is serving."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate jitter --core 1 --duration 10s",
            "",
            "Exit codes: 0 measured; 2 invalid usage, or the core cannot be used."
        })
public final class JitterCommand implements Callable<Integer> {
    private static final long DURATION_MIN_MS = 10;
    private static final long WARM_UP_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Terminal terminal;

    @Mixin
    private OutputOptions output;

    @Mixin
    private ConfigurationOptions options;

    @Option(
            names = "--core",
            paramLabel = "N",
            description = "The core to measure. Default: the one that plan proposes for the event loop.")
    private Integer core;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            defaultValue = "5s",
            description = "How long to measure, 10ms to 24h (default: ${DEFAULT-VALUE}).")
    private String duration;

    public JitterCommand(final Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        return options.allowMembers().run(terminal, output.json(), Map.of(), this::execute);
    }

    private int execute(final Configuration configuration) {
        final long durationNs =
                Durations.read("--duration", duration, DURATION_MIN_MS).toNanos();
        final int cpu = core != null ? core : Pinning.firstCore(configuration);
        final CpuJitter jitter = measure(cpu, durationNs);
        terminal.print(output.json() ? Json.text(json(cpu, jitter)) : text(cpu, jitter));
        return ExitCode.DONE.code();
    }

    /** Measures on a new thread, so that the caller's affinity stays as it is. */
    private static CpuJitter measure(final int cpu, final long durationNs) {
        final KernelFiles files = new LinuxHost()::text;
        return Topology.find(files, cpu)
                .flatMap(found -> CompletableFuture.supplyAsync(
                                () -> spinOn(cpu, durationNs), task -> new Thread(task, "jitter").start())
                        .join())
                .orElseThrow(() -> new CommandException(
                        ExitCode.USAGE,
                        "cannot run on that core: core=" + cpu + " usable="
                                + CpuList.format(Topology.read(files).ids())));
    }

    private static Optional<CpuJitter> spinOn(final int cpu, final long durationNs) {
        if (!new ProcessThreads().tryMove(0, Set.of(cpu))) {
            return Optional.empty();
        }
        CpuJitter.measure(SystemNanoClock.INSTANCE, WARM_UP_NS);
        return Optional.of(CpuJitter.measure(SystemNanoClock.INSTANCE, durationNs));
    }

    private static ObjectNode json(final int cpu, final CpuJitter jitter) {
        final ObjectNode json = Json.object()
                .put("core", cpu)
                .put("elapsedNs", jitter.elapsedNs())
                .put("lostNs", jitter.lostNs())
                .put("longestNs", jitter.longestNs());
        for (int i = 0; i < jitter.counts().size(); i++) {
            json.put("atLeast" + thresholdUs(i) + "Us", jitter.counts().get(i).longValue());
        }
        return json;
    }

    private static String text(final int cpu, final CpuJitter jitter) {
        final double seconds = jitter.elapsedNs() / 1e9;
        final StringBuilder text = new StringBuilder(String.format(
                Locale.ROOT,
                "Core %d lost %.3f %% of %.2f s; the longest interruption took %.1f us.%n%n%12s %14s %12s",
                cpu,
                jitter.lostPercent(),
                seconds,
                jitter.longestNs() / 1e3,
                "AT LEAST",
                "INTERRUPTIONS",
                "PER SECOND"));
        for (int i = 0; i < jitter.counts().size(); i++) {
            final long count = jitter.counts().get(i);
            text.append(String.format(Locale.ROOT, "%n%9d us %14d %12.1f", thresholdUs(i), count, count / seconds));
        }
        return text.toString();
    }

    private static long thresholdUs(final int index) {
        return TimeUnit.NANOSECONDS.toMicros(CpuJitter.THRESHOLDS_NS.get(index));
    }
}
