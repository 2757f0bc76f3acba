package io.fencegate.benchmarks.logs;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.BlockingCalls;
import io.fencegate.benchmarks.driver.Exchange;
import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.peers.server.FencegateServer;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.benchmarks.testbed.Testbed;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.Follower;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.log.Offsets;
import io.fencegate.harness.Paired;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A blocking writer beside followers of other, idle resources, against the same writer and server without readers. */
public final class FollowedWriterBenchmark extends LogBenchmark {
    @Override
    List<Measure> measure(final Run run, final Testbed testbed) throws Exception {
        final FencegateServer server = startServer(testbed);
        final Exchange write = openLog(testbed, server, "written")::append;
        final Blocks blocks = new Blocks(run, server, write);
        final Paired<List<Block>> pairs = rounds(run).compare(blocks::besideFollowers, blocks::alone);
        final List<Measure> rows = new ArrayList<>();
        for (final int rate : RATES) {
            rows.add(Measure.ratio(
                    "",
                    "write beside " + blocks.count + " followers, p50, " + describeRate(rate) + ", IPC, polling client",
                    Goal.atMost(1.1),
                    pairs,
                    block -> block.get(RATES.indexOf(rate)).p50Us(),
                    new Measure.Names("beside followers", "alone"),
                    "us"));
        }
        return rows;
    }

    /** The two kinds of block, each with one result for every rate. */
    private static final class Blocks {
        /** The gateway learns of a closed connection from the media driver, whose timer runs once a second. */
        private static final long DISCONNECT_NS = TimeUnit.SECONDS.toNanos(2);

        private final Run run;
        private final FencegateServer server;
        private final Exchange writer;
        private final int count;
        private long disconnectedNs = System.nanoTime();

        Blocks(final Run run, final FencegateServer server, final Exchange writer) {
            this.run = run;
            this.server = server;
            this.writer = writer;
            count = run.byEffort(10, 1_000, 1_000);
        }

        List<Block> alone() throws Exception {
            TimeUnit.NANOSECONDS.sleep(disconnectedNs - System.nanoTime());
            return write();
        }

        List<Block> besideFollowers() throws Exception {
            final BlockingQueue<String> received = new LinkedBlockingQueue<>();
            try (FencegateConnection gate = FencegateConnection.connect(server.url(Transport.IPC))) {
                final List<Follower> followers = new ArrayList<>();
                for (int i = 0; i < count; i++) {
                    final String name = "followed-" + i;
                    followers.add(gate.follow(name, Offsets.NEXT, record -> received.add(name)));
                }
                final List<Block> blocks = write();
                checkFollowing(gate, followers, received);
                followers.forEach(Follower::close);
                return blocks;
            } finally {
                disconnectedNs = System.nanoTime() + DISCONNECT_NS;
            }
        }

        /** No follower has ended or had a record, and the oldest one gets its next. */
        private static void checkFollowing(
                final FencegateConnection gate, final List<Follower> followers, final BlockingQueue<String> received)
                throws InterruptedException {
            try (HeldLock held = gate.mutex("followed-0").acquire()) {
                held.write(new byte[1]);
            }
            final String first = received.poll(1, TimeUnit.MINUTES);
            final long ended = followers.stream()
                    .filter(follower -> follower.completion().isDone())
                    .count();
            if (!"followed-0".equals(first) || ended > 0) {
                throw new WrongResponseException("firstReceiver=" + first + " followersEnded=" + ended);
            }
        }

        private List<Block> write() throws Exception {
            final List<Block> blocks = new ArrayList<>();
            for (final int rate : RATES) {
                blocks.add(BlockingCalls.driver(writer, rate).block(blockNs(run)));
            }
            return blocks;
        }
    }
}
