package io.fencegate.sequencer;

import io.aeron.CommonContext;
import io.aeron.cluster.service.ClientSession;
import io.fencegate.sequencer.service.WaiterListener;
import io.fencegate.transport.wakeup.DoorbellAddress;
import io.fencegate.transport.wakeup.DoorbellRinger;
import org.agrona.CloseHelper;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Wakes an IPC client whose queued acquire was granted. A UDP client is woken by the datagram.
 *
 * <p>Runs on the service thread; allocates once for each session.
 */
final class WaiterWakeUps implements WaiterListener {
    private final Long2ObjectHashMap<DoorbellRinger> bySession = new Long2ObjectHashMap<>();
    private final String aeronDirectory;

    WaiterWakeUps(final String aeronDirectory) {
        this.aeronDirectory = aeronDirectory;
    }

    @Override
    public void onGrantedFromQueue(final ClientSession session) {
        if (!isIpc(session)) {
            return;
        }
        DoorbellRinger ringer = bySession.get(session.id());
        if (ringer == null) {
            ringer = new DoorbellRinger(addressOf(session));
            bySession.put(session.id(), ringer);
        }
        if (ringer.connect()) {
            ringer.ring();
        }
    }

    /** Also removes the files that a killed client has left. */
    @Override
    public void onSessionClosed(final ClientSession session) {
        if (isIpc(session)) {
            CloseHelper.close(bySession.remove(session.id()));
            addressOf(session).delete();
        }
    }

    @Override
    public void onTerminate() {
        CloseHelper.closeAll(bySession.values());
        bySession.clear();
    }

    private static boolean isIpc(final ClientSession session) {
        return session.responseChannel().startsWith(CommonContext.IPC_CHANNEL);
    }

    private DoorbellAddress addressOf(final ClientSession session) {
        return DoorbellAddress.ofWaiter(aeronDirectory, session.responseStreamId());
    }
}
