package io.fencegate.storage.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.transport.wakeup.LocalDriver;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which thread sends the replay agent's datagrams. The test's thread stands for the replay agent's. */
class ReaderWakeUpsTest {
    private static final int RESPONSES = 100;

    private final AtomicInteger cyclesOnCaller = new AtomicInteger();
    private final AtomicInteger wakeUps = new AtomicInteger();

    @TempDir
    private Path directory;

    private AgentRunner runner;

    @BeforeEach
    void startDriver() {
        final LocalDriver driver = new LocalDriver(directory.toString());
        runner = new AgentRunner(driver.idleStrategy(), Throwable::printStackTrace, null, new Agent() {
            @Override
            public int doWork() {
                cyclesOnCaller.addAndGet(Thread.currentThread() == runner.thread() ? 0 : 1);
                return 0;
            }

            @Override
            public String roleName() {
                return "driver";
            }
        });
        AgentRunner.startOnThread(runner, driver.threadFactory(Thread::new));
        while (!driver.tryFlush()) {
            Thread.yield();
        }
        cyclesOnCaller.set(0);
    }

    @AfterEach
    void stopDriver() {
        runner.close();
    }

    @Test
    void aMemberLeavesItsDriverToTheConsensusThread() {
        try (ReaderWakeUps readers = new ReaderWakeUps(directory.toString(), wakeUps::incrementAndGet, false)) {
            for (int i = 0; i < RESPONSES; i++) {
                readers.onUdpSent(1);
                readers.flush();
            }
        }
        assertEquals(0, cyclesOnCaller.get());
        assertEquals(RESPONSES, wakeUps.get());
    }

    @Test
    void aSingleGatewaySendsItselfAndWakesTheDriverOnlyForSeveralDatagrams() {
        try (ReaderWakeUps readers = new ReaderWakeUps(directory.toString(), wakeUps::incrementAndGet, true)) {
            readers.onUdpSent(1);
            readers.onUdpSent(1);
            readers.flush();
            assertEquals(1, wakeUps.get());

            cyclesOnCaller.set(0);
            while (cyclesOnCaller.get() == 0) {
                final int before = wakeUps.get();
                readers.onUdpSent(1);
                readers.flush();
                assertTrue(cyclesOnCaller.get() == 1 ^ wakeUps.get() > before, "either sent or woken");
            }
        }
    }
}
