package io.fencegate.client.session.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.session.CallTimes;
import io.fencegate.core.grant.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The timers of the search, in simulated time. */
class LeaderSearchTest implements MemberPort {
    private static final long MS = 1_000_000;

    private final List<String> calls = new ArrayList<>();
    private final LeaderSearch search = new LeaderSearch(
            List.of("a", "b", "c"), new CallTimes(10_000 * MS, 1_000 * MS, 50 * MS, 2_000 * MS), bound -> 0, this);

    @Test
    void eachMemberHasItsOwnTimers() {
        assertEquals(List.of("connect 1", "connect 2"), work(0, 0));
        search.onNotLeading(1, 10 * MS);
        assertEquals(List.of(), work(39, 0));
        assertEquals(List.of("hello 1"), work(40, 0));
        assertEquals(List.of("connect 0"), work(500, LeaderSearch.NONE));
        assertEquals(List.of("disconnect 2"), work(1_000, LeaderSearch.NONE));
        assertEquals(List.of("connect 2"), work(1_001, LeaderSearch.NONE));
        assertTrue(search.report().contains("(a unreachable, b not leading, c unreachable)"));
        assertEquals(List.of("disconnect 1"), work(1_040, LeaderSearch.NONE));
        assertTrue(search.report().contains("b unreachable"));

        calls.clear();
        search.stop();
        assertEquals(List.of("disconnect 0", "disconnect 2"), calls);
        assertEquals("", search.report());
    }

    @Test
    void aSlowedSearchAsksLaterAndWaitsLonger() {
        search.slowDown(500 * MS, 3_000 * MS);
        work(0, 0);
        search.onNotLeading(1, 0);
        assertEquals(List.of(), work(30, 0));
        assertEquals(500 * MS, search.quietNs());
        assertEquals(List.of("hello 1"), work(530, 0));
        assertEquals(List.of(), work(3_999, 0));
        assertEquals(List.of("disconnect 2"), work(4_000, 0));
    }

    @Test
    void aMemberThatKeepsFailingIsRetriedWithinAQuarterSecond() {
        work(0, LeaderSearch.NONE);
        for (long ms = 0; ms < 5_000; ms += 250) {
            search.onLost(0, null, ms * MS);
            assertFalse(work(ms + 49, LeaderSearch.NONE).contains("connect 0"));
            assertTrue(work(ms + 250, LeaderSearch.NONE).contains("connect 0"));
        }
    }

    @Test
    void aMemberThatStaysDownIsLeftFewConnections() {
        final List<Long> connectsMs = new ArrayList<>();
        for (long ms = 0; ms < 30_000; ms++) {
            if (work(ms, LeaderSearch.NONE).contains("connect 0")) {
                connectsMs.add(ms);
            }
        }
        assertEquals(List.of(0L, 1_001L, 3_002L, 7_003L, 15_004L, 23_005L), connectsMs);
    }

    @Test
    void aMemberThatAppearsAtTheEndOfAnAttemptGetsAWholeTimeout() {
        work(0, 2);
        search.onConnected(0, 900 * MS);
        assertEquals(List.of("disconnect 1"), work(1_000, 2));
        assertEquals(List.of("connect 1"), work(1_899, 2));
        assertEquals(List.of("disconnect 0"), work(1_900, 2));
    }

    @Test
    void aRefusedLoginIsNotReportedAsALostMajority() {
        work(0, LeaderSearch.NONE);
        search.onLost(0, Verdict.WRONG_CREDENTIALS, MS);
        assertTrue(search.report().startsWith("No gateway member leads"), search::report);

        search.onLost(1, Verdict.WRONG_CREDENTIALS, MS);
        assertTrue(search.report().startsWith("The gateway refuses the login"), search::report);
    }

    @Test
    void silenceCountsFromTheRequestOrTheLastResponse() {
        final SilenceTimer timer = new SilenceTimer();
        assertFalse(timer.isSilent(0, false, 0));
        assertFalse(timer.isSilent(1_000 * MS, true, 0));
        assertFalse(timer.isSilent(1_299 * MS, true, 0));
        assertTrue(timer.isSilent(1_300 * MS, true, 0));
        assertFalse(timer.isSilent(1_301 * MS, true, 1));
        assertTrue(timer.isSilent(1_601 * MS, true, 1));
    }

    private List<String> work(final long ms, final int current) {
        calls.clear();
        search.work(ms * MS, current, true);
        return calls;
    }

    @Override
    public boolean connect(final int member) {
        return calls.add("connect " + member);
    }

    @Override
    public void repeatHello(final int member) {
        calls.add("hello " + member);
    }

    @Override
    public void disconnect(final int member) {
        calls.add("disconnect " + member);
    }
}
