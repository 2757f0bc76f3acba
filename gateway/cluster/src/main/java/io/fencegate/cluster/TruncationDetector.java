package io.fencegate.cluster;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.client.ClusterEvent;
import io.fencegate.cluster.NodeListener.Reason;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentTerminationException;

/**
 * Stops a node whose log is truncated below its commit position. Aeron can commit entries that a later leader lacks. It
 * does not notify the service when it removes them, so the service would skip the entries that replace them.
 *
 * <p>This is the consensus module's error handler, the only place where Aeron reports a truncation.
 */
final class TruncationDetector implements ErrorHandler {
    private static final Pattern TRUNCATION = Pattern.compile("Truncating Cluster Log .* newPosition=(\\d+)");

    private final ConsensusModule.Context consensus;
    private final ErrorHandler next;
    private final BiConsumer<Reason, String> stop;

    /** Wraps the context's error handler. */
    TruncationDetector(final ConsensusModule.Context consensus, final BiConsumer<Reason, String> stop) {
        this.consensus = consensus;
        this.stop = stop;
        next = consensus.errorHandler();
    }

    @Override
    public void onError(final Throwable error) {
        next.onError(error);
        if (error instanceof ClusterEvent) {
            final Matcher truncation = TRUNCATION.matcher(error.getMessage());
            if (truncation.find()) {
                onTruncated(Long.parseLong(truncation.group(1)));
            }
        }
    }

    private void onTruncated(final long logEnd) {
        final long committed = consensus.commitPositionCounter().get();
        if (logEnd >= committed) {
            return;
        }
        final String message =
                "has applied log entries that the leader lacks: applied=" + committed + " logEnd=" + logEnd;
        final RecordingLog.Entry snapshot =
                consensus.recordingLog().getLatestSnapshot(ConsensusModule.Configuration.SERVICE_ID);
        if (snapshot != null && snapshot.logPosition > logEnd) {
            stop.accept(
                    Reason.DIRECTORY_OUTDATED,
                    message + "; its snapshot includes them, so it has to copy the log from the other members");
        } else {
            stop.accept(Reason.RESTART_REQUIRED, message + "; it has to restart from its snapshot");
        }
        throw new AgentTerminationException(message);
    }
}
