package io.fencegate.client.sequencer;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.fencegate.client.link.AeronLink;
import io.fencegate.transport.driver.StreamKinds;
import io.fencegate.transport.wakeup.DoorbellAddress;
import io.fencegate.transport.wakeup.DoorbellRinger;
import io.fencegate.transport.wakeup.SequencerDirectory;
import java.util.concurrent.ThreadLocalRandom;
import org.agrona.CloseHelper;

/**
 * The way over shared memory to the one-node sequencer of a local {@code fencegate up}. It uses a second Aeron client,
 * on the sequencer's own media driver. Each connection attempt looks for it again.
 *
 * <p>Used on the client's thread.
 */
final class IpcRoute implements AutoCloseable {
    private static final String INGRESS_CHANNEL = "aeron:ipc?term-length=128k";
    private static final String EGRESS_CHANNEL = "aeron:ipc?term-length=256k";

    /** Each session has a response stream of its own, with an ID above those of the node. */
    private static final int EGRESS_STREAM_ID_MIN = StreamKinds.OWN_EGRESS_ID_MIN;

    private final AeronLink gatewayLink;
    private final String endpoints;
    private String directory;
    private AeronLink link;
    private DoorbellRinger consensus;

    IpcRoute(final AeronLink gatewayLink, final String endpoints) {
        this.gatewayLink = gatewayLink;
        this.endpoints = endpoints;
    }

    /** Changes a context for UDP to this route, and returns true, if the route exists. */
    boolean tryUse(final AeronCluster.Context context) {
        final String found = SequencerDirectory.find(context.aeron().context().aeronDirectoryName(), endpoints);
        if (found == null) {
            close();
            return false;
        }
        if (!found.equals(directory)) {
            close();
            directory = found;
            link = gatewayLink.linkTo(found);
            consensus = new DoorbellRinger(DoorbellAddress.ofConsensus(found));
        }
        final Aeron aeron = link.get();
        if (aeron == null) {
            return false;
        }
        consensus.connect();
        context.aeron(aeron)
                .ingressChannel(INGRESS_CHANNEL)
                .ingressEndpoints(null)
                .egressChannel(EGRESS_CHANNEL)
                .egressStreamId(newEgressStreamId());
        return true;
    }

    static int newEgressStreamId() {
        return ThreadLocalRandom.current().nextInt(EGRESS_STREAM_ID_MIN, Integer.MAX_VALUE);
    }

    /** Closes the Aeron client, and returns false, if its driver is gone or has been replaced. */
    boolean checkDriver() {
        return link.poll() == 0;
    }

    /** Wakes the sequencer, after a command was published. */
    void wake() {
        consensus.ring();
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(consensus, link);
        directory = null;
        link = null;
        consensus = null;
    }
}
