package io.fencegate.client.link;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.fencegate.client.EmbeddedDriver;
import io.fencegate.testsupport.Await;
import io.fencegate.transport.idle.ParkSignal;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** When the conductor of a client with a local media driver sleeps. */
class ConductorIdleStrategyTest {
    /** A rest has no end here, so that a missing wake-up is noticed. */
    @Test
    void aRestEndsWithAnEventOfTheDriverAndWithTheClient() throws InterruptedException {
        try (MediaDriver driver = EmbeddedDriver.launch();
                Aeron other = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()))) {
            final AtomicInteger cycles = new AtomicInteger();
            final ConductorIdleStrategy idle =
                    new ConductorIdleStrategy(other.context(), TimeUnit.DAYS.toMillis(1), cycles::incrementAndGet);
            final Thread conductor = new Thread(() -> {
                while (!Thread.interrupted()) {
                    idle.idle();
                }
            });
            conductor.start();
            try {
                Await.until("it rests", () -> LockSupport.getBlocker(conductor) instanceof ParkSignal);
                final int rested = cycles.get();
                other.addCounter(1001, "an event");
                Await.until("it wakes up", () -> cycles.get() > rested);

                Await.until("it rests again", () -> LockSupport.getBlocker(conductor) instanceof ParkSignal);
                idle.release();
                final int released = cycles.get();
                Await.until("it rests no more", () -> cycles.get() > released + 3);
            } finally {
                conductor.interrupt();
                conductor.join();
            }
        }
    }
}
