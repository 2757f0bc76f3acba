package io.fencegate.cluster.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** Which limits apply when the members report different ones. */
class LimitAgreementTest {
    private static final TableLimits LOW = new TableLimits(10, 100);
    private static final TableLimits HIGH = new TableLimits(1000, 9000);

    @Test
    void aHigherLimitAppliesOnceEveryMemberHasReportedItToOneLeader() {
        final LimitAgreement leader = new LimitAgreement(0, 3, HIGH, LOW);
        leader.onFollower(1, 1000, 9000);
        assertEquals(LOW, leader.agreed());

        leader.onTerm();
        leader.onFollower(2, 2000, 5000);
        assertEquals(LOW, leader.agreed());
        leader.onFollower(1, 1000, 9000);
        assertEquals(new TableLimits(1000, 5000), leader.agreed());
    }

    @Test
    void aSilentMemberDoesNotLowerTheLimitButALowerReportDoes() {
        final LimitAgreement leader = new LimitAgreement(0, 3, HIGH, HIGH);
        leader.onFollower(1, 1000, 9000);
        assertEquals(HIGH, leader.agreed());

        leader.onFollower(1, 20, 9000);
        assertEquals(new TableLimits(20, 9000), leader.agreed());
    }

    @Test
    void noMemberGoesAboveItsOwnLimits() {
        final TableLimits own = new TableLimits(5, 5000);
        final LimitAgreement member = new LimitAgreement(0, 3, own, HIGH);
        assertEquals(own, member.agreed());

        member.onLeader(1000, 9000);
        assertEquals(own, member.agreed());
    }
}
