package io.fencegate.replica;

import static io.fencegate.replica.Writes.grant;
import static io.fencegate.replica.Writes.payload;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.Configuration;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.WriteUnansweredException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The schedule of Aeron pull request 2147, on a real cluster: Aeron commits an entry that only the leader has, because a
 * member of an older term reports a log of that length, and later loses it.
 */
class LostCommitTest {
    private static final int LOG_STREAM = ConsensusModule.Configuration.logStreamId();
    private static final int CONSENSUS_STREAM = ConsensusModule.Configuration.consensusStreamId();

    private TestCluster cluster;

    @BeforeEach
    void startCluster(@TempDir final Path directory) {
        System.setProperty(Configuration.RECEIVE_CHANNEL_ENDPOINT_SUPPLIER_PROP_NAME, LossyEndpoints.class.getName());
        System.setProperty(Configuration.SEND_CHANNEL_ENDPOINT_SUPPLIER_PROP_NAME, LossyEndpoints.class.getName());
        cluster = new TestCluster(directory, UnaryOperator.identity());
        cluster.startAll();
    }

    @AfterEach
    void stopCluster() {
        System.clearProperty(Configuration.RECEIVE_CHANNEL_ENDPOINT_SUPPLIER_PROP_NAME);
        System.clearProperty(Configuration.SEND_CHANNEL_ENDPOINT_SUPPLIER_PROP_NAME);
        LossyEndpoints.unmute();
        LossyEndpoints.heal();
        cluster.close();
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
        final int leader = loseACommit(member -> {
            LossyEndpoints.mute(cluster.aeronDirectory(member));
            // A retransmission may already be on its way to the follower.
            LossyEndpoints.keepDropping(LOG_STREAM);
        });
        LossyEndpoints.unmute();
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
            LossyEndpoints.drop(cluster.aeronDirectory(cluster.follower()), LOG_STREAM);
            assertThrows(WriteUnansweredException.class, () -> writer.write(payload("new", 8)));
        }
        reportOldLog(oldLeader);
        cluster.await("Aeron's false commit", () -> cluster.member(leader).position() == position + 1);
        cluster.stop(leader);
        LossyEndpoints.heal();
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
            LossyEndpoints.drop(cluster.aeronDirectory(follower), LOG_STREAM);
            final CompletableFuture<Long> write = CompletableFuture.supplyAsync(
                    () -> writer.write(payload("new", 8)).position());

            reportOldLog(oldLeader);
            cluster.await("Aeron's false commit", () -> cluster.member(leader).position() == position + 1);
            assertThrows(TimeoutException.class, () -> write.get(500, TimeUnit.MILLISECONDS));

            removeLeader.accept(leader);
            assertEquals(position, cluster.member(follower).position(), "only that leader had the write");
            LossyEndpoints.heal();
            assertEquals(position + 1, write.join(), "the new leader accepts the repeated write");
        }

        return leader;
    }

    private int stopLeaderWithAnUnreplicatedTail() {
        try (FencegateClient client = FencegateClient.connect(hasty(1))) {
            final FencedWriter writer = client.open(grant("orders", 1));
            final int leader = cluster.leader();
            LossyEndpoints.drop(cluster.aeronDirectory((leader + 1) % 3), LOG_STREAM);
            LossyEndpoints.drop(cluster.aeronDirectory((leader + 2) % 3), LOG_STREAM);
            assertThrows(WriteUnansweredException.class, () -> writer.write(payload("old", 16 << 10)));
            cluster.stop(leader);
            LossyEndpoints.heal();
            return leader;
        }
    }

    /** The member reports the length of its old log, and does not hear that it has to truncate it. */
    private void reportOldLog(final int member) {
        LossyEndpoints.drop(cluster.aeronDirectory(member), CONSENSUS_STREAM);
        cluster.start(member);
    }

    private ClientConfig hasty(final long clientId) {
        final long second = TimeUnit.SECONDS.toNanos(1);
        return cluster.client(clientId).withTimeouts(3 * second, second, 3 * second);
    }
}
