package io.fencegate.verification.capacity;

import io.fencegate.codecs.wire.ListLeasesEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.core.grant.SealKey;
import io.fencegate.sequencer.bootstrap.BootstrapConfig;
import io.fencegate.sequencer.counters.CounterMirror;
import io.fencegate.sequencer.counters.SequencerCounter;
import io.fencegate.sequencer.counters.SequencerCounters;
import io.fencegate.sequencer.service.SequencerService;
import io.fencegate.verification.simulator.sequencer.NodeContext;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Drives the shipped sequencer service without a cluster, and times each callback. It grants many leases, lets them all
 * expire at once, and sends commands during the expiry. One thread.
 */
final class ServiceRun {
    private static final long TICK_MS = 100;
    private static final long TTL_MS = 60_000;
    private static final long STEP_MS = 5_000;
    private static final int COMMANDS_PER_TICK = 10;
    private static final int ENTRY_LENGTH = 256;

    private final Load load;
    private final GrantCounter session = new GrantCounter();
    private final NodeContext<GrantCounter> cluster = new NodeContext<>(0);
    private final SequencerCounters counters = new SequencerCounters();
    private final SequencerService service;
    private final UnsafeBuffer listing = new UnsafeBuffer(new byte[64]);
    private long timestampMs = 1;
    private long requestId;

    ServiceRun(final Load load) {
        this.load = load;
        service = new SequencerService(
                new BootstrapConfig(1, TICK_MS, load.limits()),
                SealKey.Source.of(),
                counters,
                new CounterMirror(0, 1, counters));
    }

    ServiceFigures run() {
        cluster.sessions().put(session.id(), session);
        service.onStart(cluster, null);
        service.onNewLeadershipTermEvent(1, 0, timestampMs, 0, 0, 0, TimeUnit.MILLISECONDS, 1);
        service.onTimerEvent(cluster.timerIdLast(), timestampMs); // This founds the cluster.
        service.onSessionOpen(session, timestampMs);
        final long heapBefore = heapBytes();
        final Stopwatch fill = new Stopwatch();
        for (int i = 0; i < load.leases(); i++) {
            command(fill, load.buffer(), load.acquire(i, TTL_MS));
        }
        final long granted = session.granted();
        final long heapBytes = heapBytes() - heapBefore;
        final MutableLong snapshotBytes = new MutableLong();
        final long encodeBegan = System.nanoTime();
        service.writeState((buffer, offset, length) -> snapshotBytes.addAndGet(length));
        final long encodeNs = System.nanoTime() - encodeBegan;
        final long listNs = endAll();
        final Stopwatch ticks = new Stopwatch();
        final Stopwatch commands = new Stopwatch();
        while (counters.get(SequencerCounter.LEASES) > 0) {
            tick(ticks);
            for (int i = 0; i < COMMANDS_PER_TICK && counters.get(SequencerCounter.LEASES) > 0; i += 2) {
                command(commands, load.buffer(), load.probe(++requestId, TTL_MS));
                command(commands, load.buffer(), load.endProbe(++requestId, session.tokenLast()));
            }
        }
        return new ServiceFigures(fill, ticks, commands, granted, heapBytes, listNs, snapshotBytes.get(), encodeNs);
    }

    /** Advances the time until every lease has expired, and returns the longest CPU time of a listing meanwhile. */
    private long endAll() {
        final int length = MessageHeaderEncoder.ENCODED_LENGTH
                + new ListLeasesEncoder()
                        .wrapAndApplyHeader(listing, 0, new MessageHeaderEncoder())
                        .clientId(Load.PROBE_CLIENT)
                        .requestId(1)
                        .prefix("")
                        .after("")
                        .encodedLength();
        final Stopwatch lists = new Stopwatch();
        for (long passed = 0; passed < TTL_MS; passed += STEP_MS) {
            timestampMs += STEP_MS;
            command(lists, listing, length);
        }
        return lists.longestCpuNs();
    }

    private void tick(final Stopwatch stopwatch) {
        timestampMs++;
        cluster.logPosition(cluster.logPosition() + ENTRY_LENGTH);
        final long events = counters.get(SequencerCounter.LEASE_EVENTS);
        final long timerId = cluster.timerIdLast();
        cluster.cancelTimer(timerId); // A timer fires once.
        stopwatch.start();
        service.onTimerEvent(timerId, timestampMs);
        stopwatch.stop();
        service.doBackgroundWork(0);
        stopwatch.work(counters.get(SequencerCounter.LEASE_EVENTS) - events);
    }

    private void command(final Stopwatch stopwatch, final UnsafeBuffer buffer, final int length) {
        cluster.logPosition(cluster.logPosition() + ENTRY_LENGTH);
        final long events = counters.get(SequencerCounter.LEASE_EVENTS);
        stopwatch.start();
        service.onSessionMessage(session, timestampMs, buffer, 0, length, null);
        stopwatch.stop();
        service.doBackgroundWork(0);
        stopwatch.work(counters.get(SequencerCounter.LEASE_EVENTS) - events);
    }

    private static long heapBytes() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
