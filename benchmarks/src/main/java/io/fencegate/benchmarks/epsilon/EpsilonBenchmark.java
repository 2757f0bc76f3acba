package io.fencegate.benchmarks.epsilon;

import io.fencegate.benchmarks.driver.Pace;
import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.local.WriteStream;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.DiskSpace;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Scratch;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/**
 * P6: the writes that a gateway process accepts with a heap of 128 MiB and no garbage collection. Whatever it allocates
 * for a write, a duty cycle or a timer stays in that heap. The media driver and the client run in other processes, so
 * their allocation does not count.
 *
 * <p>One writer pipelines, checks every response and reads the last write back. Nothing is timed.
 */
public final class EpsilonBenchmark implements Benchmark {
    private static final int MESSAGE_LENGTH = 64;

    private final DiskSpace diskSpace;
    private final long wanted;

    public EpsilonBenchmark() {
        this(DiskSpace.ofSystem(), 0);
    }

    /** With 0 writes wanted, the effort decides. */
    EpsilonBenchmark(final DiskSpace diskSpace, final long wanted) {
        this.diskSpace = diskSpace;
        this.wanted = wanted;
    }

    @Override
    public List<Measure> run(final Run run) throws Exception {
        final long writes = wanted > 0 ? wanted : run.byEffort(20_000L, 2_000_000L, EpsilonResult.GOAL);
        final Optional<String> lack = diskSpace.lacks(run.directory(), DiskSpace.journaled(writes, MESSAGE_LENGTH));
        if (lack.isPresent()) {
            return List.of(EpsilonResult.refused(lack.get()));
        }
        try (Scratch scratch = run.scratch();
                EpsilonGateway gateway = new EpsilonGateway(scratch.directory())) {
            scratch.include(Path.of(gateway.aeronDirectory()));
            return List.of(feed(run, gateway, writes).row());
        }
    }

    private static EpsilonResult feed(final Run run, final EpsilonGateway gateway, final long wanted) throws Exception {
        try (FencegateClient client = FencegateClient.connect(
                        ClientConfig.of(gateway.aeronDirectory()).withGateway(gateway.channel()));
                WriteStream stream = new WriteStream(client, "benchmarks/epsilon", MESSAGE_LENGTH)) {

            final boolean first = pump(run, gateway, stream, wanted / EpsilonResult.FIRST_PART);
            final OptionalLong heapAtFirst = first ? gateway.heap().used() : OptionalLong.empty();
            final boolean all = first && pump(run, gateway, stream, wanted);
            if (all) {
                stream.verifyLast();
            }
            final boolean died = !gateway.isAlive();
            final String words = died && !run.isStopped() ? gateway.lastOutput() : "";
            return new EpsilonResult(
                    kind(all, run.isStopped(), words),
                    wanted,
                    stream.acknowledged(),
                    heapAtFirst,
                    gateway.heap().used(),
                    words);
        }
    }

    private static EpsilonResult.Kind kind(final boolean all, final boolean stopped, final String words) {
        if (all) {
            return EpsilonResult.Kind.REACHED;
        }
        if (stopped) {
            return EpsilonResult.Kind.STOPPED;
        }
        return EpsilonGateway.isOutOfMemory(words) ? EpsilonResult.Kind.OUT_OF_MEMORY : EpsilonResult.Kind.DIED;
    }

    /** Writes until so many are acknowledged. Returns false if the gateway died or the run was stopped first. */
    private static boolean pump(final Run run, final EpsilonGateway gateway, final WriteStream stream, final long last)
            throws Exception {
        final BooleanSupplier stopped = () -> {
            if (!gateway.isAlive()) {
                throw new WrongResponseException("the gateway died");
            }
            run.reportProgress(stream.acknowledged() + " writes");
            return run.isStopped();
        };
        try {
            run.idling()
                    .driver(stream, new Pace.Saturating(), stopped)
                    .run(last - stream.acknowledged(), Long.MAX_VALUE);
        } catch (final WrongResponseException wrong) {
            if (gateway.isAlive()) {
                throw wrong;
            }
        }
        return stream.acknowledged() == last;
    }
}
