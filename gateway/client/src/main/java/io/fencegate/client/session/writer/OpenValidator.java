package io.fencegate.client.session.writer;

import io.fencegate.core.grant.PayloadCrc;

/**
 * Checks an {@code Opened} response against earlier ones: the gateway must have every acknowledged write, and none that
 * this writer did not send. It does not allocate.
 */
final class OpenValidator {
    private long sequenceAcknowledged;
    private int crcAcknowledged;

    void onAccepted(final long sequence, final int payloadCrc) {
        sequenceAcknowledged = sequence;
        crcAcknowledged = PayloadCrc.fold(crcAcknowledged, payloadCrc);
    }

    /** Counts the writes that an open found as acknowledged. */
    void onSettled(final long sequenceLast, final int runningCrc) {
        sequenceAcknowledged = sequenceLast;
        crcAcknowledged = runningCrc;
    }

    /**
     * Checks a response.
     *
     * @param before the previous response, or null if this is the first
     * @param found this response
     * @param window has the writes that may have been accepted in between
     */
    OpenJudgement validate(final Opened before, final Opened found, final WriteWindow window) {
        if (before == null) {
            return OpenJudgement.CONSISTENT;
        }
        if (found.sequenceLast() < sequenceAcknowledged || isOlder(found, before)) {
            return OpenJudgement.ACKNOWLEDGED_LOST;
        }
        int crc = crcAcknowledged;
        long sequence = sequenceAcknowledged;
        for (int i = 0; i < window.doubtful() && sequence < found.sequenceLast(); i++) {
            crc = PayloadCrc.fold(crc, window.doubtfulCrc(i));
            sequence = window.doubtfulSequence(i);
        }
        final boolean isOurs = sequence == found.sequenceLast() && crc == found.runningCrc();
        return isOurs ? OpenJudgement.CONSISTENT : OpenJudgement.FOREIGN;
    }

    private static boolean isOlder(final Opened found, final Opened before) {
        return found.lastToken() < before.lastToken()
                || found.lastToken() == before.lastToken() && found.lastSequence() < before.lastSequence();
    }

    long sequenceAcknowledged() {
        return sequenceAcknowledged;
    }
}
