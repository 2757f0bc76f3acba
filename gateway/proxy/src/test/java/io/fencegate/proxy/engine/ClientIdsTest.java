package io.fencegate.proxy.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.grant.Grant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The rules by which acquires get client IDs. */
class ClientIdsTest {
    private int sessionsEnded;
    private final ClientIds ids = new ClientIds(() -> sessionsEnded++);
    private long token;

    private Grant grant(final String name) {
        final ClientIds.Id id = ids.take(name);
        final Grant grant = new Grant(name, ++token, id.value, 1000, 0);
        ids.onGranted(id, grant);
        return grant;
    }

    @Test
    void neverLendsTheIdOfALeaseThatMayLive() {
        final Map<String, Long> holders = new HashMap<>();
        for (int i = 0; i < 100_000; i++) {
            final String name = "name-" + (i < 3000 ? i : i / 3 % 3000);
            final Grant grant = grant(name);
            assertNotEquals(holders.put(name, grant.clientId()), Long.valueOf(grant.clientId()));
        }
    }

    @Test
    void usesFewIdsWhetherOrNotLeasesAreReleased() {
        final Set<Long> used = new HashSet<>();
        for (int i = 0; i < 10_000; i++) {
            final Grant released = grant("released-" + i);
            ids.onReleased(released);
            used.add(released.clientId());
            used.add(grant("expiring").clientId());
        }
        assertEquals(2, used.size());
        for (int i = 0; i < 200_000; i++) {
            used.add(grant("abandoned-" + i).clientId());
        }
        assertTrue(used.size() < 2 * ClientIds.UNSHARED_MAX, "ids=" + used.size());
    }

    @Test
    void keepsAnIdWhenTheLossOfAnotherLeaseIsReported() {
        final Grant held = grant("a");
        ids.onReleased(new Grant("a", held.token() + 1, held.clientId(), 1000, 0));
        ids.onReleased(new Grant("a", held.token(), held.clientId() + 1, 1000, 0));
        assertNotEquals(held.clientId(), ids.take("a").value);
    }

    @Test
    void lendsNeitherIdAfterGrantsOutOfOrder() {
        final ClientIds.Id slow = ids.take("a");
        token = 1;
        final Grant newer = grant("a");
        ids.onGranted(slow, new Grant("a", 1, slow.value, 1000, 0));
        assertFalse(Set.of(slow.value, newer.clientId()).contains(ids.take("a").value));
    }

    @Test
    void endsTheSessionBeforeRetiredIdsFillTheSequencersRoutes() {
        for (int i = 0; i < 2 * ClientIds.RETIRED_MAX; i++) {
            ids.retire(ids.take("a"));
        }
        assertEquals(2, sessionsEnded);
    }
}
