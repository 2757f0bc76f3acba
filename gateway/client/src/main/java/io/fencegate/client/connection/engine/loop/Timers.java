package io.fencegate.client.connection.engine.loop;

import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;

/** Runs library code on the loop after a delay. Guarded by the loop's mutex. */
public final class Timers implements Task {
    /** About 70 years, which keeps sums of delays from overflowing. */
    private static final long DELAY_MAX_NS = Long.MAX_VALUE / 4;

    /** {@code dueNs} counts from the creation of the {@link Timers}. */
    public record Timer(long dueNs, long id, Runnable action) {}

    private final NavigableSet<Timer> timers =
            new TreeSet<>(Comparator.comparingLong(Timer::dueNs).thenComparingLong(Timer::id));
    private final long createdNs = System.nanoTime();
    private final ClientLoop loop;
    private long nextId;

    public Timers(final ClientLoop loop) {
        this.loop = loop;
    }

    public Timer schedule(final long delayNs, final Runnable action) {
        return add(System.nanoTime() - createdNs + Math.max(0, Math.min(delayNs, DELAY_MAX_NS)), action);
    }

    public void cancel(final Timer timer) {
        timers.remove(timer);
    }

    private Timer add(final long dueNs, final Runnable action) {
        final Timer timer = new Timer(dueNs, nextId++, action);
        timers.add(timer);
        return timer;
    }

    @Override
    public boolean work(final long nowNs) {
        boolean hasProgress = false;
        while (!timers.isEmpty() && timers.first().dueNs() <= nowNs - createdNs) {
            final Timer due = timers.first();
            due.action().run();
            timers.remove(due);
            hasProgress = true;
        }
        return hasProgress;
    }

    @Override
    public boolean isDone() {
        return loop.isClosed();
    }

    @Override
    public Activity activity() {
        if (timers.isEmpty()) {
            return Activity.RESTING;
        }
        return quietNs(System.nanoTime()) > LoopIdle.SLEEP_MAX_NS ? Activity.AWAITING_GRANT : Activity.BUSY;
    }

    @Override
    public long quietNs(final long nowNs) {
        return timers.isEmpty() ? Long.MAX_VALUE : timers.first().dueNs() - (nowNs - createdNs);
    }

    @Override
    public void onClosing() {
        timers.clear();
    }

    @Override
    public void onClientGone(final LossReason reason) {}
}
