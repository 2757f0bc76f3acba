package io.fencegate.client.session;

/** A source of random delays, which keep many clients from acting at the same moment. Used by one thread. */
@FunctionalInterface
public interface Jitter {
    /** Returns a random time from 0 to {@code boundNs} inclusive, in nanoseconds. The bound must not be negative. */
    long draw(long boundNs);
}
