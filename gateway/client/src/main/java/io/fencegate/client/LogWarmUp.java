package io.fencegate.client;

import io.fencegate.client.error.RefusedException;
import io.fencegate.client.log.BufferState;
import io.fencegate.client.log.LogListener;
import io.fencegate.client.log.LogRecordView;
import io.fencegate.client.session.reader.RecordQueue;
import io.fencegate.client.takeover.RecordFeed;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Takes over logs against stand-ins in memory, so that a standby has loaded and compiled that path before it needs it.
 * It sends nothing, and does not call the application. A standby advances it in small steps while it waits for the lock,
 * until one has completed it in this process.
 */
final class LogWarmUp implements BufferState, LogListener {
    /** HotSpot first compiles a method at its 256th call. */
    static final int CYCLES = 300;

    private static final int RECORDS_PER_CYCLE = 4;
    private static final Duration TTL = Duration.ofHours(1);
    private static final WriterConfig SMALL_WINDOW =
            WriterConfig.DEFAULT.withRoom(WriterConfig.RETRANSMIT_LENGTH_MIN, 2 * RECORDS_PER_CYCLE);
    private static final AtomicBoolean IS_DONE = new AtomicBoolean();

    private final DirectBuffer record = new UnsafeBuffer(new byte[Long.BYTES]);
    private FencegateClient client;
    private PolledLog log;
    private int offeredCount;
    private int appliedCount;
    private int cycleCount;

    /** Runs one step unless the process is warm, and returns the work count. */
    int poll() {
        if (IS_DONE.get()) {
            close();
            return 0;
        }
        try {
            IS_DONE.compareAndSet(false, step());
        } catch (final RuntimeException ignored) {
            // The real take-over is only slower, and reports whatever affects it too.
            IS_DONE.set(true);
        }
        return 1;
    }

    /** Returns true after the last cycle. */
    boolean step() {
        if (client == null) {
            client = FencegateClient.ofStandIns(SMALL_WINDOW);
        }
        if (log == null) {
            log = new PolledLog(client, "warm-up", this, (request, isFollowing) -> new EmptyFeed(), null);
            log.campaign(TTL, this);
        }
        client.poll();
        log.poll();
        if (offeredCount < RECORDS_PER_CYCLE) {
            offeredCount += log.offer(record, 0, record.capacity()) < 0 ? 0 : 1;
        } else if (appliedCount == RECORDS_PER_CYCLE) {
            endCycle();
            cycleCount++;
        }
        return cycleCount == CYCLES;
    }

    private void endCycle() {
        log.close();
        log = null;
        offeredCount = 0;
        appliedCount = 0;
    }

    /** Gives up the cycle in progress, whose timers would run out during a pause. */
    void close() {
        if (log != null) {
            endCycle();
        }
        if (client != null) {
            client.close();
            client = null;
        }
    }

    @Override
    public void applyView(final LogRecordView applied) {
        appliedCount++;
    }

    @Override
    public void save(final DataOutputStream out) throws IOException {
        out.writeInt(appliedCount);
    }

    @Override
    public void load(final DataInputStream in) throws IOException {
        appliedCount = in.readInt();
    }

    @Override
    public void onTakeOver(final long token) {
        // The next step finds that offers are accepted.
    }

    @Override
    public void onStandby(final RuntimeException cause) {
        throw cause;
    }

    @Override
    public void onRefused(final RefusedException cause) {
        throw cause;
    }

    /** A resource without records. */
    private static final class EmptyFeed implements RecordFeed {
        @Override
        public RecordQueue poll() {
            return null;
        }

        @Override
        public boolean isComplete() {
            return true;
        }

        @Override
        public RecordQueue take() {
            return null;
        }

        @Override
        public long offsetFirst() {
            return 0;
        }

        @Override
        public long offsetNext() {
            return 0;
        }

        @Override
        public void close() {
            // It holds nothing.
        }
    }
}
