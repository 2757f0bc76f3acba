package io.fencegate.verification.combined.client;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.verification.combined.model.PartitionModel;
import io.fencegate.verification.combined.system.Product;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Several connections compete for an empty job whose lock has a minimum hold time. No two grants may be closer than that
 * minimum. The counter is thread-safe; otherwise one thread at a time may call it.
 */
final class TickLoad {
    private static final int CONTENDERS = 3;
    private static final Duration MINIMUM = Duration.ofMillis(200);
    private static final Duration TTL = Duration.ofSeconds(5);

    private final AtomicLong ticks = new AtomicLong();
    private final List<FencegateConnection> contenders = new ArrayList<>();
    private final String name;
    private final Random random;
    private String url;
    private long lastToken;
    private long lastRequestedNs;

    TickLoad(final PartitionModel model, final Random random) {
        this.random = random;
        name = model.names("tick-").findFirst().orElseThrow();
    }

    /** Returns how often the job has run. */
    long ticks() {
        return ticks.get();
    }

    /** Replaces the contenders by new ones. The minimum of the last grant must outlast that. */
    void open(final String next) {
        close();
        url = next;
        while (contenders.size() < CONTENDERS) {
            contenders.add(FencegateConnection.connect(url));
        }
    }

    void onRestored() {
        open(url);
    }

    void close() {
        contenders.forEach(FencegateConnection::close);
        contenders.clear();
    }

    /** Lets any contender try to run the job. It throws what the library throws. */
    void tryTick() throws InterruptedException {
        final FencegateConnection contender = contenders.get(random.nextInt(CONTENDERS));
        final long requestedNs = System.nanoTime();
        final Optional<HeldLock> granted =
                contender.mutex(name, TTL).withMinimumHold(MINIMUM).tryAcquire(Duration.ZERO);
        if (granted.isPresent()) {
            try (HeldLock held = granted.get()) {
                checkDistance(held.token());
                lastToken = held.token();
                lastRequestedNs = requestedNs;
                ticks.incrementAndGet();
            }
        }
    }

    /** Both grants lie between the earlier request and now, so no delay can cause a false alarm. */
    private void checkDistance(final long token) {
        final long distanceMaxNs = System.nanoTime() - lastRequestedNs;
        if (ticks() > 0 && distanceMaxNs < MINIMUM.toNanos()) {
            throw Product.violation("two grants were closer than the minimum hold time: resource=" + name + " tokens="
                    + lastToken + "," + token + " distanceMaxMs=" + TimeUnit.NANOSECONDS.toMillis(distanceMaxNs)
                    + " minimumMs=" + MINIMUM.toMillis());
        }
    }
}
