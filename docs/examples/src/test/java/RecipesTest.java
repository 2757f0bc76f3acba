import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testkit.FencegateExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs each recipe against an embedded Fencegate. */
@ExtendWith(FencegateExtension.class)
class RecipesTest {
    @Test
    void aLaterHostSkipsTheTick(EmbeddedFencegate fencegate) throws Exception {
        var first = fencegate.connect();
        var second = fencegate.connect();
        assertTrue(Recipes.report(first, "first"));
        assertFalse(Recipes.report(second, "second"));
        assertEquals("first", last(second, "report"));
    }

    @Test
    void eachLeaderContinuesAfterTheLast(EmbeddedFencegate fencegate) throws Exception {
        Callable<Void> instance = () -> {
            try (var gate = FencegateConnection.connect(fencegate.url())) {
                for (int i = 0; i < 5; i++) {
                    Recipes.issueInvoice(gate);
                }
            }
            return null;
        };
        var threads = Executors.newFixedThreadPool(2);
        try {
            for (var done : threads.invokeAll(List.of(instance, instance))) {
                done.get();
            }
        } finally {
            threads.shutdownNow();
        }
        assertEquals("10", last(fencegate.connect(), "invoices"));
    }

    @Test
    void anOrderExcludesOnlyItself(EmbeddedFencegate fencegate) throws Exception {
        var other = fencegate.connect();
        Recipes.withOrder(fencegate.connect(), 1, held -> {
            assertTrue(other.mutex("order/1").tryAcquire(Duration.ZERO).isEmpty());
            other.mutex("order/2").tryAcquire(Duration.ZERO).orElseThrow().close();
            held.write("paid".getBytes(UTF_8));
        });
        assertEquals("paid", last(other, "order/1"));
    }

    @Test
    void aLockIsFreeAgainAfterAnUnlockThatDoesNotWait(EmbeddedFencegate fencegate) throws Exception {
        var gate = fencegate.connect();
        Recipes.markPaid(gate);
        Recipes.markPaid(gate);
        assertEquals("paid", last(fencegate.connect(), "orders"));
    }

    @Test
    void aNameStaysWithItsFirstOwner(EmbeddedFencegate fencegate) throws Exception {
        var gate = fencegate.connect();
        assertTrue(Recipes.claim(gate, "admin", "account-1"));
        assertFalse(Recipes.claim(fencegate.connect(), "admin", "account-2"));
        assertTrue(Recipes.claim(gate, "admin", "account-1"));
    }

    @Test
    void aWorkerWritesToTheLogOfItsSlot(EmbeddedFencegate fencegate) throws Exception {
        var gate = fencegate.connect();
        Recipes.workOnShard(gate);
        var written = new ArrayList<String>();
        for (int slot = 0; slot < 8; slot++) {
            if (gate.read("workers/" + slot).isPresent()) {
                assertEquals("shard " + slot, last(gate, "workers/" + slot));
                written.add("workers/" + slot);
            }
        }
        assertEquals(1, written.size());
    }

    @Test
    void aTransferWritesToBothAccounts(EmbeddedFencegate fencegate) throws Exception {
        var gate = fencegate.connect();
        Recipes.transfer(gate);
        assertEquals("debit", last(gate, "account/3"));
        assertEquals("credit", last(gate, "account/7"));
    }

    private static String last(FencegateConnection gate, String name) throws Exception {
        return new String(gate.read(name).orElseThrow().payload(), UTF_8);
    }
}
