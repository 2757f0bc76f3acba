package io.fencegate.verification.hosts;

import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.workload.RemoteHistory;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/** Records the writes of a holder that writes 0, 1, 2 and so on, and skips a number after a failure. Thread-safe. */
final class HolderTracker {
    /** Each write is recorded as called at this time, because the Python holder does not report when it calls. */
    private final long startNs = System.nanoTime();

    private final RemoteHistory.Client client;
    private final RemoteHistory history;
    private boolean mayTimeOut;
    private boolean mayFail;
    private int writes;
    private int timeouts;
    private int failures;
    private long tokenFirst;
    private long acknowledgedNs;
    private long gapMaxNs;
    private long recentGapMaxNs;

    HolderTracker(final String resource, final RemoteHistory history) {
        client = new RemoteHistory.Client(resource, resource);
        this.history = history;
    }

    String resource() {
        return client.resource();
    }

    /** Returns the payload of the next write. */
    synchronized byte[] next() {
        return Integer.toString(writes + timeouts + failures).getBytes(StandardCharsets.UTF_8);
    }

    synchronized void onAcknowledged(final long token) {
        history.onWritten(client, startNs, token, next());
        final long nowNs = System.nanoTime();
        if (writes++ == 0) {
            tokenFirst = token;
        } else {
            recentGapMaxNs = Math.max(recentGapMaxNs, nowNs - acknowledgedNs);
            gapMaxNs = Math.max(gapMaxNs, recentGapMaxNs);
        }
        acknowledgedNs = nowNs;
        Checks.require(
                mayFail || token == tokenFirst,
                () -> "a holder's token has changed: resource=" + resource() + " token=" + token);
    }

    /** Throws a VIOLATION unless failures are allowed. */
    synchronized void onFailed(final String error) {
        Checks.require(mayFail, () -> "a holder has lost its lock: resource=" + resource() + " error=" + error);
        history.onWritten(client, startNs, 0, next());
        failures++;
    }

    /** A write has had no response in time, and the holder goes on. Throws a VIOLATION unless that is allowed. */
    synchronized void onUnanswered(final String error) {
        Checks.require(mayTimeOut, () -> "a holder's write has timed out: resource=" + resource() + " error=" + error);
        history.onWritten(client, startNs, 0, next());
        timeouts++;
    }

    synchronized void allowTimeouts() {
        mayTimeOut = true;
    }

    /** Lets the holder lose its lock from now on. */
    synchronized void allowFailures() {
        mayFail = true;
    }

    synchronized int writes() {
        return writes;
    }

    synchronized int failures() {
        return failures;
    }

    synchronized int timeouts() {
        return timeouts;
    }

    /** Returns the longest time between two acknowledgements. */
    synchronized long gapMaxMs() {
        return TimeUnit.NANOSECONDS.toMillis(gapMaxNs);
    }

    /** Returns the longest time between two acknowledgements since the last call. */
    synchronized long takeGapMaxMs() {
        final long gapMs = TimeUnit.NANOSECONDS.toMillis(recentGapMaxNs);
        recentGapMaxNs = 0;
        return gapMs;
    }
}
