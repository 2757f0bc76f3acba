package io.fencegate.sequencer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.sequencer.TestClient.Response;
import io.fencegate.testsupport.Await;
import io.fencegate.transport.driver.AgentLoan;
import io.fencegate.transport.wakeup.LocalDriver;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A single node that another thread runs, as a gateway's event loop does on two cores. */
@Tag("system")
class LentNodeTest {
    private static final long CLIENT = 7;
    private static final long TTL_MS = 60_000;

    private final AtomicLong borrowedWork = new AtomicLong();
    private SequencerTestCluster cluster;
    private TestClient client;
    private Thread borrower;
    private volatile boolean isBorrowing = true;
    private long request = 1000;
    private long token;

    @BeforeEach
    void start(@TempDir final Path directory) {
        cluster = new SequencerTestCluster(1, directory, IdlePolicy.WAKE);
        client = new TestClient(directory.resolve("client"), cluster.ingressEndpoints());
        final AgentLoan loan = LocalDriver.find(cluster.aeronDirectory(0).toString())
                .flatMap(LocalDriver::pollerLoan)
                .orElseThrow();
        borrower = new Thread(() -> {
            while (isBorrowing) {
                borrowedWork.addAndGet(loan.poll());
                Thread.yield();
            }
        });
        borrower.start();
    }

    @AfterEach
    void stop() throws InterruptedException {
        stopBorrowing();
        client.close();
        cluster.close();
    }

    @Test
    void itTakesASnapshotBetweenTwoLoansAndRestartsDuringOne() {
        cycleUntilBorrowed();
        final long applied = cluster.member(0).counters().positionApplied();
        cluster.snapshot();
        Await.until(() -> cluster.member(0).log().snapshotNewest() > applied);
        cycleUntilBorrowed();

        cluster.stopAll();
        cluster.startAll();
        client.dropSession();
        cycle();
    }

    @Test
    void itGoesOnWithoutABorrowerThatHasStopped() throws InterruptedException {
        cycleUntilBorrowed();
        stopBorrowing();
        cycle();
    }

    private void stopBorrowing() throws InterruptedException {
        isBorrowing = false;
        borrower.join();
    }

    private void cycleUntilBorrowed() {
        final long before = borrowedWork.get();
        Await.until(() -> {
            cycle();
            return borrowedWork.get() > before + 100;
        });
    }

    private void cycle() {
        final Response granted = client.insist(client.commands.acquire(CLIENT, ++request, TTL_MS, 0, "lent"), request);
        assertEquals("Granted", granted.kind());
        assertTrue(granted.token() > token);
        token = granted.token();
        final Response released = client.insist(client.commands.release(CLIENT, ++request, token, "lent"), request);
        assertEquals("Released", released.kind());
    }
}
