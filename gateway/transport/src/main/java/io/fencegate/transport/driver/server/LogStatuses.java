package io.fencegate.transport.driver.server;

import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.NetworkPublication;
import io.aeron.protocol.StatusMessageFlyweight;
import java.net.InetSocketAddress;

/**
 * Accepts the status messages of a follower that has caught up from the archive beyond what the Raft log has sent. A log
 * that no follower takes fills to a little over half a term, and Aeron drops a status that is more than half a term
 * ahead. If only that follower is left, the log would never send again, and its leader would stay in office.
 *
 * <p>It widens {@code NetworkPublication.isValidStatusMessage} by one term, as Aeron's commit f81ae403e7 does.
 *
 * <p>Runs on the driver's sender thread; does not allocate.
 */
final class LogStatuses {
    private final NetworkPublication log;

    LogStatuses(final NetworkPublication log) {
        this.log = log;
    }

    boolean isOf(final NetworkPublication publication) {
        return publication == log;
    }

    /** Passes a status to the log if it is too far ahead for Aeron, and returns whether it was. */
    boolean tryAccept(
            final StatusMessageFlyweight status, final InetSocketAddress source, final DriverConductorProxy conductor) {
        if (status.sessionId() != log.sessionId()
                || status.streamId() != log.streamId()
                || (status.flags() & StatusMessageFlyweight.SEND_SETUP_FLAG) != 0
                || log.isValidStatusMessage(status)) {
            return false;
        }
        final int termId = status.consumptionTermId();
        final boolean isAhead = log.isValidStatusMessage(status.consumptionTermId(termId - 1));
        status.consumptionTermId(termId);
        if (isAhead) {
            log.onStatusMessage(status, source, conductor);
        }
        return isAhead;
    }
}
