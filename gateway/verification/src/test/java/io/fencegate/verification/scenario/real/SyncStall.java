package io.fencegate.verification.scenario.real;

import io.fencegate.storage.SchedulerMode;
import io.fencegate.storage.Threading;
import io.fencegate.testsupport.Await;
import org.agrona.concurrent.IdleStrategy;

/** Holds the agent that syncs fences between two duty cycles: to the line that is a disk which takes its time. */
final class SyncStall implements IdleStrategy {
    private final IdleStrategy idle = Threading.SHARED.sync().get();
    private volatile boolean isAsked;
    private volatile boolean isHeld;

    /** Threads of a gateway whose syncs can be stalled. */
    Threading threading() {
        return new Threading(
                SchedulerMode.DEDICATED,
                Threading.SHARED.sleepMaxNs(),
                Threading.SHARED.eventLoop(),
                () -> this,
                Threading.SHARED.admission(),
                Thread::new,
                false);
    }

    /** From its return on nothing is synced. */
    void begin() {
        isAsked = true;
        Await.until("syncs stand still", () -> isHeld);
    }

    void end() {
        isAsked = false;
        Await.until("syncs go on", () -> !isHeld);
    }

    @Override
    public void idle(final int workCount) {
        idle();
    }

    @Override
    public void idle() {
        do {
            isHeld = isAsked;
            idle.idle();
        } while (isHeld);
    }

    @Override
    public void reset() {
        idle.reset();
    }
}
