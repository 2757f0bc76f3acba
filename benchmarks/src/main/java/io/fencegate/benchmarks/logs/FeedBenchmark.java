package io.fencegate.benchmarks.logs;

import io.fencegate.benchmarks.driver.LoadDriver;
import io.fencegate.benchmarks.driver.Pace;
import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.local.WriteStream;
import io.fencegate.benchmarks.measure.Figure;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.peers.fleet.FencegateHosts;
import io.fencegate.benchmarks.peers.server.FencegateServer;
import io.fencegate.benchmarks.peers.server.Hosts;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.benchmarks.testbed.Build;
import io.fencegate.benchmarks.testbed.Installation;
import io.fencegate.benchmarks.testbed.Testbed;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.connection.Feed;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.log.FeedBookmark;
import io.fencegate.client.log.FeedRecord;
import io.fencegate.client.log.Offsets;
import io.fencegate.harness.Paired;
import io.fencegate.harness.SelfSigned;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** A writer that pipelines at its full rate beside a feed of its records, against the same writer without the feed. */
public final class FeedBenchmark implements Benchmark {
    private static final String PREFIX = "fed/";
    private static final int RECORD_LENGTH = 64;
    private static final Duration POLL = Duration.ofMillis(10);

    /** The writes per second of one block, and how much longer than the writer the feed took, as a ratio. */
    private record Result(double rate, double feedTime) {}

    @Override
    public List<Measure> run(final Run run) throws Exception {
        final List<Measure> rows = new ArrayList<>();
        rows.addAll(run.attempt("feed of one unsynced gateway", () -> measureOneHost(run, false)));
        rows.addAll(run.attempt("feed of one synced gateway", () -> measureOneHost(run, true)));
        rows.addAll(run.attempt("feed of three hosts", () -> measureThreeHosts(run)));
        return rows;
    }

    private static List<Measure> measureOneHost(final Run run, final boolean isSynced) throws Exception {
        try (Testbed testbed = new Testbed(Installation.ofCheckout(), run)) {
            final FencegateServer server = testbed.startServer(Testbed.DEFAULT_PROFILE, isSynced);
            final FencegateClient client = testbed.client(server, Transport.IPC);
            final String topology = "one host, IPC, durability=" + (isSynced ? "disk" : "process");
            return measure(run, topology, client, () -> testbed.connect(server, Transport.IPC));
        }
    }

    private static List<Measure> measureThreeHosts(final Run run) throws Exception {
        try (Testbed testbed = new Testbed(Installation.ofCheckout(), run)) {
            final SelfSigned tls = SelfSigned.create(testbed.newDirectory(), "IP:127.0.0.1");
            final Path memory = testbed.add(run.buffers()).directory().toAbsolutePath();
            final Hosts.Launch launch = new Hosts.Launch(List.of(), "");
            final FencegateHosts hosts =
                    new FencegateHosts(testbed, Build.own(testbed.installation()), tls, memory, launch);
            final String url = hosts.udpUrl() + "&timeout=60s";
            final FencegateClient client = testbed.add(FencegateClient.connect(url));
            return measure(run, "three hosts, UDP", client, () -> testbed.add(FencegateConnection.connect(url)));
        }
    }

    private static List<Measure> measure(
            final Run run,
            final String topology,
            final FencegateClient client,
            final Callable<FencegateConnection> connector)
            throws Exception {
        // Without a reader, the gateway would put off the indexing of the baseline's writes until after its block.
        connector.call().follow("idle", Offsets.NEXT, _ -> {});
        final FencegateConnection gate = connector.call();
        try (WriteStream writer = WriteStream.leased(client, PREFIX + "written", RECORD_LENGTH)) {
            final Blocks blocks = new Blocks(run, writer, gate);
            final Paired<Result> pairs = run.rounds(run.byEffort(0, 10, 20), run.byEffort(1, 10, 20))
                    .compare(blocks::besideFeed, blocks::alone);
            return List.of(
                    Measure.ratio(
                            "",
                            "pipelined writes beside their feed, " + topology,
                            Goal.atLeast(0.9),
                            pairs,
                            Result::rate,
                            new Measure.Names("beside the feed", "alone"),
                            "writes/s"),
                    Measure.ofPairs(
                            "",
                            "the feed's time against the writer's, " + topology,
                            Goal.atMost(1.05),
                            pairs,
                            () -> List.of(new Figure("ratio", pairs.subject(Result::feedTime), ""))));
        }
    }

    /** The two kinds of block. The consumer has its own thread. */
    private static final class Blocks {
        private final WriteStream writer;
        private final FencegateConnection gate;
        private final LoadDriver driver;
        private final long blockNs;
        private volatile long sequenceLast;

        Blocks(final Run run, final WriteStream writer, final FencegateConnection gate) {
            this.writer = writer;
            this.gate = gate;
            driver = new LoadDriver(
                    writer, new Pace.Saturating(), ClientConfig.IDLE_STRATEGIES_DEFAULT.get()::idle, run.stopped());
            blockNs = TimeUnit.MILLISECONDS.toNanos(run.byEffort(20, 500, 1_000));
        }

        Result alone() throws Exception {
            return new Result(driver.block(blockNs).rate(), 0);
        }

        Result besideFeed() throws Exception {
            try (Feed feed = gate.feed(PREFIX, FeedBookmark.NEXT)) {
                final long sequenceBefore = writer.acknowledged();
                sequenceLast = Long.MAX_VALUE;
                final FutureTask<Long> consumer = new FutureTask<>(() -> consume(feed, sequenceBefore));
                Thread.ofPlatform().name("feed-consumer").daemon().start(consumer);
                final long startNs = System.nanoTime();
                final double rate = driver.block(blockNs).rate();
                final long writtenNs = System.nanoTime();
                sequenceLast = writer.acknowledged();
                final long receivedNs = consumer.get(WriteStream.TIMEOUT_NS, TimeUnit.NANOSECONDS);
                return new Result(rate, (double) (receivedNs - startNs) / (writtenNs - startNs));
            }
        }

        /** Checks that every write arrives once and in order, and returns the time at which the last one did. */
        private long consume(final Feed feed, final long sequenceBefore) {
            long sequence = sequenceBefore;
            long receivedNs = 0;
            while (sequence < sequenceLast) {
                final List<FeedRecord> records = feed.poll(POLL).records();
                for (final FeedRecord record : records) {
                    final long found = ByteBuffer.wrap(record.payload())
                            .order(ByteOrder.nativeOrder())
                            .getLong();
                    if (found != ++sequence) {
                        throw new WrongResponseException("expected=" + sequence + " fed=" + found);
                    }
                }
                receivedNs = records.isEmpty() ? receivedNs : System.nanoTime();
            }
            return receivedNs;
        }
    }
}
