package io.fencegate.cluster.aeron;

import io.aeron.Counter;
import io.aeron.archive.Archive;
import io.aeron.cluster.service.ClusteredServiceContainer;
import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersManager;

/**
 * Lets a node's components stop cleanly after their Aeron clients have timed out, as they do when the process is paused
 * or its disk stalls. A client that has timed out unmaps the media driver's counters.
 */
public final class ClientTimeouts {
    private ClientTimeouts() {}

    /**
     * Makes a launched archive count its sessions in memory of its own. It would otherwise crash the JVM when it closes a
     * replay after a timeout. <a href="https://github.com/aeron-io/aeron/pull/2204">Aeron pull request 2204</a> fixes that.
     */
    public static void preventCrash(final Archive archive) {
        final CountersManager counters = new CountersManager(
                new UnsafeBuffer(ByteBuffer.allocateDirect(CountersManager.METADATA_LENGTH)),
                new UnsafeBuffer(ByteBuffer.allocateDirect(CountersManager.COUNTER_LENGTH)));
        final Counter unread = new Counter(counters, counters.allocate("archive sessions"));
        archive.context().replaySessionCounter(unread).recordingSessionCounter(unread);
    }

    /**
     * Extends a service's termination hook, before its launch. The client holds its lock while it waits for the service to
     * stop, and the service needs that lock first, so both would wait for 15 s.
     * <a href="https://github.com/aeron-io/aeron/pull/2205">Aeron pull request 2205</a> fixes that.
     */
    public static void preventDeadlock(final ClusteredServiceContainer.Context service) {
        final Runnable hook = service.terminationHook();
        // The hook is the last step of the service's last duty cycle.
        service.terminationHook(() -> {
            hook.run();
            ClusterInternals.abortLatch(service).countDown();
        });
    }
}
