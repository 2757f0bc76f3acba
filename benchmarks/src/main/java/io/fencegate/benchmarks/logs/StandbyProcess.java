package io.fencegate.benchmarks.logs;

import io.fencegate.benchmarks.peers.load.RecordCheck;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.PolledLog;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.log.BufferState;
import io.fencegate.client.log.LogListener;
import io.fencegate.client.log.LogRecordView;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * A hot standby in its own JVM. For each line of input it campaigns, writes one record, and steps down. It then prints the
 * {@link System#nanoTime()} at which that record was acknowledged, and the number of records that it has applied.
 */
public final class StandbyProcess implements BufferState, LogListener {
    private static final Duration TTL = Duration.ofMinutes(1);

    private final DirectBuffer record = new UnsafeBuffer(RecordCheck.payload(0));
    private final IdleStrategy idle = new YieldingIdleStrategy();
    private long appliedCount;

    private StandbyProcess() {}

    /** Runs until the input ends. The arguments are the connection string and the resource. */
    public static void main(final String[] args) {
        final StandbyProcess standby = new StandbyProcess();
        try (FencegateClient client = FencegateClient.connect(args[0]);
                PolledLog log = client.log(args[1], standby)) {
            while (IO.readln() != null) {
                final long acknowledgedNs = standby.takeOverAndWrite(client, log);
                log.stepDown();
                // The release needs polls too.
                client.describe(args[1]);
                IO.println("ok " + acknowledgedNs + " " + standby.appliedCount);
            }
        }
    }

    private long takeOverAndWrite(final FencegateClient client, final PolledLog log) {
        log.campaign(TTL, this);
        while (log.offer(record, 0, record.capacity()) < 0) {
            idle.idle(client.poll() + log.poll());
        }
        while (log.pending() > 0) {
            idle.idle(client.poll() + log.poll());
        }
        return System.nanoTime();
    }

    @Override
    public void applyView(final LogRecordView applied) {
        appliedCount++;
    }

    @Override
    public void save(final DataOutputStream out) throws IOException {
        out.writeLong(appliedCount);
    }

    @Override
    public void load(final DataInputStream in) throws IOException {
        appliedCount = in.readLong();
    }

    @Override
    public void onTakeOver(final long token) {
        // The next offer is accepted.
    }

    @Override
    public void onStandby(final RuntimeException cause) {
        throw cause;
    }

    @Override
    public void onRefused(final RefusedException cause) {
        throw cause;
    }
}
