package io.fencegate.core.checkin;

import io.fencegate.core.registry.Report;
import io.fencegate.core.registry.Standing;
import java.util.List;

/**
 * Distinguishes a server that was killed from one that still serves at another place, by whether it goes on checking in.
 * This only keeps a copy from stopping the original. If it errs, the stamps still let only one of them continue.
 *
 * <p>Deterministic; not thread-safe.
 */
public final class SilenceWatch {
    /** A server that has not checked in for this long counts as stopped. */
    public static final long SILENCE_MS = 3 * CheckInSession.IDLE_INTERVAL_MS;

    /** A killed server's last check-in may arrive late, so one is no sign of life. */
    private static final int CHECK_INS_OF_LIVE = 2;

    private long seenMs;
    private long sinceMs;
    private int checkIns;

    /** What the check-ins show so far. */
    enum Finding {
        SILENT,
        UNDECIDED,
        SERVING
    }

    SilenceWatch() {}

    /** Returns whether a server at another place has checked in lately, and has not reported that it stopped. */
    public static boolean isAnotherRecent(final Standing standing, final long place) {
        return standing.progress().reports().stream()
                .anyMatch(report -> report.place() != place
                        && report.seenMs() != 0
                        && standing.nowMs() - report.seenMs() < SILENCE_MS);
    }

    /**
     * Looks at the latest check-ins of the servers that this one would displace.
     *
     * @param nowMs a monotonic time, which also ends the wait if the sequencer's clock was set back
     */
    Finding observe(final List<Report> reports, final long place, final Standing standing, final long nowMs) {
        final long latestMs = reports.stream()
                .filter(report -> report.place() != place)
                .mapToLong(Report::seenMs)
                .max()
                .orElse(0);
        if (latestMs == 0 || standing.nowMs() - latestMs >= SILENCE_MS) {
            return Finding.SILENT;
        }
        if (latestMs != seenMs) {
            checkIns += seenMs == 0 ? 0 : 1;
            seenMs = latestMs;
            sinceMs = nowMs;
        }
        if (checkIns >= CHECK_INS_OF_LIVE) {
            return Finding.SERVING;
        }
        return nowMs - sinceMs >= SILENCE_MS ? Finding.SILENT : Finding.UNDECIDED;
    }
}
