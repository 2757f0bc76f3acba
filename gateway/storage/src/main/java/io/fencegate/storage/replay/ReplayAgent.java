package io.fencegate.storage.replay;

import io.fencegate.journal.disk.Background;
import io.fencegate.storage.line.ClientChannel;
import io.fencegate.storage.line.GatewayCounters;
import io.fencegate.storage.line.Handover;
import io.fencegate.storage.line.OlderRecords;
import io.fencegate.storage.line.ResourceInquiry;
import io.fencegate.storage.session.SessionEnd;
import java.util.ArrayList;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

/**
 * Serves replays, and fetches records of older segments for the event loop. All reads that may block on a file happen
 * here.
 *
 * <p>Has its own thread; does not allocate per record.
 */
public final class ReplayAgent implements Agent {
    public static final String ROLE_NAME = "gate-replay";

    /** The most replays that run at once. */
    public static final int REPLAYS_MAX = 32;

    /** The most connected clients. Those above {@link #REPLAYS_MAX} are refused with {@code SESSION_LIMIT}. */
    public static final int CHANNELS_MAX = REPLAYS_MAX + 16;

    private static final long REST_US = 50;

    private final ArrayList<ReplayClient> clients = new ArrayList<>();
    private final Consumer<RuntimeException> onFailure;
    private final ReplaySource source;
    private final Handover handover;
    private final ResourceInquiry inquiry;
    private final OlderRecords olderRecords;
    private final GatewayCounters counters;
    private final NanoClock clock;
    private volatile boolean hasClients;
    private long replays;
    private boolean isBusy;

    /** Creates the agent, which closes {@code source} when it stops. */
    public ReplayAgent(
            final ReplaySource source,
            final Handover handover,
            final ResourceInquiry inquiry,
            final OlderRecords olderRecords,
            final GatewayCounters counters,
            final NanoClock clock) {
        this.source = source;
        onFailure = source::report;
        this.handover = handover;
        this.inquiry = inquiry;
        this.olderRecords = olderRecords;
        this.counters = counters;
        this.clock = clock;
    }

    @Override
    public void onStart() {
        Background.enter(REST_US, () -> false);
    }

    /** Returns whether a client is connected or waiting, or the event loop has requested a record. Any thread. */
    public boolean hasWork() {
        return hasClients || handover.hasAdmitted() || olderRecords.isAnyWanted();
    }

    @Override
    public int doWork() {
        if (!isBusy) {
            Background.wake();
        }
        final long nowNs = clock.nanoTime();
        source.closeRemoved(nowNs);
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
        return olderRecords.fetch(source.stored(), onFailure);
    }

    private int admitClient() {
        final ClientChannel channel = handover.pollAdmitted();
        if (channel == null) {
            return 0;
        }
        final boolean hasRoom = clients.size() < REPLAYS_MAX;
        clients.add(new ReplayClient(channel, ++replays, hasRoom, source, inquiry));
        counters.replays(clients.size());
        return 1;
    }

    private int serveClients(final long nowNs) {
        int work = 0;
        // Oldest first, so that the client that has waited longest gets the next rate-limited reader.
        int i = 0;
        while (i < clients.size()) {
            final ReplayClient client = clients.get(i);
            // Sessions wait for these fetches, so run them after each client.
            work += client.doWork(nowNs) + fetch();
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
