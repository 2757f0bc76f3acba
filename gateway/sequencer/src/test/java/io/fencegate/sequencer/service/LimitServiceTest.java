package io.fencegate.sequencer.service;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.fencegate.cluster.IncompatibleNodeException;
import io.fencegate.cluster.login.SessionPrincipal;
import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.LeaseLimit;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.core.lease.command.LimitChange;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The limits are changed by operators, in the log; the configuration tells only with which ones a cluster begins. */
class LimitServiceTest {
    private static final LeaseLimits ONE_LEASE = new LeaseLimits(1, 10, 50, 20, 5, 4, 8, 60_000);
    private static final String TOLD_FIRST = "{LEASES=100, WAITERS_PER_RESOURCE=10, WAITERS=50, CLIENTS=20, WATCHES=5,"
            + " WATCHES_PER_SESSION=4, ANSWERS_PER_CLIENT=8, ANSWERS_KEPT_MS=60000}";
    private static final String TOLD_CHANGED = TOLD_FIRST.replace("LEASES=100", "LEASES=1");

    private final ServiceFixture fixture = new ServiceFixture().start();

    @Test
    void whoeverIsLetInMayKnowThemAndOnlyAnOperatorMayChangeThem() {
        fixture.term(0, 1000);
        fixture.open(1, 1000, principal("root"));
        fixture.open(2, 1000, principal("alice"));

        fixture.message(2, 1001, fixture.commands().describeLimits(2, 1));
        fixture.message(2, 1001, fixture.commands().changeLimits(change(2, 2, 0)));
        fixture.message(1, 1001, fixture.commands().changeLimits(change(1, 1, 0)));
        fixture.message(1, 1001, fixture.commands().changeLimits(change(1, 1, 0)));
        fixture.message(1, 1001, fixture.commands().changeLimits(change(1, 2, 0)));
        fixture.message(2, 1001, fixture.commands().describeLimits(2, 3));

        assertEquals(
                List.of(
                        "2: Limits request=1 revision=0 " + TOLD_FIRST,
                        "2: NOT_ALLOWED client=2 token=0 holder=0 end=UNKNOWN",
                        "1: Limits request=1 revision=1 " + TOLD_CHANGED,
                        "1: Limits request=1 revision=1 " + TOLD_CHANGED,
                        "1: LIMITS_CHANGED client=1 token=0 holder=0 end=UNKNOWN",
                        "2: Limits request=3 revision=1 " + TOLD_CHANGED),
                fixture.takeSaid());
        fixture.service.doBackgroundWork(0);
        assertEquals(1, fixture.counters.limit(LeaseLimit.LEASES));
        assertEquals(1, fixture.counters.refusals(LeaseVerdict.LIMITS_CHANGED));
    }

    @Test
    void aNodeOfTheFirstLimitsGoesOnWithTheChangedOnesAndOneOfTheChangedOnesStops() {
        fixture.term(0, 1000);
        fixture.open(1, 1000);
        fixture.acquire(1, 1001, 7, 1, 0);
        fixture.acquire(1, 1001, 7, 2, 0, "billing");
        fixture.message(1, 1001, fixture.commands().changeLimits(change(9, 1, 0)));
        final List<byte[]> snapshot = fixture.snapshot();

        final ServiceFixture copy = new ServiceFixture().startFrom(snapshot, fixture.logPosition());
        assertArrayEquals(snapshot.toArray(), copy.snapshot().toArray());
        copy.knows(1);
        copy.acquire(1, 1002, 7, 3, 0, "fresh");
        copy.renew(1, 1002, 7, 4, 1);
        assertEquals(
                List.of(
                        "1: TOO_MANY_LEASES client=7 token=0 holder=0 end=UNKNOWN",
                        "1: Renewed client=7 token=1 seal=0"),
                copy.takeSaid());

        final ServiceFixture other = new ServiceFixture(1, ONE_LEASE);
        assertThrows(IncompatibleNodeException.class, () -> other.startFrom(snapshot, fixture.logPosition()));
    }

    private static LimitChange change(final long clientId, final long requestId, final long revision) {
        return new LimitChange(clientId, requestId, revision, LeaseLimit.all(ONE_LEASE::valueOf));
    }

    private static byte[] principal(final String name) {
        return new SessionPrincipal(new Principal(name), new Principal("root")).encode();
    }
}
