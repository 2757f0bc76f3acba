package io.fencegate.benchmarks.latency;

import io.aeron.driver.MediaDriver;
import io.fencegate.benchmarks.driver.LoadDriver;
import io.fencegate.benchmarks.driver.Pace;
import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.latency.system.LocalMembers;
import io.fencegate.benchmarks.local.WriteStream;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Scratch;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.EmbeddedDriver;
import io.fencegate.client.FencegateClient;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * P5 for a replicated gateway: the bytes that the service threads of three members in this JVM allocate per write, with
 * one pending write and with many. That includes the duty cycles of the media driver that these threads run.
 */
public final class MemberAllocationBenchmark implements Benchmark {
    private static final int MESSAGE_LENGTH = 64;
    private static final long ATTEMPT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final List<Integer> WINDOWS = List.of(64, 1);

    @Override
    public List<Measure> run(final Run run) throws Exception {
        try (Scratch scratch = run.scratch();
                Scratch buffers = run.buffers();
                LocalMembers members = new LocalMembers(scratch.directory(), buffers.directory());
                MediaDriver driver = EmbeddedDriver.launch();
                FencegateClient client = FencegateClient.connect(ClientConfig.of(driver.aeronDirectoryName())
                        .withGateway(members.channel())
                        .withTimeouts(WriteStream.TIMEOUT_NS, ATTEMPT_TIMEOUT_NS, WriteStream.TIMEOUT_NS));
                WriteStream stream = new WriteStream(client, "members", MESSAGE_LENGTH)) {
            final List<Measure> rows = new ArrayList<>();
            for (final int window : WINDOWS) {
                rows.addAll(measure(run, members, stream, window));
            }
            if (stream.acknowledged() > 0) {
                stream.verifyLast();
            }
            return rows;
        }
    }

    private static List<Measure> measure(
            final Run run, final LocalMembers members, final WriteStream stream, final int window) throws Exception {
        final LoadDriver driver = new LoadDriver(
                stream, new Pace.Closed(window, 0), ClientConfig.IDLE_STRATEGIES_DEFAULT.get()::idle, () -> false);
        final Size size = run.byEffort(new Size(1, 2, 50), new Size(10, 10, 1_000), new Size(20, 10, 2_000));
        final int writes = window == 1 ? size.writes() : size.writes() * Size.PIPELINED_FACTOR;
        boolean isClean = false;
        for (int i = 0; i < size.warmupsMax() && !isClean && !run.isStopped(); i++) {
            run.reportProgress("warming up, window=" + window);
            final Block block = block(members, driver, writes);
            isClean = block.leaderBytes() + block.followerBytes() == 0;
        }
        final List<Block> blocks = new ArrayList<>();
        while (blocks.size() < size.blocks() && !run.isStopped()) {
            run.reportProgress("window=" + window);
            blocks.add(block(members, driver, writes));
        }
        final String what = "allocation per replicated write, window=" + window + ", on the service ";
        return List.of(
                Allocations.row(
                        what + "thread of the leader", blocks, size.blocks(), Block::leaderBytes, Block::writes),
                Allocations.row(
                        what + "threads of both followers",
                        blocks,
                        size.blocks(),
                        Block::followerBytes,
                        Block::writes));
    }

    private static Block block(final LocalMembers members, final LoadDriver driver, final int writes) throws Exception {
        final int leader = members.leader();
        final List<Allocations> threads =
                members.serviceThreads().stream().map(Allocations::new).toList();
        threads.forEach(Allocations::begin);
        driver.run(writes, Long.MAX_VALUE);
        members.awaitApplied();
        threads.forEach(Allocations::end);
        if (leader < 0 || members.leader() != leader) {
            throw new WrongResponseException(
                    "an election invalidated the block: before=" + leader + " after=" + members.leader());
        }
        final long leaderBytes = threads.get(leader).ofOther();
        return new Block(
                writes,
                leaderBytes,
                threads.stream().mapToLong(Allocations::ofOther).sum() - leaderBytes);
    }

    private record Block(long writes, long leaderBytes, long followerBytes) {}

    private record Size(int warmupsMax, int blocks, int writes) {
        static final int PIPELINED_FACTOR = 10;
    }
}
