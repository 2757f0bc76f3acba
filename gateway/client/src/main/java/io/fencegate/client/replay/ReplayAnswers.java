package io.fencegate.client.replay;

import io.fencegate.core.grant.Verdict;

/** What a gateway says in a replay. Called by the client's thread. */
interface ReplayAnswers {
    /** The request was taken by this gateway. */
    void onBegun(long journalId, long generation);

    /** The next record; its payload is in the view. */
    void onRecord(ReplayedRecord record, int payloadCrc);

    /** Every requested record up to a position was sent. The other values are those of {@code ReplayProgress}. */
    void onProgress(long position, long positionEnd, long generationTrimmed);

    /** There is nothing more: all was sent if the verdict is FOUND, else this rule refused. */
    void onEnded(Verdict verdict, long positionFirst);

    /** Something else came. */
    void onUnreadable(String facts);
}
