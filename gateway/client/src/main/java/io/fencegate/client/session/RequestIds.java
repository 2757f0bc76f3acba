package io.fencegate.client.session;

/** Generates consecutive request IDs from a random start. Not thread-safe. */
public final class RequestIds {
    private long last;

    /** The IDs follow {@code start}, which must be random so that two processes of one holder use different IDs. */
    public RequestIds(final long start) {
        last = start;
    }

    /** Returns a new ID, which is never 0. */
    public long next() {
        last++;
        if (last == 0) {
            last = 1;
        }
        return last;
    }
}
