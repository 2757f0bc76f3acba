package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.log.Offsets;
import io.fencegate.testkit.EmbeddedFencegate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Two instances of the packaged application, from a start without a server to SIGTERM. */
class TwoInstancesIT {
    private static final int TICKS = 100;
    private static final Duration SKEW = Duration.ofMillis(150);

    // The ticks go to these jobs in turn, so that each can have a minimum hold of seconds, which a busy machine keeps
    // to.
    private static final int JOBS = 25;

    private FencegateConnection gate;

    @Test
    void eachTickRunsOnceAndAPausedInstanceIsFenced() throws Exception {
        try (var fencegate = EmbeddedFencegate.start()) {
            // With this TTL, the leader changes only if it releases its lease.
            String url = fencegate.udpUrl() + "&ttl=1h";
            fencegate.stopSequencer();
            try (var first = new Instance("first", url);
                    var second = new Instance("second", url)) {
                first.awaitLine("started");
                second.awaitLine("started");
                fencegate.restartSequencer();
                gate = fencegate.connect();

                await().atMost(Duration.ofMinutes(2))
                        .until(() -> first.output().contains("elected")
                                || second.output().contains("elected"));
                Instance leader = first.output().contains("elected") ? first : second;
                Instance standby = leader == first ? second : first;
                awaitConnection(leader, "warm-leader");
                awaitConnection(standby, "warm-standby");

                eachTickRunsOnce(leader, standby);
                aPausedJobIsFenced(standby, leader);

                assertThat(standby.output()).doesNotContain("elected");
                leader.close();
                assertThat(leader.output()).contains("revoked: CLOSED");
                standby.awaitLine("elected");
            }
        }
    }

    private void eachTickRunsOnce(Instance one, Instance other) throws Exception {
        for (int tick = 0; tick < TICKS; tick++) {
            String job = "job-" + tick % JOBS;
            awaitFree(job);
            Instant time = Instant.now().plusMillis(10);
            (tick % 2 == 0 ? one : other).send("tick " + job + " " + tick + " " + time);
            (tick % 2 == 0 ? other : one).send("tick " + job + " " + tick + " " + time.plus(SKEW));
            one.awaitLine("settled " + tick);
            other.awaitLine("settled " + tick);
        }
        List<String> ticks =
                IntStream.range(0, TICKS).mapToObj(Integer::toString).toList();
        List<String> lines = new ArrayList<>(one.output());
        lines.addAll(other.output());
        assertThat(lines.stream().filter(line -> line.matches("ran \\d+")).map(line -> line.substring(4)))
                .containsExactlyInAnyOrderElementsOf(ticks);
        assertThat(IntStream.range(0, JOBS).boxed().flatMap(job -> records("job-" + job).stream()))
                .containsExactlyInAnyOrderElementsOf(ticks);
    }

    private void aPausedJobIsFenced(Instance paused, Instance successor) throws Exception {
        paused.send("stall");
        paused.awaitLine("stalling");
        paused.signal("STOP");
        awaitFree("stalled");
        successor.send("tick stalled successor " + Instant.now());
        successor.awaitLine("settled successor");
        paused.send("resume");
        paused.signal("CONT");
        paused.awaitLine("resumed");
        assertThat(paused.output()).contains("late write refused");
        assertThat(records("stalled")).containsExactly("before", "successor");
    }

    /** Repeats a job of the instance's own until one has written, since jobs fail while it is still connecting. */
    private void awaitConnection(Instance instance, String job) {
        await().pollInterval(Duration.ofMillis(500))
                .atMost(Duration.ofMinutes(2))
                .until(() -> {
                    instance.send("tick " + job + " " + job + " " + Instant.now());
                    return gate.read(job).isPresent();
                });
    }

    private void awaitFree(String lock) {
        await().pollDelay(Duration.ZERO)
                .atMost(Duration.ofSeconds(40))
                .until(() -> gate.election(lock).leader().isEmpty());
    }

    private List<String> records(String name) {
        List<String> records = new ArrayList<>();
        gate.read(name, Offsets.FIRST, record -> records.add(new String(record.payload())));
        return records;
    }
}
