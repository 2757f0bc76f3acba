package io.fencegate.client.session.reader;

import io.fencegate.core.grant.Verdict;
import org.agrona.DirectBuffer;

/**
 * A view of a {@code Fetched} message, whose fields the wire schema describes. The methods after {@link #nextRecord}
 * refer to the current record.
 */
public interface FetchResponse {
    Verdict verdict();

    long journalId();

    long generation();

    long incarnation();

    long offsetFirst();

    long offsetNext();

    /** Returns the offset of the first record in this message. */
    long recordOffset();

    /** Moves to the next record, and returns false if there is none. */
    boolean nextRecord();

    /** Moves before the first record again. */
    void rewind();

    long token();

    long sequence();

    long recordGeneration();

    long position();

    long timestampNs();

    int batchIndex();

    int batchCount();

    int flags();

    int payloadCrc();

    /** Returns the buffer that contains the payload. */
    DirectBuffer buffer();

    int payloadOffset();

    int payloadLength();
}
