package io.fencegate.client.sequencer;

import io.aeron.cluster.client.AeronCluster;
import io.fencegate.client.link.ResponseSignal;
import io.fencegate.transport.wakeup.DoorbellAddress;

/**
 * Lets the grant of a queued acquire wake the client. It attaches a signal to the current session when that is
 * first asked for.
 *
 * <p>Used on the client's thread.
 */
final class GrantWakeUp implements AutoCloseable {
    private final ResponseSignal signal = new ResponseSignal();
    private boolean hasTried;
    private boolean isAttached;

    /** Returns the signal, or null if this session's grants cannot trigger it. */
    ResponseSignal attach(final AeronCluster cluster, final boolean isIpc, final int egressSessionId) {
        if (!hasTried) {
            hasTried = true;
            final String directory = cluster.context().aeron().context().aeronDirectoryName();
            isAttached = isIpc
                    ? signal.tryAttachIpc(DoorbellAddress.ofWaiter(
                            directory, cluster.context().egressStreamId()))
                    : signal.tryAttachUdp(this, directory, egressSessionId);
        }
        return isAttached ? signal : null;
    }

    /** Call it when the session ends or its leader changes. */
    void detach() {
        hasTried = false;
        if (isAttached) {
            isAttached = false;
            signal.detach(this);
        }
    }

    @Override
    public void close() {
        signal.close();
    }
}
