package io.fencegate.client.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.fencegate.client.FencegateClient;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The warm-up ignores its own failures, so only a test shows that it still works. No server or media driver runs. */
class ClientWarmUpTest {
    @Test
    void everyCycleCompletesAgainstTheStandIns() throws InterruptedException {
        assertEquals(ClientWarmUp.CYCLES, ClientWarmUp.run(() -> false));
    }

    @Test
    void itStopsWhenAsked() throws InterruptedException {
        final AtomicInteger checks = new AtomicInteger();
        assertEquals(3, ClientWarmUp.run(() -> checks.incrementAndGet() > 3));
    }

    @Test
    void aLinkThatIsInUseGetsNoStandIn() {
        try (FencegateClient client = new StandInSource().connect()) {
            client.leaseCalls().link().checkSession();
            assertThrows(IllegalStateException.class, client.leaseCalls().link()::useStandIn);
            assertThrows(IllegalStateException.class, client.gatewayLink("orders")::useStandIn);
        }
    }
}
