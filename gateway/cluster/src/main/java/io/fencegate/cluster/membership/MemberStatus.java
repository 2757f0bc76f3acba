package io.fencegate.cluster.membership;

import java.util.List;

/**
 * The status that a member sends to the others about once a second.
 *
 * <p>Immutable.
 *
 * @param state the state of its directory
 * @param incarnation the random ID of its directory, which changes when the directory is wiped
 * @param knownIncarnations each member's incarnation as known to this one, including its own; 0 where unknown
 * @param initialIncarnations each member's incarnation at bootstrap; all 0 while the directory is empty
 * @param candidateTermId the highest term in which it was a candidate or voted, or -1
 * @param log the positions of its log and snapshots
 * @param isLoginRequired whether its clients must log in
 */
public record MemberStatus(
        int memberId,
        DirectoryState state,
        long incarnation,
        List<Long> knownIncarnations,
        List<Long> initialIncarnations,
        long candidateTermId,
        LogPositions log,
        boolean isLoginRequired) {
    /** Copies the lists. */
    public MemberStatus {
        knownIncarnations = List.copyOf(knownIncarnations);
        initialIncarnations = List.copyOf(initialIncarnations);
    }
}
