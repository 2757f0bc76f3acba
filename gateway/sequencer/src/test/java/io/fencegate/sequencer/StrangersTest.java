package io.fencegate.sequencer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionConnectRequestEncoder;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.logbuffer.BufferClaim;
import io.aeron.logbuffer.FrameDescriptor;
import io.fencegate.testsupport.Await;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who connects says where it listens, before anybody knows who it is. */
@Tag("system")
class StrangersTest {
    private static final int CONNECTS = 20;

    @TempDir
    Path directory;

    @Test
    @Tag("full")
    void whoSaysThatItListensSomewhereCostsANodeLittleAndNotForLong() {
        try (SequencerTestCluster cluster = new SequencerTestCluster(1, directory);
                TestClient client = new TestClient(directory.resolve("client"), cluster.ingressEndpoints());
                Aeron aeron = connected(directory.resolve("client"))) {
            assertEquals(
                    "Granted",
                    client.call(client.commands.acquire(1, 1, 60_000, 0, "before"), 1)
                            .kind());
            final Set<String> before = logs(cluster);
            final Set<String> opened = new HashSet<>();
            final ExclusivePublication stranger = ingress(aeron, cluster);
            connect(stranger, 1, "nonsense");
            connect(stranger, 2, "aeron:udp?endpoint=no-such-host.invalid:4000");
            connect(stranger, 3, "aeron:udp?endpoint=127.0.0.1:9|interface=no-such-host.invalid");
            for (int i = 0; i < CONNECTS; i++) {
                connect(stranger, 100 + i, "aeron:udp?endpoint=127.0.0.1:9|linger=1000h");
            }
            // The one with an interface, too: which it is the node says.
            Await.until(() -> {
                opened.addAll(logs(cluster));
                // What was there for the node's start may go meanwhile.
                opened.removeAll(before);
                return opened.size() > CONNECTS;
            });
            assertEquals(
                    "Granted",
                    client.call(client.commands.acquire(1, 2, 60_000, 0, "beside"), 2)
                            .kind());
            Await.until(() -> {
                client.keepAlive();
                return logs(cluster).size() <= before.size();
            });
        }
    }

    /** Aeron Cluster believes the length of a part that is not there. */
    @Test
    void aRequestThatIsShorterThanItSaysEndsNoNode() {
        try (SequencerTestCluster cluster = new SequencerTestCluster(1, directory);
                TestClient client = new TestClient(directory.resolve("client"), cluster.ingressEndpoints());
                Aeron aeron = connected(directory.resolve("client"));
                Aeron node = connected(cluster.aeronDirectory(0))) {
            final UnsafeBuffer request = new UnsafeBuffer(new byte[128]);
            final SessionConnectRequestEncoder connect = new SessionConnectRequestEncoder()
                    .wrapAndApplyHeader(request, 0, new MessageHeaderEncoder())
                    .responseChannel("aeron:udp?endpoint=127.0.0.1:9");
            final int length = MessageHeaderEncoder.ENCODED_LENGTH + connect.encodedLength();
            // Where the next part would be.
            request.putInt(length, 1 << 30);
            for (final int sent : new int[] {length, length + Integer.BYTES}) {
                final long before = dropped(node);
                try (ExclusivePublication stranger = ingress(aeron, cluster)) {
                    Await.until(() -> stranger.offer(request, 0, sent) > 0);
                    Await.until(() -> dropped(node) > before);
                }
            }
            final long before = dropped(node);
            try (ExclusivePublication stranger = ingress(aeron, cluster)) {
                // In two parts, the first one too short to say what it is.
                part(stranger, FrameDescriptor.BEGIN_FRAG_FLAG, request, 0, 4);
                part(stranger, FrameDescriptor.END_FRAG_FLAG, request, 4, length);
                Await.until(() -> dropped(node) > before);
            }
            assertEquals(
                    "Granted",
                    client.call(client.commands.acquire(1, 1, 60_000, 0, "after"), 1)
                            .kind());
        }
    }

    private static void part(
            final ExclusivePublication stranger,
            final byte flags,
            final UnsafeBuffer message,
            final int begin,
            final int end) {
        final BufferClaim claim = new BufferClaim();
        Await.until(() -> stranger.tryClaim(end - begin, claim) > 0);
        claim.buffer().putBytes(claim.offset(), message, begin, end - begin);
        claim.flags(flags).commit();
    }

    private static Aeron connected(final Path driver) {
        return Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.toString()));
    }

    private static ExclusivePublication ingress(final Aeron aeron, final SequencerTestCluster cluster) {
        return aeron.addExclusivePublication(
                "aeron:udp?endpoint=" + cluster.ingressEndpoints().substring("0=".length()),
                AeronCluster.Configuration.INGRESS_STREAM_ID_DEFAULT);
    }

    private static long dropped(final Aeron node) {
        return node.countersReader().getCounterValue(SystemCounterDescriptor.INVALID_PACKETS.id());
    }

    private static void connect(final ExclusivePublication ingress, final int streamId, final String channel) {
        final UnsafeBuffer request = new UnsafeBuffer(new byte[512]);
        final SessionConnectRequestEncoder connect = new SessionConnectRequestEncoder()
                .wrapAndApplyHeader(request, 0, new MessageHeaderEncoder())
                .correlationId(streamId)
                .responseStreamId(streamId)
                .version(AeronCluster.Configuration.PROTOCOL_SEMANTIC_VERSION)
                .responseChannel(channel)
                .putEncodedCredentials(new byte[0], 0, 0)
                .clientInfo("");
        Await.until(() -> ingress.offer(request, 0, MessageHeaderEncoder.ENCODED_LENGTH + connect.encodedLength()) > 0);
    }

    /** Publications of the node, each with a log of its own. */
    private static Set<String> logs(final SequencerTestCluster cluster) {
        return Set.of(cluster.aeronDirectory(0).resolve("publications").toFile().list());
    }
}
