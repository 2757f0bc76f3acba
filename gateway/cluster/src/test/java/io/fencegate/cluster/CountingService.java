package io.fencegate.cluster;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import io.aeron.security.AuthenticatorSupplier;
import io.aeron.security.DefaultAuthenticatorSupplier;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A hosted service that counts the messages it receives over IPC ingress, with hooks for faults. */
final class CountingService implements HostedService, ClusteredService {
    volatile long count;
    volatile long clusterIdAtStart;
    volatile boolean canApplyAtOnce = true;
    volatile boolean allowsSnapshots = true;
    volatile Runnable onStart = () -> {};
    volatile Runnable onBackgroundWork = () -> {};
    volatile Runnable onConsensusCycle = () -> {};
    volatile Consumer<Header> onMessage = header -> {};

    boolean mayShareThread;
    int featureLevel = 1;

    private ClusterNode node;
    private volatile Cluster cluster;

    Aeron aeron() {
        return cluster.aeron();
    }

    @Override
    public ClusteredService service() {
        return this;
    }

    @Override
    public AuthenticatorSupplier authenticators() {
        return new DefaultAuthenticatorSupplier();
    }

    @Override
    public int featureLevel() {
        return featureLevel;
    }

    @Override
    public int featureLevelMin() {
        return featureLevel;
    }

    @Override
    public boolean mayShareThread() {
        return mayShareThread;
    }

    @Override
    public boolean canApplyAtOnce(final long commitPosition) {
        return canApplyAtOnce;
    }

    @Override
    public boolean isPermanent(final long logPosition) {
        return allowsSnapshots;
    }

    @Override
    public void onDriverLaunched(final ClusterNode launched) {
        node = launched;
    }

    @Override
    public void configure(final ConsensusModule.Context context) {
        context.ingressChannel("aeron:udp?term-length=64k")
                .isIpcIngressAllowed(true)
                .egressChannel("aeron:ipc")
                .clusterTimeConsumerSupplier(concluded -> nowMs -> onConsensusCycle.run());
    }

    @Override
    public void onStart(final Cluster started, final Image snapshot) {
        cluster = started;
        clusterIdAtStart = node.clusterId();
        while (snapshot != null
                && snapshot.poll((buffer, offset, length, header) -> count = buffer.getLong(offset), 1) == 0) {
            cluster.idleStrategy().idle();
        }
        onStart.run();
    }

    @Override
    public void onSessionMessage(
            final ClientSession session,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final Header header) {
        count++;
        onMessage.accept(header);
    }

    @Override
    public int doBackgroundWork(final long nowNs) {
        onBackgroundWork.run();
        return 0;
    }

    @Override
    public void onTakeSnapshot(final ExclusivePublication snapshot) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[Long.BYTES]);
        buffer.putLong(0, count);
        while (snapshot.offer(buffer) < 0) {
            cluster.idleStrategy().idle();
        }
    }

    @Override
    public void onSessionOpen(final ClientSession session, final long timestamp) {}

    @Override
    public void onSessionClose(final ClientSession session, final long timestamp, final CloseReason reason) {}

    @Override
    public void onTimerEvent(final long correlationId, final long timestamp) {}

    @Override
    public void onRoleChange(final Cluster.Role role) {}

    @Override
    public void onTerminate(final Cluster terminated) {}
}
