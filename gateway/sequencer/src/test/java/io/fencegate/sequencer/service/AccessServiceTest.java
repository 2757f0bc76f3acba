package io.fencegate.sequencer.service;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.cluster.login.SessionPrincipal;
import io.fencegate.core.access.AccessChange;
import io.fencegate.core.access.AccessRule;
import io.fencegate.core.access.AccessTable;
import io.fencegate.core.access.Principal;
import io.fencegate.core.access.Right;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.Token;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import io.fencegate.sequencer.counters.SequencerCounter;
import io.fencegate.sequencer.egress.AccessPublisher;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Who may do what, in the replicated state machine, with the log spoken by hand. */
class AccessServiceTest {
    private static final long ROOT = 1;
    private static final long ALICE = 2;
    private static final long BOB = 3;
    private static final long LEVEL_TIMER = (1L << 62) + FeatureLevel.GATEWAY_RULES;
    private static final long TOKEN_1 = Token.of(0, 1);

    private final ServiceFixture fixture = new ServiceFixture().start();
    private long timestamp = 1000;

    @Test
    void whatTheLeaderSaysInTheLogMakesTheFirstOperatorAndNothingElseDoes() {
        fixture.term(0, timestamp);
        fixture.open(5, 1000);
        fixture.acquire(5, next(), 9, 1, 0);
        open(1, "alice", "");
        fixture.acquire(1, next(), ALICE, 1, 0);
        open(2, "alice", "root");
        open(3, "root", "mallory");
        fixture.describeAccess(3, next(), ROOT, 1, 0);
        fixture.acquire(1, next(), ALICE, 2, 0);

        assertEquals(
                List.of(
                        "5: Granted client=9 request=1 token=1 remaining=1000",
                        "1: Denied holder=9 token=1 remaining=998",
                        "3: Access client=1 request=1 revision=1 rules=1 from=0 more=0 15/root/",
                        "1: NOT_ALLOWED client=2 token=0 holder=0 end=UNKNOWN"),
                fixture.said);
        assertEquals(1, fixture.counters.refusals(LeaseVerdict.NOT_ALLOWED));
        assertEquals(4, fixture.counters.sessions());
        assertEquals(4, fixture.counters.sessionsOpened());
        fixture.close(1, next());
        assertEquals(3, fixture.counters.sessions());
    }

    @Test
    void nobodySpeaksForAnothersClientNorHearsWhatIsMeantForIt() {
        fixture.term(0, timestamp);
        open(1, "alice", "");
        open(2, "bob", "");
        fixture.acquire(1, next(), ALICE, 1, 0);
        open(3, "carol", "");
        fixture.acquire(3, next(), 30, 1, 5000);
        fixture.takeSaid();

        fixture.release(2, next(), ALICE, 2, TOKEN_1);
        fixture.describe(2, next(), ALICE, 3);
        fixture.list(2, next(), ALICE, 4, "");
        fixture.acquire(2, next(), 30, 1, 5000);
        fixture.changeAccess(2, next(), change(ALICE, 5, 0, true, "bob", "", Right.ALL));
        fixture.describeAccess(2, next(), ALICE, 6, 0);
        fixture.message(2, next(), fixture.commands().unwatch(ALICE, 7, 1));

        assertEquals(7, fixture.counters.refusals(LeaseVerdict.NOT_ALLOWED));
        fixture.takeSaid().forEach(said -> assertTrue(said.startsWith("2: NOT_ALLOWED client="), said));
        fixture.release(1, next(), ALICE, 2, TOKEN_1);
        assertEquals(
                List.of("1: Released", "3: Granted client=30 request=1 token=2 remaining=1000"), fixture.takeSaid());
    }

    @Test
    void operatorsChangeRulesAndSeeThemInPages() {
        fixture.term(0, timestamp);
        open(1, "root", "root");
        final int rules = 2 * AccessPublisher.RULES_PER_PAGE_MAX;
        for (int i = 1; i < rules; i++) {
            fixture.changeAccess(1, next(), change(ROOT, i, i, true, "alice", "p" + (char) ('a' + i), 1));
        }
        assertEquals("1: Access client=1 request=1 revision=2 rules=2 from=0 more=0 1/alice/pb", fixture.said.get(0));
        fixture.changeAccess(1, next(), change(ROOT, 1, 1, true, "alice", "pb", 1));
        fixture.changeAccess(1, next(), change(ROOT, 90, rules, true, "al:ice", "", 1));
        fixture.changeAccess(1, next(), change(ROOT, 91, rules, false, "alice", "pb", 1));
        fixture.takeSaid();

        fixture.describeAccess(1, next(), ROOT, 92, 0);
        fixture.describeAccess(1, next(), ROOT, 93, AccessPublisher.RULES_PER_PAGE_MAX);
        fixture.describeAccess(1, next(), ROOT, 94, Integer.MAX_VALUE);
        fixture.describeAccess(1, next(), ROOT, 95, -1);

        final List<String> said = fixture.takeSaid();
        assertTrue(said.get(0).contains("rules=" + (rules - 1) + " from=0 more=1 1/alice/pc 1/alice/pd"), said.get(0));
        assertTrue(said.get(1).endsWith("15/root/") && said.get(1).contains(" more=0 "), said.get(1));
        assertTrue(said.get(2).endsWith("from=" + (rules - 1) + " more=0"), said.get(2));
        assertTrue(said.get(3).contains(" from=0 more=1 "), said.get(3));
        assertEquals(1, fixture.counters.refusals(LeaseVerdict.ACCESS_CHANGED));
        assertEquals(1, fixture.counters.refusals(LeaseVerdict.BAD_RULE));
    }

    @Test
    void rulesOfTheLongestNamesFillAPageAndTheTableIsBounded() {
        fixture.term(0, timestamp);
        open(1, "root", "root");
        final String principal = "p".repeat(Principal.NAME_LENGTH_MAX);
        for (int i = 1; i < AccessTable.RULES_MAX; i++) {
            final String prefix = String.format("%0128d", i);
            fixture.changeAccess(1, next(), change(ROOT, i, i, true, principal, prefix, 1));
        }
        fixture.takeSaid();
        fixture.changeAccess(1, next(), change(ROOT, 5000, AccessTable.RULES_MAX, true, "bob", "", 1));
        fixture.describeAccess(1, next(), ROOT, 5001, 0);

        assertEquals(1, fixture.counters.refusals(LeaseVerdict.TOO_MANY_RULES));
        assertEquals(
                AccessPublisher.RULES_PER_PAGE_MAX, fixture.takeSaid().get(1).split("1/" + principal, -1).length - 1);
        assertEquals(0, fixture.counters.get(SequencerCounter.EGRESS_FAILURES));
    }

    @Test
    void whoMayNotWatchAnyMoreHearsNothingMore() {
        fixture.term(0, timestamp);
        open(1, "root", "root");
        open(2, "alice", "root");
        fixture.changeAccess(1, next(), change(ROOT, 1, 1, true, "alice", "or", 4));
        fixture.watch(2, next(), ALICE, 1, "or");
        fixture.acquire(1, next(), ROOT, 2, 0);
        fixture.watch(1, next(), ROOT, 3, "");
        fixture.list(2, next(), ALICE, 2, "o");
        fixture.list(2, next(), ALICE, 3, "ord");
        fixture.takeSaid();

        fixture.changeAccess(1, next(), change(ROOT, 4, 2, false, "alice", "or", 4));
        fixture.release(1, next(), ROOT, 5, TOKEN_1);

        assertEquals(
                List.of(
                        "1: Access client=1 request=4 revision=3 rules=1 from=0 more=0 0/alice/or",
                        "1: Released",
                        "2: Dropped watch=1 revision=0",
                        "1: Dropped watch=3 revision=0"),
                fixture.takeSaid());
        fixture.watch(2, next(), ALICE, 1, "or");
        fixture.watch(1, next(), ROOT, 3, "");
        fixture.acquire(1, next(), ROOT, 6, 0);
        final List<String> said = fixture.takeSaid();
        assertEquals("2: NOT_ALLOWED client=2 token=0 holder=0 end=UNKNOWN", said.get(0));
        assertTrue(said.stream().skip(1).allMatch(line -> line.startsWith("1: ")), said::toString);
        fixture.service.doBackgroundWork(0);
        assertEquals(1, fixture.counters.get(SequencerCounter.WATCHES));
    }

    @Test
    void aSnapshotKeepsWhoMayDoWhatAndWhoseAClientIs() {
        fixture.term(0, timestamp);
        open(1, "root", "root");
        open(2, "alice", "root");
        fixture.changeAccess(1, next(), change(ROOT, 1, 1, true, "alice", "", 5));
        fixture.acquire(2, next(), ALICE, 1, 0);
        fixture.watch(2, next(), ALICE, 2, "");

        final ServiceFixture copy = new ServiceFixture().startFrom(fixture.snapshot(), fixture.logPosition());

        assertEquals(fixture.snapshot().size(), copy.snapshot().size());
        for (int i = 0; i < fixture.snapshot().size(); i++) {
            assertArrayEquals(fixture.snapshot().get(i), copy.snapshot().get(i));
        }
        copy.knows(1, principal("root", "root"));
        copy.knows(2, principal("alice", "root"));
        copy.open(3, 2000, principal("bob", "bob"));
        copy.release(3, 2000, ALICE, 3, TOKEN_1);
        copy.message(3, 2000, copy.commands().unwatch(BOB, 1, 2));
        copy.acquire(3, 2000, BOB, 2, 0);
        copy.release(2, 2000, ALICE, 3, TOKEN_1);
        copy.changeAccess(1, 2000, change(ROOT, 1, 1, true, "alice", "", 5));
        assertEquals(
                List.of(
                        "3: NOT_ALLOWED client=2 token=0 holder=0 end=UNKNOWN",
                        "3: Unwatched watch=2",
                        "3: NOT_ALLOWED client=3 token=0 holder=0 end=UNKNOWN",
                        "2: Released",
                        "2: Dropped watch=2 revision=0",
                        "1: Access client=1 request=1 revision=2 rules=2 from=0 more=0 5/alice/"),
                copy.takeSaid());
    }

    @Test
    void levelEightBringsTheRightToReadAndGivesItOnceToThoseWhoOnlyWatched() {
        fixture.term(0, timestamp);
        open(1, "root", "root");
        fixture.changeAccess(1, next(), change(ROOT, 1, 1, true, "alice", "", 5));
        fixture.changeAccess(1, next(), change(ROOT, 2, 2, true, "bob", "a/", 4));
        fixture.takeSaid();
        fixture.changeAccess(1, next(), change(ROOT, 3, 3, true, "eve", "", 16));
        fixture.fire(LEVEL_TIMER, next());
        fixture.changeAccess(1, next(), change(ROOT, 4, 4, true, "eve", "", 4));
        final ServiceFixture copy = new ServiceFixture().startFrom(fixture.snapshot(), fixture.logPosition());
        copy.knows(1, principal("root", "root"));
        copy.changeAccess(1, 2000, change(ROOT, 5, 5, true, "carol", "", 16));
        copy.takeSaid();
        copy.describeAccess(1, 2000, ROOT, 6, 0);

        assertEquals("1: BAD_RULE client=1 token=0 holder=0 end=UNKNOWN", fixture.said.getFirst());
        assertEquals(
                List.of("1: Access client=1 request=6 revision=6 rules=5 from=0 more=0"
                        + " 5/alice/ 20/bob/a/ 16/carol/ 4/eve/ 15/root/"),
                copy.takeSaid());
    }

    @Test
    void aHolderWithoutTheRightToWatchSeesOnlyTheEventsOfItsOwnLease() {
        fixture.term(0, timestamp);
        fixture.fire(LEVEL_TIMER, next());
        open(1, "root", "root");
        open(2, "alice", "root");
        fixture.changeAccess(1, next(), change(ROOT, 1, 1, true, "alice", "", 1));
        fixture.takeSaid();
        fixture.watch(2, next(), ALICE, 1, "orders");
        fixture.acquire(2, next(), ALICE, 2, 0);
        fixture.watch(2, next(), ALICE, 3, "order");
        fixture.watch(2, next(), ALICE, 4, "orders");
        fixture.acquire(1, next(), ROOT, 2, 0, "orders/other");
        fixture.revoke(1, next(), ROOT, 3, TOKEN_1);
        fixture.acquire(1, next(), ROOT, 4, 0);

        assertEquals(
                List.of("NOT_ALLOWED", "Granted", "NOT_ALLOWED", "Watching", "REVOKED"),
                fixture.said.stream()
                        .filter(line -> line.startsWith("2: "))
                        .map(line -> line.contains("REVOKED") ? "REVOKED" : line.split(" ")[1])
                        .toList());
    }

    private long next() {
        return ++timestamp;
    }

    private void open(final long sessionId, final String name, final String operator) {
        fixture.open(sessionId, next(), principal(name, operator));
    }

    private static byte[] principal(final String name, final String operator) {
        return new SessionPrincipal(new Principal(name), new Principal(operator)).encode();
    }

    private static AccessChange change(
            final long clientId,
            final long requestId,
            final long revision,
            final boolean isAllowed,
            final String principal,
            final String prefix,
            final int rights) {
        return new AccessChange(clientId, requestId, revision, isAllowed, new AccessRule(principal, prefix, rights));
    }

    @Test
    void gaugesShowTheLongestQueueTheFullestSessionAndTheRules() {
        fixture.term(0, timestamp);
        open(1, "root", "root");
        open(2, "root", "");
        for (int client = 1; client <= 5; client++) {
            fixture.acquire(1, next(), client, 1, 500, client <= 3 ? "orders" : "other");
            fixture.watch(client <= 3 ? 1 : 2, next(), client, 2, "");
        }
        assertEquals(List.of(2L, 3L, 1L), gauges());

        fixture.cancelWait(1, next(), 3, 3, 1);
        fixture.watch(2, next(), 1, 2, "");
        fixture.watch(2, next(), 2, 2, "");
        assertEquals(List.of(1L, 4L, 1L), gauges());

        fixture.close(2, next());
        assertEquals(List.of(1L, 1L, 1L), gauges());
    }

    private List<Long> gauges() {
        fixture.service.doBackgroundWork(0);
        return List.of(
                fixture.counters.get(SequencerCounter.WAITERS_PER_RESOURCE),
                fixture.counters.get(SequencerCounter.WATCHES_PER_SESSION),
                fixture.counters.get(SequencerCounter.ACCESS_RULES));
    }
}
