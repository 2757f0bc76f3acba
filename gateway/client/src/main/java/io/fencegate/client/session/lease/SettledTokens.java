package io.fencegate.client.session.lease;

/**
 * Keeps a client from using a token again that it has released as settled. A sequencer that loses the tail of its log
 * may forget that release, and return the old lease to the client's next acquire. A successor may have skipped its open
 * by then, so the gateway would still accept the token.
 *
 * <p>Not thread-safe.
 */
public final class SettledTokens {
    private long highest;

    /** Notes a settled release, before it is sent. */
    public void add(final long token) {
        highest = Math.max(highest, token);
    }

    /** {@return a check for the grants of one resource} */
    public Check newCheck() {
        return new Check();
    }

    /** Accepts only a grant that is newer than every release that was settled before its acquire. */
    public final class Check {
        private long floor;
        private boolean hasRefused;

        private Check() {}

        /** Starts a tenure. */
        public void onAcquire() {
            if (!hasRefused) {
                floor = highest;
            }
        }

        /**
         * Returns whether a grant may be used. If not, the caller releases it and acquires again. Any higher token is
         * then new, so a rebuilt sequencer's low tokens cost only one more acquire for each lock.
         */
        public boolean accepts(final long token) {
            hasRefused = token <= floor;
            if (hasRefused) {
                floor = token;
            }
            return !hasRefused;
        }
    }
}
