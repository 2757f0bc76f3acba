package io.fencegate.proxy.engine.ids;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseEnd;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.lease.command.LeaseLimits;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The rules by which acquires get client IDs. */
class ClientIdsTest {
    private static final long ANSWERS_KEPT_MS = 60_000;

    private long clients = 20_000;
    private long nowNs;
    private LeaseEnd end = LeaseEnd.EXPIRED;
    private final Queue<Runnable> responses = new ArrayDeque<>();
    private final ClientQuota quota = new ClientQuota(() -> nowNs, this::askLimits);
    private final OutsideReleases outsideReleases = new OutsideReleases(quota);
    private final ClientIds ids = new ClientIds(outsideReleases, this::askHowEnded);
    private long token;

    private Grant grant(final String name) {
        final ClientIds.Id id = ids.take(name);
        final Grant grant = new Grant(name, ++token, id.value, 1000, 0);
        ids.onGranted(id, grant);
        while (!responses.isEmpty()) {
            responses.remove().run();
        }
        return grant;
    }

    private void askLimits() {
        quota.onLimits(clients, ANSWERS_KEPT_MS);
    }

    private void askHowEnded(final ClientIds.Id id, final Grant ended) {
        responses.add(() -> ids.onEndKnown(id, ended.resource(), LeaseVerdict.LEASE_LOST, end));
    }

    @Test
    void lendsNoIdWhoseLeaseAHealerMayHaveReleased() {
        final Set<Long> used = new HashSet<>();
        for (int i = 0; i < 100; i++) {
            end = i % 2 == 0 ? LeaseEnd.RELEASED : LeaseEnd.UNKNOWN;
            assertTrue(used.add(grant("a").clientId()));
        }
    }

    @Test
    void lendsNoIdForItsNameWhileTheEndOfItsLeaseIsUnknown() {
        final Grant first = grant("a");
        final ClientIds.Id second = ids.take("a");
        ids.onGranted(second, new Grant("a", ++token, second.value, 1000, 0));
        assertNotEquals(first.clientId(), ids.take("a").value);
    }

    @Test
    void refusesForAWhileANameThatUsesUpAQuarterOfTheSequencersClients() {
        end = LeaseEnd.RELEASED;
        final Set<Long> used = new HashSet<>();
        while (outsideReleases.refusalOf("a") == null && used.size() < clients) {
            assertTrue(used.add(grant("a").clientId()));
        }
        assertEquals(ClientIds.UNSHARED_MAX + clients / 4, used.size());
        assertEquals("OVERLOADED", outsideReleases.refusalOf("a").verdict());
        assertNull(outsideReleases.refusalOf("b"));
        nowNs += TimeUnit.MILLISECONDS.toNanos(ANSWERS_KEPT_MS);
        assertNull(outsideReleases.refusalOf("a"));
    }

    @Test
    void liftsARefusalWhenTheSequencersLimitIsRaised() {
        end = LeaseEnd.RELEASED;
        clients = 40;
        for (int i = 0; i < ClientIds.UNSHARED_MAX + clients / 4; i++) {
            grant("a");
        }
        assertEquals("OVERLOADED", outsideReleases.refusalOf("a").verdict());
        clients = 80;
        nowNs += TimeUnit.SECONDS.toNanos(5);
        assertNull(outsideReleases.refusalOf("a"));
    }

    @Test
    void lendsAnIdThatIsBarredFromOneNameForOthers() {
        end = LeaseEnd.RELEASED;
        final Set<String> pairs = new HashSet<>();
        final Set<Long> used = new HashSet<>();
        for (int i = 0; i < 50_000; i++) {
            final String name = "name-" + i % 50;
            assertNull(outsideReleases.refusalOf(name));
            final long id = grant(name).clientId();
            assertTrue(pairs.add(name + " " + id));
            used.add(id);
        }
        assertTrue(used.size() < 3000, "ids=" + used.size());
    }

    @Test
    void retiresItsIdsWhenARebuiltSequencerRepeatsATicket() {
        final Grant other = grant("b");
        final Grant released = grant("a");
        ids.onReleased(released);
        ids.onReleased(other);
        final ClientIds.Id id = ids.take("b");
        assertFalse(ids.retireIfRebuilt(id, new Grant("b", other.token() + 1, id.value, 1000, 0)));
        assertTrue(ids.retireIfRebuilt(id, other));
        ids.giveBack(id);
        assertFalse(Set.of(other.clientId(), released.clientId()).contains(ids.take("a").value));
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
    void requestIdsTakeOnlyAShareOfWhatTheSequencerRemembers() {
        clients = 40;
        final RecentIds recent = new RecentIds(quota);
        for (long id = 1; id <= 10; id++) {
            assertNull(recent.tryUse(id));
        }
        assertEquals("OVERLOADED", recent.tryUse(11).verdict());
        assertNull(recent.tryUse(1));

        quota.onLimits(clients + LeaseLimits.RETIRED_MARKS_MAX, ANSWERS_KEPT_MS);
        assertNull(recent.tryUse(11));

        nowNs += TimeUnit.MILLISECONDS.toNanos(ANSWERS_KEPT_MS);
        assertNull(recent.tryUse(12));
        assertEquals(10, quota.countMax());
    }
}
