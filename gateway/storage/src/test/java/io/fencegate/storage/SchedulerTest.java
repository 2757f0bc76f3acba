package io.fencegate.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.storage.wire.WireFixture;
import io.fencegate.testsupport.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Who looks for whose work. Sleep has no end here, so that whoever is not woken is found out. */
class SchedulerTest {
    private static final long EVER_NS = TimeUnit.DAYS.toNanos(1);

    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final List<AutoCloseable> running = new ArrayList<>();
    private final Worker line = new Worker("line");
    private final Worker syncs = new Worker("syncs");
    private Scheduler scheduler;

    @AfterEach
    void everybodyEndsAsleepOrNot() {
        CloseHelper.closeAll(running);
    }

    @Test
    void whereCoresAreSharedAnAgentWithoutWorkHasNoDutyCycleUntilThereIsSome() {
        start(SchedulerMode.SHARED, EVER_NS);
        Await.until("it sleeps", syncs::isAsleep);
        final int cycles = syncs.cycles.get();

        line.awaitCycles(2 * OnDemandIdleStrategy.IDLE_CYCLES_MAX);
        assertEquals(cycles, syncs.cycles.get());

        syncs.doOne();
    }

    @Test
    void workThatComesWhileAnAgentFallsAsleepIsNotMissed() {
        start(SchedulerMode.SHARED, EVER_NS);
        final Worker drowsy = new Worker("drowsy");
        final AtomicInteger late = new AtomicInteger(1);
        running.add(scheduler.runOnDemand(
                drowsy, () -> drowsy.pending.getAndAdd(late.getAndSet(0)) > 0, NoOpIdleStrategy.INSTANCE));

        Await.until("it is done", () -> drowsy.done.get() == 1);
    }

    @Test
    void whoIsNotWokenHasADutyCycleNowAndThen() {
        start(SchedulerMode.SHARED, TimeUnit.MILLISECONDS.toNanos(1));

        syncs.awaitCycles(2 * OnDemandIdleStrategy.IDLE_CYCLES_MAX);
    }

    @Test
    void aDedicatedLineLooksAfterNobody() {
        start(SchedulerMode.DEDICATED, EVER_NS);

        syncs.awaitCycles(2 * OnDemandIdleStrategy.IDLE_CYCLES_MAX);
        syncs.doOne();

        assertEquals(0, syncs.asked.get());
    }

    @ParameterizedTest
    @EnumSource
    void nobodyWaitsWithAnAgentThatWaitsForADisk(final SchedulerMode mode) {
        start(mode, EVER_NS);
        final Semaphore disk = new Semaphore(0);
        final Worker stuck = new Worker("stuck");
        stuck.job = disk::acquireUninterruptibly;
        running.add(disk::release);
        runOnDemand(stuck);
        stuck.pending.incrementAndGet();
        Await.until("it waits", disk::hasQueuedThreads);

        line.doOne();
        syncs.doOne();

        assertTrue(disk.hasQueuedThreads());
    }

    @ParameterizedTest
    @EnumSource
    void whatAnAgentThrowsIsToldOnceWithItsName(final SchedulerMode mode) throws InterruptedException {
        start(mode, EVER_NS);
        for (final Worker worker : List.of(syncs, line)) {
            worker.doOne();
            worker.job = () -> {
                throw new AssertionError("impossible");
            };
            worker.pending.incrementAndGet();
            worker.thread.join();
        }

        assertEquals(List.of("syncs: impossible", "line: impossible"), failures);
    }

    private void start(final SchedulerMode mode, final long sleepMaxNs) {
        final Threading threading = new Threading(
                mode, sleepMaxNs, WireFixture::idle, WireFixture::idle, WireFixture::idle, Thread::new, false);
        scheduler = new Scheduler(threading, (agent, cause) -> failures.add(agent + ": " + cause.getMessage()));
        running.add(scheduler.runEventLoop(line, WireFixture.idle(), () -> {}));
        runOnDemand(syncs);
    }

    private void runOnDemand(final Worker worker) {
        running.add(scheduler.runOnDemand(worker, worker::hasWork, WireFixture.idle()));
    }

    private static final class Worker implements Agent {
        final AtomicInteger pending = new AtomicInteger();
        final AtomicInteger done = new AtomicInteger();
        final AtomicInteger cycles = new AtomicInteger();
        final AtomicInteger asked = new AtomicInteger();
        volatile Runnable job = () -> {};
        volatile Thread thread;
        private final String name;

        Worker(final String name) {
            this.name = name;
        }

        boolean hasWork() {
            asked.incrementAndGet();
            return pending.get() > 0;
        }

        boolean isAsleep() {
            return thread != null && LockSupport.getBlocker(thread) instanceof OnDemandIdleStrategy;
        }

        void doOne() {
            final int before = done.get();
            pending.incrementAndGet();
            Await.until("the work of " + name, () -> done.get() > before);
        }

        void awaitCycles(final int count) {
            final int before = cycles.get();
            Await.until("duty cycles of " + name, () -> cycles.get() - before >= count);
        }

        @Override
        public void onStart() {
            thread = Thread.currentThread();
        }

        @Override
        public int doWork() {
            cycles.incrementAndGet();
            if (pending.get() == 0) {
                return 0;
            }
            job.run();
            pending.decrementAndGet();
            done.incrementAndGet();
            return 1;
        }

        @Override
        public String roleName() {
            return name;
        }
    }
}
