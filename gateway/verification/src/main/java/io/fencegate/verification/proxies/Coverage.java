package io.fencegate.verification.proxies;

import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Stream;

/** Counts the cases that the remote clients have met, so that a run that met none cannot pass. Thread-safe. */
final class Coverage {
    private final AtomicLongArray counts = new AtomicLongArray(Case.values().length);

    /** What every run must include. */
    enum Case {
        /** A holder has read up to its next offset. */
        TAKE_OVER("takeOvers"),
        /** The last of those records was a Java holder's. */
        TAKE_OVER_FROM_JAVA("takeOversFromJava"),
        RENEWAL("renewals"),
        APPEND("appends"),
        /** An append whose connection broke or timed out was acknowledged by another proxy. */
        FAILOVER("failovers"),
        /** An append was acknowledged when it was repeated, although a read had found it stored before. */
        REPEAT_OF_STORED("repeatsOfStored"),
        /** A holder paused beyond its TTL and was replaced, and then its renewal and its append were refused. */
        FENCED_AFTER_PAUSE("fencedAfterPause");

        private final String field;

        Case(final String field) {
            this.field = field;
        }

        @Override
        public String toString() {
            return field;
        }
    }

    void add(final Case met) {
        counts.incrementAndGet(met.ordinal());
    }

    long count(final Case met) {
        return counts.get(met.ordinal());
    }

    List<Case> missing() {
        return Stream.of(Case.values()).filter(each -> count(each) == 0).toList();
    }
}
