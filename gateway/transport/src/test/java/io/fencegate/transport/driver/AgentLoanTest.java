package io.fencegate.transport.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.fencegate.transport.idle.WorkCountIdleStrategy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An agent that the test's thread borrows from its owner. */
class AgentLoanTest implements Agent {
    private final SharedAgent shared = new SharedAgent();
    private final AgentLoan loan = new AgentLoan(shared, this::afterDutyCycle);
    private final AtomicInteger inside = new AtomicInteger();
    private final AtomicInteger ownCycles = new AtomicInteger();
    private final CompletableFuture<Throwable> handled = new CompletableFuture<>();
    private final AgentRunner runner =
            new AgentRunner(new WorkCountIdleStrategy(workCount -> idle()), handled::complete, null, this);
    private volatile Thread failing;
    private volatile boolean mayLend = true;

    @BeforeEach
    void start() {
        AgentRunner.startOnThread(runner, shared.threadFactory(Thread::new));
    }

    @AfterEach
    void stop() {
        runner.close();
    }

    @Test
    void theWorkAroundADutyCycleNeverOverlapsEither() {
        for (int i = 0; i < 100; i++) {
            borrow();
            loan.giveBack();
        }
        assertNull(handled.getNow(null));
    }

    @Test
    void theOwnerTakesOverFromABorrowerThatStopsPolling() {
        borrow();
        awaitOwnCycles();
        assertFalse(loan.isWanted());
    }

    @Test
    void theAgentCanEndTheLoanWhileItIsPolled() {
        borrow();
        mayLend = false;
        final int before = ownCycles.get();
        while (ownCycles.get() < before + 10) {
            assertEquals(0, loan.poll());
        }
    }

    @Test
    void aFailureOnTheBorrowersThreadReachesTheAgentsErrorHandler() {
        failing = Thread.currentThread();
        while (!handled.isDone()) {
            assertEquals(0, loan.poll());
        }
        assertEquals("planted", handled.join().getMessage());
    }

    private void borrow() {
        while (loan.poll() == 0) {
            Thread.yield();
        }
    }

    private void awaitOwnCycles() {
        final int before = ownCycles.get();
        while (ownCycles.get() < before + 10) {
            Thread.yield();
        }
    }

    private int afterDutyCycle(final int workCount) {
        exclusively();
        return mayLend ? workCount : SharedAgent.BUSY;
    }

    private void idle() {
        exclusively();
        ownCycles.incrementAndGet();
        if (loan.isWanted() && mayLend) {
            loan.lend();
        }
    }

    @Override
    public int doWork() {
        if (Thread.currentThread() == failing) {
            throw new IllegalStateException("planted");
        }
        exclusively();
        return 1;
    }

    private void exclusively() {
        if (inside.incrementAndGet() != 1) {
            handled.complete(new AssertionError("two threads ran the agent at once"));
        }
        Thread.yield();
        inside.decrementAndGet();
    }

    @Override
    public String roleName() {
        return "lent";
    }
}
