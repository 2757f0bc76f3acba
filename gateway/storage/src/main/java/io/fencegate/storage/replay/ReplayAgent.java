package io.fencegate.storage.replay;

import io.fencegate.journal.disk.Background;
import io.fencegate.storage.eventloop.ClientChannel;
import io.fencegate.storage.eventloop.GatewayCounters;
import io.fencegate.storage.eventloop.Handover;
import io.fencegate.storage.eventloop.OlderRecords;
import io.fencegate.storage.eventloop.PositionInquiry;
import io.fencegate.storage.session.SessionEnd;
import io.fencegate.storage.session.SessionLimits;
import io.fencegate.storage.trunk.Trunk;
import io.fencegate.storage.trunk.TrunkStream;
import io.fencegate.storage.trunk.Trunks;
import java.util.ArrayList;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.collections.ArrayListUtil;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

/**
 * Indexes the journal, serves fetches, lists and replays, and reads records of older segments for the event loop. All
 * reads that may block on a file happen here.
 *
 * <p>Each duty cycle polls the connections that are active. A sweep visits all of them in turn, for their requests and
 * timers, so idle followers cost the others little.
 *
 * <p>Has its own thread; does not allocate per record or per fetch.
 */
public final class ReplayAgent implements Agent {
    public static final String ROLE_NAME = "gate-replay";

    /** The most replays that run at once and do not follow. Each other kind of reader may have at least as many. */
    public static final int REPLAYS_MAX = 32;

    /** Connections above the limits that are still admitted, in order to be refused with a verdict. */
    private static final int REFUSED_CHANNELS_MAX = 16;

    /** The most connected clients of a gateway with a low session limit. */
    public static final int CHANNELS_MAX = 3 * REPLAYS_MAX + REFUSED_CHANNELS_MAX;

    private static final long REST_US = 50;
    private static final long SWEEP_INTERVAL_NS = 100_000L;
    private static final int SWEEP_CONNECTIONS = 64;

    private final ArrayList<ReaderConnection> connections = new ArrayList<>();
    private final ArrayList<ReaderConnection> active = new ArrayList<>();
    private final Trunks trunks = new Trunks();
    private final Consumer<RuntimeException> onFailure;
    private final ReplaySource source;
    private final ReadContext context;
    private final Handover handover;
    private final OlderRecords olderRecords;
    private final NanoClock clock;
    private volatile boolean hasClients;
    private long admitted;
    private long nowNs;
    private long sweptNs;
    private int sweepNext;
    private int replays;
    private boolean isBusy;

    /**
     * Creates the agent, which closes {@code source} and {@code wakeUps} when it stops.
     *
     * @param handover for {@link #channelsMax} clients
     */
    public ReplayAgent(
            final ReplaySource source,
            final Handover handover,
            final PositionInquiry inquiry,
            final OlderRecords olderRecords,
            final GatewayCounters counters,
            final ReaderWakeUps wakeUps,
            final NanoClock clock) {
        this.source = source;
        onFailure = source::report;
        this.handover = handover;
        this.olderRecords = olderRecords;
        this.clock = clock;
        final int readersMax = (handover.channelsMax() - REPLAYS_MAX - REFUSED_CHANNELS_MAX) / 2;
        context = new ReadContext(source, new Barrier(inquiry), counters, wakeUps, readersMax);
        sweptNs = clock.nanoTime();
        context.recordsSentNs = sweptNs;
    }

    /** Returns the most connected clients: for each session, one that fetches and one following replay. */
    public static int channelsMax(final SessionLimits limits) {
        return CHANNELS_MAX + 2 * Math.max(0, limits.sessionsMax() - REPLAYS_MAX);
    }

    @Override
    public void onStart() {
        Background.enter(REST_US, source::isQuiet);
    }

    /** Returns whether a client is connected or waiting, or the event loop has requested a record. Any thread. */
    public boolean hasWork() {
        return hasClients || handover.hasAdmitted() || olderRecords.isAnyWanted();
    }

    /** Returns how long before the last duty cycle a client was last sent records. The agent's thread. */
    public long sinceRecordsSentNs() {
        return nowNs - context.recordsSentNs;
    }

    @Override
    public int doWork() {
        if (!isBusy) {
            Background.wake();
        }
        nowNs = clock.nanoTime();
        final int work = readOlder()
                + admitClient()
                + trunks.doWork(nowNs, source.isServing())
                + source.doWork(nowNs, !connections.isEmpty())
                + serveActive()
                + sweep()
                + context.barrier.poll();
        context.wakeUps.flush();
        isBusy = work > 0;
        publishCounts();
        return work;
    }

    @Override
    public String roleName() {
        return ROLE_NAME;
    }

    @Override
    public void onClose() {
        while (!connections.isEmpty()) {
            end(connections.size() - 1, SessionEnd.GATEWAY_CLOSED);
        }
        trunks.close();
        publishCounts();
        CloseHelper.closeAll(source, context);
    }

    private int readOlder() {
        return olderRecords.fetch(source.index().stored(), onFailure);
    }

    private int admitClient() {
        final ClientChannel channel = handover.pollAdmitted();
        if (channel == null) {
            return 0;
        }
        if (channel.trunk() == null) {
            add(channel, null);
        } else {
            trunks.add(channel.trunk(), ownerOf(channel), nowNs);
        }
        return 1;
    }

    private Trunk.Owner ownerOf(final ClientChannel channel) {
        return new Trunk.Owner() {
            @Override
            public void onSession(final TrunkStream stream) {
                stream.onChange(add(channel, stream)::activate);
            }

            @Override
            public void onSent() {
                context.wakeUps.onUdpSent(1);
            }

            @Override
            public void onEnd(final SessionEnd reason) {
                handover.giveBack(channel, reason);
            }
        };
    }

    private ReaderConnection add(final ClientChannel channel, final TrunkStream stream) {
        final ReaderConnection connection = new ReaderConnection(channel, stream, ++admitted, context, active);
        connections.add(connection);
        connection.activate();
        return connection;
    }

    private int serveActive() {
        int work = 0;
        int i = 0;
        while (i < active.size()) {
            final int served = active.get(i).doWork(nowNs);
            if (served > 0) {
                // Sessions wait for these reads, so run them after each client.
                work += served + readOlder();
                context.wakeUps.flush();
                Background.rest();
            }
            if (active.get(i).tryDeactivate()) {
                ArrayListUtil.fastUnorderedRemove(active, i);
            } else {
                i++;
            }
        }
        return work;
    }

    private int sweep() {
        if (nowNs - sweptNs < SWEEP_INTERVAL_NS) {
            return 0;
        }
        sweptNs = nowNs;
        int work = 0;
        for (int left = Math.min(SWEEP_CONNECTIONS, connections.size()); left > 0; left--) {
            sweepNext = (sweepNext == 0 ? connections.size() : Math.min(sweepNext, connections.size())) - 1;
            work += visit(sweepNext);
        }
        return work;
    }

    private int visit(final int index) {
        final ReaderConnection connection = connections.get(index);
        final int work = connection.isActive() ? 0 : connection.doWork(nowNs);
        final SessionEnd due = connection.endDue(nowNs);
        if (due != null) {
            end(index, due);
            return 1;
        }
        if (work > 0) {
            connection.activate();
        }
        return work;
    }

    private void end(final int index, final SessionEnd reason) {
        final ReaderConnection connection = connections.get(index);
        ArrayListUtil.fastUnorderedRemove(connections, index);
        active.remove(connection);
        connection.close(handover, reason);
    }

    /** Stores only changes, because the event loop reads these cache lines. */
    private void publishCounts() {
        final boolean isAnyConnected = !connections.isEmpty() || !trunks.isEmpty();
        if (hasClients != isAnyConnected) {
            hasClients = isAnyConnected;
        }
        final int count = connections.size() - context.fetchConnections.used() - context.relayedFetchConnections.used();
        if (count != replays) {
            replays = count;
            context.counters.replays(count);
        }
    }
}
