package io.fencegate.client.connection.engine.lock;

import io.fencegate.client.connection.engine.loop.ClientLoop;
import io.fencegate.client.connection.engine.loop.LoopIdle;

/** Starts the releases that nobody waits for. Runs on the callers' threads, without the mutex. */
final class BackgroundRelease {
    private final ClientLoop loop;
    private volatile long startedNs = System.nanoTime() - LoopIdle.LINGER_NS;

    BackgroundRelease(final ClientLoop loop) {
        this.loop = loop;
    }

    /** Whether an acquire follows such a release at once, so that one more is likely to follow its own. */
    boolean isInSeries(final long acquiredNs) {
        return loop.callers().areCallsSlow() && acquiredNs - startedNs < LoopIdle.LINGER_NS;
    }

    /** Gives up a hold. The last one waits for pending writes, but not for the sequencer. */
    void start(final Tenure tenure, final Holds.Hold hold) {
        // Alone, the release would start a sync that the next acquire must wait out. That one's duty cycle sends both.
        final boolean isDeferred = tenure.waiter.isInSeries && !loop.locked(tenure.slot, LockSlot::hasWaiter);
        if (isDeferred) {
            loop.idle().linger();
        }
        if (loop.locked(tenure, hold, Tenure::dropInBackground)) {
            tenure.awaitWrites();
        }
        if (isDeferred) {
            loop.idle().interruptSleep();
        } else {
            send(tenure);
        }
        startedNs = System.nanoTime();
    }

    /** Sends the release on this thread. Any later duty cycle takes its response, unless another thread waits for it. */
    private void send(final Tenure tenure) {
        loop.callers().cycleOnce();
        if (loop.locked(tenure, BackgroundRelease::needsLoop)) {
            loop.wake();
        }
    }

    private static boolean needsLoop(final Tenure tenure) {
        return tenure.slot.hasWaiter() || !tenure.isReleasing() && !tenure.isDone();
    }
}
