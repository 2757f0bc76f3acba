package io.fencegate.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.testsupport.Await;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** Which writes wake the replay agent, and when. */
class FollowerWakeUpTest {
    private volatile long followed;
    private volatile long durable;
    private final FollowerWakeUp wakeUp = new FollowerWakeUp(() -> followed, () -> durable);

    @Test
    void aFollowedWriteWakesOnceWhenItIsDurableAndOthersNever() {
        durable = 4;
        assertEquals(0, wakeUp.check());
        followed = 5;
        durable = 5;
        assertEquals(1, wakeUp.check());

        followed = 7;
        assertEquals(0, wakeUp.check(), "not durable");
        durable = 6;
        assertEquals(1, wakeUp.check(), "6 may be followed too");
        durable = 7;
        assertEquals(1, wakeUp.check());
        durable = 8;
        assertEquals(0, wakeUp.check());
    }

    @Test
    void theRegisteredThreadIsUnparked() {
        final Thread agent = new Thread(() -> {
            wakeUp.register();
            while (durable == 0) {
                LockSupport.park(this);
            }
        });
        agent.setDaemon(true);
        agent.start();
        Await.until("it parks", () -> LockSupport.getBlocker(agent) == this);

        followed = 1;
        durable = 1;
        wakeUp.check();

        Await.until("it ends", () -> !agent.isAlive());
    }
}
