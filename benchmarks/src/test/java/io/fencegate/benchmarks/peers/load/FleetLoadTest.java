package io.fencegate.benchmarks.peers.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** How a fleet counts lost locks, errors and clients that hang. */
class FleetLoadTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    /** Its writes succeed. */
    private record Client(Callable<Boolean> confirmation) implements FleetClient {
        @Override
        public boolean write() {
            return true;
        }

        @Override
        public boolean confirm() throws Exception {
            return confirmation.call();
        }

        @Override
        public void close() {}
    }

    @Test
    void aLostLockIsCountedOnce() {
        final FleetLoad load = new FleetLoad(name -> new Client(() -> !name.endsWith("3")), new ClientErrors(), LONG);

        assertEquals("ok 0\t0", load.respond("connect 20"));
        assertEquals("ok 2\t0", load.respond("confirm"));
        assertEquals("ok 0\t0", load.respond("confirm"));
    }

    @Test
    void aFailedCallIsRepeatedAndReported() {
        final AtomicInteger attempts = new AtomicInteger();
        final Client client = new Client(() -> {
            if (attempts.incrementAndGet() < 3) {
                throw new IOException("attempt=" + attempts);
            }
            return true;
        });
        final FleetLoad load = new FleetLoad(name -> client, new ClientErrors(), LONG);
        load.respond("connect 1");

        assertEquals("ok 0\t0\t2 x java.io.IOException: attempt=1", load.respond("confirm"));
    }

    @Test
    void clientsThatHangAreCountedAtTheLimit() {
        final CompletableFuture<FleetClient> hanging = new CompletableFuture<>();
        final FleetLoad load = new FleetLoad(name -> hanging.join(), new ClientErrors(), Duration.ofMillis(20));

        final String response = load.respond("connect 12");
        hanging.complete(new Client(() -> true));

        assertEquals("ok 0\t12", response);
    }
}
