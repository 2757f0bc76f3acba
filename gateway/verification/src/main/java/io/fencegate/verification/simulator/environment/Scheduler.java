package io.fencegate.verification.simulator.environment;

import io.fencegate.core.grant.TokenClock;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;

/**
 * Virtual time and its queue of events. Events that are due at the same instant run in the order of their scheduling.
 * One thread.
 */
public final class Scheduler {
    private final PriorityQueue<Entry> entries = new PriorityQueue<>();
    private long nowNs;
    private long count;

    /** {@return nanoseconds since the simulation began} */
    public long nowNs() {
        return nowNs;
    }

    /** Returns what a correct wall clock shows, since the Unix epoch. A run starts a year into the clock range. */
    public long wallClockMs() {
        return TokenClock.START_MS + TimeUnit.DAYS.toMillis(365) + TimeUnit.NANOSECONDS.toMillis(nowNs);
    }

    /** Schedules an event at a time, or now if that has passed. */
    public void at(final long atNs, final Runnable what) {
        entries.add(new Entry(Math.max(atNs, nowNs), count++, what));
    }

    /** Schedules an event after a delay, which is not negative. */
    public void after(final long delayNs, final Runnable what) {
        at(nowNs + delayNs, what);
    }

    /** Runs all events that are due until a time, and advances the clock to it. */
    public void runUntil(final long untilNs) {
        while (!entries.isEmpty() && entries.peek().atNs <= untilNs) {
            final Entry entry = entries.poll();
            nowNs = entry.atNs;
            entry.what.run();
        }
        nowNs = Math.max(nowNs, untilNs);
    }

    /** A scheduled event. */
    private record Entry(long atNs, long number, Runnable what) implements Comparable<Entry> {
        @Override
        public int compareTo(final Entry other) {
            return atNs != other.atNs ? Long.compare(atNs, other.atNs) : Long.compare(number, other.number);
        }
    }
}
