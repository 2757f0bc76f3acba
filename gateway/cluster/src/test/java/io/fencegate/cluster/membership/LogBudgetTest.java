package io.fencegate.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.cluster.membership.MembershipTracker.Step;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Purging past a silent member, and the outdated member that results, as seen by member 0 of five. */
class LogBudgetTest {
    private static final long SILENCE_MS = 5000;
    private static final long NONE = LogPositions.NONE;
    private static final List<Long> FOUNDERS = List.of(10L, 11L, 12L, 13L, 14L);

    private final MembershipTracker tracker = new MembershipTracker("gateway", 0, 5, SILENCE_MS, 300);

    @Test
    void aLogWithinItsBudgetIsKeptForSilentMembers() {
        tracker.onStatus(0, status(1, 700, 1000, 900));
        tracker.onStatus(0, status(2, 700, 1000, 900));

        assertEquals(NONE, tracker.purgeLimit(0, status(0, 700, 1000, 900)));
        assertEquals(701, tracker.purgeLimit(0, status(0, 700, 1001, 900)));
    }

    @Test
    void theBudgetNeverPurgesPastTheSnapshotsOfThisMemberOrOfAMajority() {
        final MemberStatus own = status(0, 0, 1000, 650);
        tracker.onStatus(0, status(1, 0, 1000, 900));
        assertEquals(NONE, tracker.purgeLimit(0, own));
        tracker.onStatus(0, status(2, 0, 1000, NONE));
        assertEquals(NONE, tracker.purgeLimit(0, own));
        tracker.onStatus(0, status(3, 0, 1000, 400));
        assertEquals(400, tracker.purgeLimit(0, own));
        tracker.onStatus(0, status(4, 0, 1000, 800));
        assertEquals(650, tracker.purgeLimit(0, own));
        assertEquals(NONE, tracker.purgeLimit(0, status(0, 0, 1000, NONE)));
        assertEquals(NONE, tracker.purgeLimit(SILENCE_MS + 1, own));
    }

    @Test
    void whatNoMemberNeedsIsPurgedWhateverTheBudget() {
        for (int i = 1; i < 5; i++) {
            tracker.onStatus(0, status(i, 0, 1000, 900));
        }

        assertEquals(900, tracker.purgeLimit(0, status(0, 0, 1000, 900)));
    }

    @Test
    void aMemberIsOutdatedOnlyOnceACurrentMajorityIsUp() {
        final MemberStatus own = status(0, 0, 100, NONE);
        tracker.onStatus(0, status(1, 700, 1000, 900));
        tracker.onStatus(0, status(2, 700, 1000, 900));
        tracker.onStatus(0, status(3, 0, 100, NONE));
        assertEquals("", tracker.outdated(0, own));
        assertEquals(Step.WAIT, tracker.decide(0, own).step());

        tracker.onStatus(0, status(4, 700, 1000, 900));

        assertEquals(
                "has an outdated directory that lacks log entries the other members have purged: logEnd=100"
                        + " logStartOfMember1=700",
                tracker.outdated(0, own));
        assertEquals(Step.OUTDATED, tracker.decide(0, own).step());
        assertEquals("", tracker.outdated(0, status(0, 0, 700, NONE)));
        assertEquals("", tracker.outdated(SILENCE_MS + 1, own));
    }

    private static MemberStatus status(
            final int memberId, final long start, final long end, final long snapshotSecond) {
        return new MemberStatus(
                memberId,
                DirectoryState.MEMBER,
                FOUNDERS.get(memberId),
                FOUNDERS,
                FOUNDERS,
                3,
                new LogPositions(start, end, end, end, snapshotSecond),
                false);
    }
}
