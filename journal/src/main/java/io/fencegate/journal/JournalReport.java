package io.fencegate.journal;

import io.fencegate.journal.recovery.Cut;
import io.fencegate.journal.recovery.JournalCorruptException;
import java.util.SortedMap;

/**
 * The result of verifying a journal with {@link JournalVerifier}.
 *
 * @param journalId the journal's random identifier
 * @param generations the number of generations read
 * @param positionFirst the oldest retained position; 1 if retention has removed nothing
 * @param positionLast the position of the last valid record
 * @param syncedPosition the highest position known to be on disk
 * @param resources the number of handles assigned, which is the number of resources ever opened unless fences were
 *     reclaimed
 * @param fencesRaised the number of raised-fence records
 * @param writesAccepted the number of accepted-write records
 * @param refusalsByVerdict the number of journaled refusals for each verdict code
 * @param refusalsOmitted the number of refusals that the rate limit kept out of the journal
 * @param torn the incomplete tail of a copy of a live journal, or null if there is none
 * @param violation the first violation, or null if there is none
 */
public record JournalReport(
        long journalId,
        long generations,
        long positionFirst,
        long positionLast,
        long syncedPosition,
        long resources,
        long fencesRaised,
        long writesAccepted,
        SortedMap<Integer, Long> refusalsByVerdict,
        long refusalsOmitted,
        Cut torn,
        JournalCorruptException violation) {

    /** {@return whether verification found no violation} */
    public boolean isIntact() {
        return violation == null;
    }
}
