package io.fencegate.app.audit;

/**
 * A part of a query's range that its answer does not cover.
 *
 * @param reason why not
 * @param position the first position that it affects
 * @param count the number of records, or 0 if that is unknown
 * @param timeNs the time at which it borders on the answer, in nanoseconds since the epoch, or {@link #NO_TIME}
 * @param message what to tell a person
 */
record Gap(Reason reason, long position, long count, long timeNs, String message) {
    static final long NO_TIME = Long.MAX_VALUE;

    /** The values of a gap's column {@code verdict}. */
    enum Reason {
        /** Retention has removed the records. */
        TRIMMED,
        /** This copy of the journal ends before the range does. */
        NOT_REACHED,
        /** The records are printed, but without their sender. */
        SENDER_UNKNOWN,
        /** A backup differs from its manifest. */
        DAMAGED
    }
}
