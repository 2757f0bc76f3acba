package io.fencegate.client.lease;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.address.HostPort;
import io.fencegate.client.connection.address.StatusReport;
import io.fencegate.client.error.UnsafeKeyException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which status reports let a key be added. The client knows only the first of three nodes. */
class KeyCheckTest {
    private final Map<String, StatusReport> hosts = new HashMap<>();
    private String endpoints = "0=a:1";

    @BeforeEach
    void giveEveryNodeTheKey() {
        List.of("a", "b", "c").forEach(host -> report(host, "keys", "old,new"));
    }

    @Test
    void aSilentGatewayIsNoObstacle() {
        assertDoesNotThrow(() -> check(false));
    }

    @Test
    void serversThatLackTheKeyAreNamedEvenWithForce() {
        report("c", "keys", "old");
        report("g", "keys", "");

        assertRefused(true, "the key is not in the key file of sequencer node 2 at c:1, the gateway at g:2:");
    }

    @Test
    void aRetiredKeyCountsAsMissing() {
        hosts.put("g", new StatusReport(Map.of("keys", "new,old", "acceptedKeys", "old"), List.of()));

        assertRefused(true, "the key is not in the key file of the gateway at g:2:");
    }

    @Test
    void aNodeThatIsDownNeedsForce() {
        hosts.remove("b");

        assertRefused(false, "sequencer node 1 at b:1 (its status port: no response)");
        assertDoesNotThrow(() -> check(true));
    }

    @Test
    void aNodeThatReportsNoKeysNeedsForce() {
        report("b", "secret", "another");
        assertRefused(false, "cannot check the key file of sequencer node 1");
        assertDoesNotThrow(() -> check(true));
    }

    @Test
    void aProxyNeedsForce() {
        endpoints = "";

        assertRefused(false, "fencegate://HOSTS");
        assertDoesNotThrow(() -> check(true));
    }

    private void report(final String host, final String field, final String value) {
        hosts.put(
                host,
                new StatusReport(Map.of("sequencer", "a:1,b:1,c:1", "gateway", "g:2/3", field, value), List.of()));
    }

    private void assertRefused(final boolean isForced, final String text) {
        final UnsafeKeyException refused = assertThrows(UnsafeKeyException.class, () -> check(isForced));
        assertEquals(text.startsWith("the key is not"), refused.isMissing());
        assertTrue(refused.getMessage().contains(text), refused.getMessage());
    }

    private void check(final boolean isForced) {
        new KeyCheck("new", this::query, report -> {}).require(endpoints, isForced);
    }

    private CompletableFuture<StatusReport> query(final HostPort address) {
        return hosts.containsKey(address.host())
                ? CompletableFuture.completedFuture(hosts.get(address.host()))
                : CompletableFuture.failedFuture(new TimeoutException());
    }
}
