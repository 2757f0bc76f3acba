package io.fencegate.storage.replay;

import io.fencegate.journal.disk.Background;
import io.fencegate.storage.line.ClientChannel;
import io.fencegate.storage.line.Errands;
import io.fencegate.storage.line.GatewayCounters;
import io.fencegate.storage.line.Handover;
import io.fencegate.storage.session.SessionEnd;
import java.util.ArrayList;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

/**
 * Sends the records of resources to clients that ask for them, and fetches what the line does not have at hand: whatever
 * may wait for a file happens here, never on the line.
 *
 * <p>A thread of its own; no allocation per record.
 */
public final class ReplayAgent implements Agent {
    /** Name of the agent that replays and its thread. */
    public static final String ROLE_NAME = "gate-replay";

    /** Replays that may run at a time. */
    public static final int REPLAYS_MAX = 32;

    /** Clients that may be there at a time: some more, that are told that there is no room. */
    public static final int CHANNELS_MAX = REPLAYS_MAX + 16;

    private static final long REST_US = 50;

    private final ArrayList<ReplayClient> clients = new ArrayList<>();
    private final Consumer<RuntimeException> onFailure;
    private final ReplaySource source;
    private final Handover handover;
    private final Errands errands;
    private final GatewayCounters counters;
    private final NanoClock clock;
    private volatile boolean hasClients;
    private long replays;
    private boolean isBusy;

    /**
     * Nobody has come.
     *
     * @param source of the records; closed with this agent
     * @param handover brings clients that come and takes those that leave
     * @param errands between the line and this agent
     * @param counters of replays
     * @param clock that only rises
     */
    public ReplayAgent(
            final ReplaySource source,
            final Handover handover,
            final Errands errands,
            final GatewayCounters counters,
            final NanoClock clock) {
        this.source = source;
        onFailure = source::tell;
        this.handover = handover;
        this.errands = errands;
        this.counters = counters;
        this.clock = clock;
    }

    @Override
    public void onStart() {
        Background.enter(REST_US, () -> false);
    }

    /** Whether a client is there or has come, or the line wants a record. Any thread. @return false if nobody waits */
    public boolean hasWork() {
        return hasClients || handover.hasAdmitted() || errands.older().isAnyWanted();
    }

    @Override
    public int doWork() {
        if (!isBusy) {
            Background.wake();
        }
        final long nowNs = clock.nanoTime();
        source.tend(nowNs);
        final int work = fetch() + admitClient() + serveClients(nowNs);
        isBusy = work > 0;
        hasClients = !clients.isEmpty();
        return work;
    }

    @Override
    public String roleName() {
        return ROLE_NAME;
    }

    @Override
    public void onClose() {
        while (!clients.isEmpty()) {
            end(clients.size() - 1, SessionEnd.GATEWAY_CLOSED);
        }
        source.close();
    }

    private int fetch() {
        return errands.older().fetch(source.stored(), onFailure);
    }

    private int admitClient() {
        final ClientChannel channel = handover.pollAdmitted();
        if (channel == null) {
            return 0;
        }
        final boolean hasRoom = clients.size() < REPLAYS_MAX;
        clients.add(new ReplayClient(channel, ++replays, hasRoom, source, errands.inquiry()));
        counters.replays(clients.size());
        return 1;
    }

    private int serveClients(final long nowNs) {
        int work = 0;
        // Who has waited longest comes first to what is had once in a while.
        int i = 0;
        while (i < clients.size()) {
            final ReplayClient client = clients.get(i);
            // Sessions of the line wait for what it fetches: no longer than one client's turn.
            work += client.work(nowNs) + fetch();
            Background.rest();
            final SessionEnd due = client.endDue(nowNs);
            if (due == null) {
                i++;
            } else {
                end(i, due);
                work++;
            }
        }
        return work;
    }

    private void end(final int index, final SessionEnd reason) {
        final ReplayClient client = clients.remove(index);
        CloseHelper.close(client);
        if (client.refusal() != null) {
            counters.countReplayRefused(client.refusal());
        }
        counters.replays(clients.size());
        handover.giveBack(client.channel(), reason);
    }
}
