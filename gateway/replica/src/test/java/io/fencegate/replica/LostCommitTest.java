package io.fencegate.replica;

import static io.fencegate.replica.Writes.grant;
import static io.fencegate.replica.Writes.payload;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.aeron.Aeron;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.ConsensusModule;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.WriteUnansweredException;
import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.cluster.config.ThreadingConfig;
import io.fencegate.testsupport.TestNetwork;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntConsumer;
import org.agrona.CloseHelper;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The schedule of Aeron pull request 2147, on a real cluster: Aeron commits an entry that only the leader has, because a
 * member of an older term reports a log of that length, and later loses it.
 */
@Tag("system")
@Tag("full")
class LostCommitTest {
    private static final int LOG_STREAM = ConsensusModule.Configuration.logStreamId();
    private static final int CONSENSUS_STREAM = ConsensusModule.Configuration.consensusStreamId();
    private static final int TAIL_LENGTH = 16 << 10;

    private TestNetwork network;
    private GatewayTestCluster cluster;

    @BeforeEach
    void startCluster(@TempDir final Path directory) {
        network = TestNetwork.open();
        cluster = new GatewayTestCluster(directory, LostCommitTest::withSleepingThreads);
        cluster.startAll();
    }

    @AfterEach
    void stopCluster() {
        network.unmute();
        network.heal();
        CloseHelper.closeAll(cluster, network);
    }

    @Test
    void anEntryThatAeronCommitsWithoutAMajorityIsNotAcknowledged() {
        final int leader = loseACommit(cluster::stop);
        cluster.start(leader);
        cluster.awaitNotice("member " + leader + " truncated its journal");
        assertEquals(List.of("new"), cluster.finish());
    }

    @Test
    void aMemberThatAppliedTheEntryRestartsWhenItsLogIsTruncated() {
        final int leader = loseACommit(member -> network.mute(cluster.aeronDirectory(member)));
        network.unmute();
        cluster.awaitNotice("member " + leader + " has applied log entries that the leader lacks");
        cluster.awaitNotice("member " + leader + " truncated its journal");
        assertEquals(List.of("new"), cluster.finish());
    }

    @Test
    void aRecordThatNobodyRepeatsIsRemovedInAnIdleCluster() {
        final int oldLeader = stopLeaderWithAnUnreplicatedTail();
        final int leader = cluster.leader();
        final long position;
        try (FencegateClient client = FencegateClient.connect(hasty(2))) {
            final FencedWriter writer = client.open(grant("orders", 2));
            position = cluster.member(leader).position();
            network.drop(cluster.aeronDirectory(cluster.follower()), LOG_STREAM);
            assertThrows(WriteUnansweredException.class, () -> writer.write(payload("new", 8)));
        }
        reportOldLog(oldLeader);
        cluster.await("Aeron's false commit", () -> cluster.member(leader).position() == position + 1);
        network.keepDropping(LOG_STREAM);
        cluster.stop(leader);
        network.heal();
        cluster.leader();
        cluster.start(leader);

        cluster.awaitNotice("member " + leader + " truncated its journal");
        assertEquals(List.of(), cluster.finish());
    }

    /** Returns the leader that applied the lost entry, after the client's write has succeeded at another one. */
    private int loseACommit(final IntConsumer removeLeader) {
        final int oldLeader = stopLeaderWithAnUnreplicatedTail();
        final int leader = cluster.leader();
        final int follower = cluster.follower();
        try (FencegateClient client = FencegateClient.connect(cluster.client(2))) {
            final FencedWriter writer = client.open(grant("orders", 2));
            final long position = cluster.member(leader).position();
            network.drop(cluster.aeronDirectory(follower), LOG_STREAM);
            final CompletableFuture<Long> write = CompletableFuture.supplyAsync(
                    () -> writer.write(payload("new", 8)).position());

            reportOldLog(oldLeader);
            cluster.await("Aeron's false commit", () -> cluster.member(leader).position() == position + 1);
            assertThrows(TimeoutException.class, () -> write.get(500, TimeUnit.MILLISECONDS));

            network.keepDropping(LOG_STREAM);
            removeLeader.accept(leader);
            assertEquals(position, cluster.member(follower).position(), "only that leader had the write");
            network.heal();
            assertEquals(position + 2, write.join(), "the new leader journals the reopen and the repeated write");
        }

        return leader;
    }

    private int stopLeaderWithAnUnreplicatedTail() {
        try (FencegateClient client = FencegateClient.connect(hasty(1))) {
            final FencedWriter writer = client.open(grant("orders", 1));
            final int leader = cluster.leader();
            network.drop(cluster.aeronDirectory((leader + 1) % 3), LOG_STREAM);
            network.drop(cluster.aeronDirectory((leader + 2) % 3), LOG_STREAM);
            final long end = recordedPosition(leader) + TAIL_LENGTH;
            assertThrows(WriteUnansweredException.class, () -> writer.write(payload("old", TAIL_LENGTH)));
            // On a busy machine, the client can give up before the leader has recorded the write.
            cluster.await("the unreplicated tail", () -> recordedPosition(leader) >= end);
            network.keepDropping(LOG_STREAM);
            cluster.stop(leader);
            network.heal();
            return leader;
        }
    }

    private long recordedPosition(final int member) {
        final MutableLong position = new MutableLong();
        try (Aeron aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(cluster.aeronDirectory(member).toString()))) {
            final CountersReader counters = aeron.countersReader();
            counters.forEach((id, type, key, label) -> {
                if (type == RecordingPos.RECORDING_POSITION_TYPE_ID) {
                    position.set(Math.max(position.get(), counters.getCounterValue(id)));
                }
            });
        }
        return position.get();
    }

    /** The member reports the length of its old log, and does not hear that it has to truncate it. */
    private void reportOldLog(final int member) {
        network.drop(cluster.aeronDirectory(member), CONSENSUS_STREAM);
        cluster.start(member);
    }

    /** A test network cannot wake a member's threads. They would back off instead, which costs far more CPU time. */
    private static MemberConfig withSleepingThreads(final MemberConfig config) {
        return config.withNode(base -> base.with(ThreadingConfig.of(IdlePolicy.SLEEP)));
    }

    private ClientConfig hasty(final long clientId) {
        final long second = TimeUnit.SECONDS.toNanos(1);
        return cluster.client(clientId).withTimeouts(3 * second, second, 3 * second);
    }
}
