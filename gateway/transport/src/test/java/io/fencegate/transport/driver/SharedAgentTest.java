package io.fencegate.transport.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An agent that its own thread and the test's thread both run. */
class SharedAgentTest implements Agent {
    private final SharedAgent shared = new SharedAgent();
    private final AtomicInteger inside = new AtomicInteger();
    private final CompletableFuture<Throwable> handled = new CompletableFuture<>();
    private final AgentRunner runner =
            new AgentRunner(shared.idleStrategy(workCount -> Thread.yield()), handled::complete, null, this);
    private volatile Thread failing;

    @AfterEach
    void stop() {
        runner.close();
    }

    @Test
    void dutyCyclesNeverOverlapNorRunOutsideTheAgentsLife() {
        assertEquals(SharedAgent.BUSY, shared.tryInvoke());
        AgentRunner.startOnThread(runner, shared.threadFactory(Thread::new));
        int borrowed = 0;
        while (borrowed < 200_000) {
            borrowed += Math.max(0, shared.tryInvoke());
        }
        runner.close();

        assertNull(handled.getNow(null));
        assertEquals(SharedAgent.BUSY, shared.tryInvoke());
    }

    @Test
    void aFailureOnAnotherThreadReachesTheAgentsErrorHandler() {
        failing = Thread.currentThread();
        AgentRunner.startOnThread(runner, shared.threadFactory(Thread::new));
        while (!handled.isDone()) {
            assertEquals(SharedAgent.BUSY, shared.tryInvoke());
        }
        assertEquals("planted", handled.join().getMessage());
    }

    @Test
    void anAgentThatIdlesInsideItsDutyCycleStaysLocked() {
        final AtomicInteger pauses = new AtomicInteger();
        final Supplier<IdleStrategy> strategies =
                () -> shared.idleStrategy(workCount -> Thread.yield(), workCount -> pauses.incrementAndGet());
        final PausingAgent agent = new PausingAgent(strategies.get(), new AtomicInteger());
        try (AgentRunner own = new AgentRunner(strategies.get(), handled::complete, null, agent)) {
            AgentRunner.startOnThread(own, shared.threadFactory(Thread::new));
            int borrowed = 0;
            while (borrowed < 10_000) {
                borrowed += Math.max(0, shared.tryInvoke());
            }
        }

        assertNull(handled.getNow(null));
        assertEquals(agent.cycles.get(), pauses.get());
    }

    /** Waits once in each duty cycle. */
    private record PausingAgent(IdleStrategy idle, AtomicInteger cycles) implements Agent {
        @Override
        public int doWork() {
            idle.idle();
            cycles.incrementAndGet();
            return 1;
        }

        @Override
        public String roleName() {
            return "pausing";
        }
    }

    @Override
    public int doWork() {
        if (Thread.currentThread() == failing) {
            throw new IllegalStateException("planted");
        }
        if (inside.incrementAndGet() != 1) {
            handled.complete(new AssertionError("two threads ran the agent at once"));
        }
        inside.decrementAndGet();
        return 1;
    }

    @Override
    public String roleName() {
        return "shared";
    }
}
