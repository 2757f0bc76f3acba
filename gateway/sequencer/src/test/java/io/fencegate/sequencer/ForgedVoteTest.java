package io.fencegate.sequencer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.maintenance.MaintenanceCounters;
import io.fencegate.testsupport.Await;
import io.fencegate.transport.link.Sealing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A socket without the key asks the leader for its vote in a later term. */
class ForgedVoteTest {
    private static final int STREAM_ID = ConsensusModule.Configuration.CONSENSUS_STREAM_ID_DEFAULT;
    private static final int ELECTIONS = AeronCounters.CLUSTER_ELECTION_COUNT_TYPE_ID;
    private static final int DROPPED = MaintenanceCounters.DATAGRAMS_DROPPED_TYPE_ID;
    private static final int FORGERIES = 100;
    private static final long LATER_TERM = 50;

    @TempDir
    private Path directory;

    @Test
    void aSealedClusterCountsTheDatagramsAndKeepsItsLeader() throws IOException {
        final Sealing sealing =
                Sealing.of(purpose -> List.of(SequencerTestCluster.KEY.derive(purpose)), Sealing.State.SEALED);
        try (SequencerTestCluster cluster = new SequencerTestCluster(directory, sealing);
                Forger forger = new Forger(cluster)) {
            final long elections = forger.leaderCounter(ELECTIONS);
            final long dropped = forger.leaderCounter(DROPPED);

            Await.until(() -> forger.send() && forger.leaderCounter(DROPPED) >= dropped + FORGERIES);

            assertEquals(elections, forger.leaderCounter(ELECTIONS));
            assertEquals(forger.leader, cluster.awaitLeader());
        }
    }

    @Test
    void withoutSealingTheSameDatagramsCauseAnElection() throws IOException {
        try (SequencerTestCluster cluster = new SequencerTestCluster(directory, Sealing.NONE);
                Forger forger = new Forger(cluster)) {
            final long elections = forger.leaderCounter(ELECTIONS);

            Await.until(() -> forger.send() && forger.leaderCounter(ELECTIONS) > elections);
        }
    }

    private static final class Forger implements AutoCloseable {
        final int leader;

        private final DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        private final InetSocketAddress target;
        private final Aeron reader;

        Forger(final SequencerTestCluster cluster) throws IOException {
            cluster.awaitReady();
            leader = cluster.awaitLeader();
            final MemberAddress address = cluster.config(leader).node().self();
            target = new InetSocketAddress(address.host(), address.consensusPort());
            reader = Aeron.connect(new Aeron.Context()
                    .aeronDirectoryName(cluster.aeronDirectory(leader).toString()));
        }

        /** Sets up a stream and sends its first message, without waiting for a response. Returns true. */
        boolean send() {
            send(new SetupFlyweight(new UnsafeBuffer(new byte[SetupFlyweight.HEADER_LENGTH]))
                    .streamId(STREAM_ID)
                    .termLength(1 << 16)
                    .mtuLength(1408)
                    .headerType(HeaderFlyweight.HDR_TYPE_SETUP));
            final DataHeaderFlyweight frame = new DataHeaderFlyweight(new UnsafeBuffer(new byte[96]));
            new RequestVoteEncoder()
                    .wrapAndApplyHeader(frame, DataHeaderFlyweight.HEADER_LENGTH, new MessageHeaderEncoder())
                    .candidateTermId(LATER_TERM)
                    .candidateMemberId((leader + 1) % 3)
                    .protocolVersion(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION);
            send(frame.streamId(STREAM_ID)
                    .headerType(HeaderFlyweight.HDR_TYPE_DATA)
                    .flags(DataHeaderFlyweight.BEGIN_AND_END_FLAGS));
            return true;
        }

        long leaderCounter(final int type) {
            final CountersReader counters = reader.countersReader();
            final AtomicLong value = new AtomicLong(-1);
            counters.forEach((counterId, typeId, key, label) -> {
                if (typeId == type) {
                    value.set(counters.getCounterValue(counterId));
                }
            });
            return value.get();
        }

        @Override
        public void close() {
            socket.close();
            reader.close();
        }

        private void send(final HeaderFlyweight frame) {
            try {
                socket.send(
                        new DatagramPacket(frame.frameLength(frame.capacity()).byteArray(), frame.capacity(), target));
            } catch (final IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }
}
