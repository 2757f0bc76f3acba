package io.fencegate.client.error;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.login.LoginRefusal;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Exception messages state the problem, the values and the remedy. */
class ExplanationTest {
    @Test
    void aTokenFloorIsAttributedToTheGateway() {
        final String message = new StaleTokenException("orders", 7, 9, 0, 0).getMessage();

        assertTrue(message.contains("token floor set when the gateway was restored"), message);
        assertTrue(message.contains("fencegate raise-floor 9 "), message);
        assertFalse(message.contains("sequencer"), message);
    }

    @Test
    void aNewerGrantIsNotReportedAsATokenFloor() {
        final StaleTokenException stale = new StaleTokenException("orders", 7, 9, 255, 0);

        assertEquals(
                "The token is fenced by a higher one: " + stale.details()
                        + ". Stop writing under this grant and acquire a new lease.",
                stale.getMessage());
        assertTrue(stale.details().startsWith("verdict=STALE_TOKEN resource=orders token=7 "), stale.details());
    }

    @Test
    void aRefusalAtACapacityNamesIt() {
        Map.of(
                        "gateway.sessions", Explanation.of(Verdict.SESSION_LIMIT),
                        "fences.capacity", Explanation.of(Verdict.TABLE_FULL),
                        "journal.free.floor", Explanation.of(Verdict.STORAGE_FULL),
                        "sequencer.sessions.max", Explanation.of(LoginRefusal.SESSION_LIMIT),
                        "limit leases", Explanation.of(LeaseVerdict.TOO_MANY_LEASES),
                        "limit waiters", Explanation.of(LeaseVerdict.TOO_MANY_WAITERS),
                        "limit waitersPerResource", Explanation.of(LeaseVerdict.TOO_MANY_WAITERS_FOR_RESOURCE),
                        "limit clients", Explanation.of(LeaseVerdict.TOO_MANY_CLIENTS),
                        "limit watches or watchesPerSession", Explanation.of(LeaseVerdict.TOO_MANY_WATCHES))
                .forEach((name, text) -> assertTrue(text.toString().contains(name), text::toString));
    }

    @Test
    void detailsIncludeTheTransportError() {
        final NotReachableException failure =
                NotReachableException.ofGateway("resource=orders", new IOException("reset"));

        assertEquals("resource=orders cause=reset", failure.details());
    }
}
