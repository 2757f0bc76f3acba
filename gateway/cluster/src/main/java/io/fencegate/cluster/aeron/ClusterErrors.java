package io.fencegate.cluster.aeron;

import io.aeron.cluster.client.ClusterException;
import java.io.IOException;

/** Recognises the errors after which Aeron carries on although the node must stop, by their text or stack trace. */
public final class ClusterErrors {
    private static final String LOG_GAP = "Cluster log must be contiguous";

    private ClusterErrors() {}

    /**
     * Returns whether {@code ClusteredServiceAgent.joinActiveLog} has refused a log that starts after the service's
     * position. See <a href="https://github.com/aeron-io/aeron/issues/1923">Aeron issue 1923</a>. One cause is a
     * revoked catch-up replay, which <a href="https://github.com/aeron-io/aeron/pull/2260">pull request 2260</a> removes.
     */
    public static boolean isLogGap(final Throwable error) {
        return error instanceof ClusterException
                && String.valueOf(error.getMessage()).contains(LOG_GAP);
    }

    /**
     * Returns the error of a failed sync among the causes, or null. Aeron syncs with the JDK's {@code force} methods,
     * for example in {@code RecordingWriter.onBlock}. No upstream issue is known.
     */
    public static IOException failedSyncOf(final Throwable error) {
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            final StackTraceElement[] frames = cause.getStackTrace();
            if (cause instanceof IOException failure
                    && frames.length > 0
                    && frames[0].getMethodName().startsWith("force")) {
                return failure;
            }
        }
        return null;
    }
}
