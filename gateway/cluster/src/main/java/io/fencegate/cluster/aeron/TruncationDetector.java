package io.fencegate.cluster.aeron;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.client.ClusterEvent;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentTerminationException;

/**
 * Stops a node whose log is truncated below its commit position. Aeron can commit entries that a later leader lacks. It
 * does not notify the service when it removes them, so the service would skip the entries that replace them.
 *
 * <p>This is the consensus module's error handler, the only place where Aeron reports a truncation.
 *
 * <p>It parses the text from {@code Election.onTruncateLogEntry}.
 * <a href="https://github.com/aeron-io/aeron/pull/2147">Aeron pull request 2147</a> describes the lost commits.
 */
public final class TruncationDetector implements ErrorHandler {
    private static final Pattern TRUNCATION = Pattern.compile("Truncating Cluster Log .* newPosition=(\\d+)");

    private final ConsensusModule.Context consensus;
    private final ErrorHandler next;
    private final Consumer<String> onRestartRequired;
    private final Consumer<String> onOutdated;

    /**
     * Wraps the context's error handler. Each callback receives a message, and stops the node.
     *
     * @param onRestartRequired called if the node's snapshot precedes the removed entries
     * @param onOutdated called if the snapshot includes them
     */
    public TruncationDetector(
            final ConsensusModule.Context consensus,
            final Consumer<String> onRestartRequired,
            final Consumer<String> onOutdated) {
        this.consensus = consensus;
        this.onRestartRequired = onRestartRequired;
        this.onOutdated = onOutdated;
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
            onOutdated.accept(
                    message + "; its snapshot includes them, so it has to copy the log from the other members");
        } else {
            onRestartRequired.accept(message + "; it has to restart from its snapshot");
        }
        throw new AgentTerminationException(message);
    }
}
