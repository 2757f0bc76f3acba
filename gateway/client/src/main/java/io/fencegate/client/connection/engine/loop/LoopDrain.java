package io.fencegate.client.connection.engine.loop;

import io.fencegate.client.connection.engine.callback.ClientLog;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;

/** Runs the duty cycles of a closed connection until its leases are released. Runs once, on the loop's thread. */
final class LoopDrain {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);

    private final ClientLoop loop;
    private final List<Task> tasks;
    private final LoopLocks locks;

    LoopDrain(final ClientLoop loop, final List<Task> tasks, final LoopLocks locks) {
        this.loop = loop;
        this.tasks = tasks;
        this.locks = locks;
    }

    /** {@code letCloseReturn} runs if only leases that outlive the close are left. */
    void run(final Runnable letCloseReturn) {
        loop.update(() -> tasks.forEach(Task::onClosing));
        finish(task -> task.unfinished() - task.outliving());
        if (sum(Task::outliving) > 0) {
            letCloseReturn.run();
            while (sum(Task::outliving) > 0 && !loop.isDamaged()) {
                loop.cycleAndIdle();
            }
            finish(Task::unfinished);
        }
        if (sum(Task::unfinished) > 0) {
            loop.log()
                    .post(
                            System.Logger.Level.WARNING,
                            ClientLog.Topic.GIVE_UP,
                            "Closed the connection before all releases were confirmed. Those leases are left to expire.");
        }
    }

    /** A release follows its lock's writes, so it gets a timeout of its own if those have used up theirs. */
    private void finish(final ToIntFunction<Task> remaining) {
        runWhileFinishing(remaining);
        if (sum(task -> task.giveUpWrites() ? 1 : 0) > 0) {
            runWhileFinishing(remaining);
        }
    }

    /** Runs until nothing remains, or nothing has finished for the timeout. */
    private void runWhileFinishing(final ToIntFunction<Task> remaining) {
        long progressNs = System.nanoTime();
        int left = sum(remaining);
        while (left > 0 && !isOverdue(progressNs)) {
            loop.cycleAndIdle();
            final int before = left;
            left = sum(remaining);
            progressNs = left < before ? System.nanoTime() : progressNs;
        }
    }

    private boolean isOverdue(final long finishedNs) {
        final long limitNs = TIMEOUT_NS + loop.exchangeDelayNs();
        return System.nanoTime() - finishedNs >= limitNs
                && !loop.locked(() -> locks.hasWrittenSince(System.nanoTime() - limitNs));
    }

    private int sum(final ToIntFunction<Task> count) {
        return loop.locked(() -> tasks.stream().mapToInt(count).sum());
    }
}
