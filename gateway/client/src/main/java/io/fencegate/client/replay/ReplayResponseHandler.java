package io.fencegate.client.replay;

import io.fencegate.core.grant.Verdict;

/** Receives the decoded messages of a replay on the client's thread. */
interface ReplayResponseHandler {
    /** The gateway has accepted the request. */
    void onStarted(long journalId, long generation);

    /** The next record, as a reused view that includes the payload. */
    void onRecord(ReplayedRecord record, int payloadCrc);

    /** Every requested record up to a position was sent. The other values are those of {@code ReplayProgress}. */
    void onProgress(long position, long positionEnd, long generationTrimmed);

    /** Whether the replay starts at the oldest retained record, and retention has removed earlier ones. */
    void onHistory(boolean isMissing);

    /** The replay is over: complete if the verdict is {@code FOUND}, otherwise refused. */
    void onEnded(Verdict verdict, long positionFirst);

    /** A message could not be decoded. */
    void onUnreadable(String details);
}
