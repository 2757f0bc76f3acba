package io.fencegate.benchmarks.throughput;

import io.fencegate.benchmarks.local.InProcessGateway;
import io.fencegate.benchmarks.local.ResponseTimeout;
import io.fencegate.benchmarks.local.WriteStream;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.WrongResponseException;
import io.fencegate.benchmarks.throughput.SyncBaseline.Limit;
import io.fencegate.storage.eventloop.GatewayCounter;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.HdrHistogram.Histogram;

/**
 * Keeps one write pending on every stream of a gateway. A latency lasts from just before the offer until the client
 * thread has the response. That thread polls the streams in turn.
 */
final class ClosedWriters {
    /** The gateway lets responses leave before it counts the sync that they waited for. */
    private static final long SYNC_COUNTED_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final InProcessGateway gateway;
    private final List<WriteStream> streams;
    private final long[] offeredNs;
    private final ResponseTimeout timeout;

    ClosedWriters(final InProcessGateway gateway, final ResponseTimeout timeout) {
        this.gateway = gateway;
        this.timeout = timeout;
        streams = gateway.streams();
        offeredNs = new long[streams.size()];
        gateway.pause();
    }

    /** Measures one block, which must have synced at least once. */
    SyncedBlock block(final Limit limit, final BooleanSupplier stopped) {
        gateway.resume();
        write(new Limit(Limit.RUN_IN, Long.MAX_VALUE), Run.histogram(), () -> false);
        LockSupport.parkNanos(SYNC_COUNTED_NS);
        final long syncsBefore = gateway.counter(GatewayCounter.SYNCS);
        final Histogram latencies = Run.histogram();
        final long writes = write(limit, latencies, stopped);
        LockSupport.parkNanos(SYNC_COUNTED_NS);
        gateway.pause();
        final long syncs = gateway.counter(GatewayCounter.SYNCS) - syncsBefore;
        if (syncs < 1) {
            throw new WrongResponseException("writes=" + writes + " were acknowledged without a sync: syncs=" + syncs);
        }
        return new SyncedBlock(writes, syncs, latencies);
    }

    /** Returns when every write that was offered is acknowledged. */
    private long write(final Limit limit, final Histogram latencies, final BooleanSupplier stopped) {
        final long startNs = System.nanoTime();
        long offersLeft = (long) limit.writes() * streams.size();
        long writes = 0;
        int underWay = 0;
        for (int i = 0; i < offeredNs.length; i++) {
            offer(i);
            underWay++;
            offersLeft--;
        }
        while (underWay > 0) {
            int workCount = 0;
            for (int i = 0; i < offeredNs.length; i++) {
                final WriteStream stream = streams.get(i);
                final long before = stream.acknowledged();
                workCount += stream.poll();
                if (stream.acknowledged() > before) {
                    final long nowNs = System.nanoTime();
                    latencies.recordValue(nowNs - offeredNs[i]);
                    writes++;
                    underWay--;
                    if (offersLeft > 0 && nowNs - startNs < limit.nanos() && !stopped.getAsBoolean()) {
                        offer(i);
                        underWay++;
                        offersLeft--;
                    }
                }
            }
            gateway.checkAlive();
            timeout.after(workCount);
        }
        return writes;
    }

    private void offer(final int index) {
        offeredNs[index] = System.nanoTime();
        if (!streams.get(index).offer()) {
            throw new WrongResponseException(
                    "a write was rejected although its stream has none in flight: stream=" + index);
        }
    }
}
