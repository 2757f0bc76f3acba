package io.fencegate.client.session.writer;

import io.fencegate.core.grant.PayloadCrc;

/**
 * Checks an {@code Opened} response against earlier ones: the gateway must have every acknowledged write, and none that
 * this writer did not send. It does not allocate.
 */
final class OpenValidator {
    private long sequenceAcknowledged;
    private int crcAcknowledged;

    /** Counts a write as acknowledged, or a batch with its last sequence and its combined checksum. */
    void onAccepted(final long sequence, final int payloadCrc) {
        crcAcknowledged = fold(crcAcknowledged, sequence - sequenceAcknowledged, payloadCrc);
        sequenceAcknowledged = sequence;
    }

    /** See {@link Batch#combinedCrc()}. */
    private static int fold(final int runningCrc, final long count, final int combinedCrc) {
        int crc = runningCrc;
        for (long i = 1; i < count; i++) {
            crc = PayloadCrc.fold(crc, 0);
        }
        return PayloadCrc.fold(crc, combinedCrc);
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
        // A write that was queued before the first open has the sequence 1, so the token must have no other records.
        if (before == null && window.unsettled() == 0 && window.doubtful() == 0) {
            return OpenJudgement.CONSISTENT;
        }
        if (found.sequenceLast() < sequenceAcknowledged || before != null && isOlder(found, before)) {
            return OpenJudgement.ACKNOWLEDGED_LOST;
        }
        int crc = crcAcknowledged;
        long sequence = sequenceAcknowledged;
        for (int i = 0; i < window.doubtful() && sequence < found.sequenceLast(); i++) {
            crc = fold(crc, window.doubtfulSequence(i) - sequence, window.doubtfulCrc(i));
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
