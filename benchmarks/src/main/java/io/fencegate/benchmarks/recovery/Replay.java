package io.fencegate.benchmarks.recovery;

import io.fencegate.benchmarks.driver.WrongResponseException;

/**
 * The result of reading a journal once.
 *
 * @param records that were read
 * @param crc of the last record, which covers all earlier ones
 * @param elapsedNs how long it took
 */
record Replay(long records, int crc, long elapsedNs) {
    double recordsPerSecond() {
        return records * 1e9 / elapsedNs;
    }

    /** Throws unless this is the journal that was written. */
    Replay checked(final String who, final FilledJournal journal, final int crcExpected) {
        if (records != journal.records() || crc != crcExpected) {
            throw new WrongResponseException(who + " records=" + records + " written=" + journal.records() + " crc="
                    + Integer.toHexString(crc) + " expected=" + Integer.toHexString(crcExpected));
        }
        return this;
    }
}
