package io.fencegate.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.FencedLock;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testkit.FencegateExtension;
import io.fencegate.testsupport.Await;
import java.lang.reflect.UndeclaredThrowableException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.integration.leader.event.OnRevokedEvent;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;

/** Work that ignores interrupts keeps its lock and its beans while a context stops. */
@Tag("system")
@ExtendWith(FencegateExtension.class)
class ShutdownTest {
    private static final byte[] PAYLOAD = {1};

    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    private final List<String> seen = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> call = new CompletableFuture<>();

    /** With Boot's timeout per phase. */
    @ImportAutoConfiguration(LifecycleAutoConfiguration.class)
    static class Lifecycle {}

    @BeforeEach
    void configure(final EmbeddedFencegate fencegate) {
        TestPropertyValues.of("fencegate.url=" + fencegate.url(), "spring.lifecycle.timeout-per-shutdown-phase=10m")
                .applyTo(context);
        context.register(StarterTest.Application.class, Lifecycle.class);
        context.registerBean(DisposableBean.class, () -> () -> seen.add("destroyed"));
        on(LeaderRevokedEvent.class, event -> seen.add(event.reason().name()));
    }

    @AfterEach
    void close() {
        call.complete(null);
        context.close();
    }

    @Test
    void leadersStopTogetherAndKeepTheirLeases(final FencegateConnection other) throws Exception {
        startLeaders("first", "second");
        final Thread closer = awaitWaiting(context::close);
        for (final String name : List.of("first", "second")) {
            assertFalse(context.getBean(name, FencegateLeader.class).isLeader());
            assertFalse(other.lock(name).tryLock());
        }
        finish(closer);
        assertEquals(List.of("CLOSED", "CLOSED", "destroyed"), without("elected", "wrote"));
        assertEquals(2, seen.stream().filter("wrote"::equals).count());
        assertTrue(other.lock("first").tryLock());
    }

    @Test
    void aStoppedContextLeadsAgainWhenItStarts() throws Exception {
        startLeaders("restarted");
        finish(awaitWaiting(context::stop));
        assertEquals(List.of("elected", "wrote", "CLOSED"), seen);
        context.start();
        Await.until(() -> seen.size() == 5);
        assertTrue(context.getBean(FencegateLeader.class).isLeader());
    }

    @Test
    void aLeaderIsAwaitedAlthoughALaterLifecycleDependsOnIt() throws Exception {
        context.registerBean(
                "dependent",
                ShutdownStep.class,
                () -> new ShutdownStep(0) {
                    @Override
                    CompletableFuture<Void> ended() {
                        return CompletableFuture.completedFuture(null);
                    }
                },
                definition -> definition.setDependsOn("needed"));
        startLeaders("needed");
        finish(awaitWaiting(context::close));
        assertEquals(List.of("elected", "wrote", "CLOSED", "destroyed"), seen);
    }

    @Test
    void springsTimeoutEndsTheWait() {
        TestPropertyValues.of("spring.lifecycle.timeout-per-shutdown-phase=100ms")
                .applyTo(context);
        startLeaders("stuck");
        context.stop();
        assertEquals(List.of("elected"), seen);
    }

    @Test
    void aListenerMayCloseTheContext() {
        on(LeaderRevokedEvent.class, event -> context.close());
        call.complete(null);
        startLeaders("closing");
        context.getBean(FencegateLeader.class).resign();
        Await.until(() -> seen.contains("destroyed"));
    }

    @Test
    void neitherAnInterruptNorAFailedRoleListenerChangesTheEvent() {
        context.addApplicationListener(event -> {
            if (event instanceof OnRevokedEvent) {
                throw new IllegalStateException("expected");
            }
        });
        on(LeaderElectedEvent.class, event -> {
            try {
                event.leader().resign();
                new CountDownLatch(1).await();
            } catch (final InterruptedException interrupted) {
                // As for a method with @EventListener.
                throw new UndeclaredThrowableException(interrupted);
            }
        });
        TestPropertyValues.of("fencegate.election=interrupted").applyTo(context);
        context.refresh();
        Await.until(() -> !seen.isEmpty());
        assertEquals("RESIGNED", seen.get(0));
    }

    @Test
    void aJobOnItsOwnThreadIsAwaited() throws Exception {
        final SimpleAsyncTaskScheduler scheduler = new SimpleAsyncTaskScheduler();
        scheduler.setTaskDecorator(job -> () -> {
            seen.add("decorated");
            job.run();
        });
        context.registerBean(SimpleAsyncTaskScheduler.class, () -> scheduler);
        context.refresh();
        final FencegateConnection gate = context.getBean(FencegateConnection.class);
        scheduler.schedule(
                () -> {
                    seen.add("began");
                    call.join();
                    gate.lock("job").lock();
                    seen.add("locked");
                },
                Instant.now());
        Await.until(() -> seen.contains("began"));
        finish(awaitWaiting(context::close));
        assertEquals(List.of("decorated", "began", "locked", "destroyed"), seen);
    }

    @Test
    void workUnderARegistryLockIsAwaited() throws Exception {
        context.refresh();
        final FencegateLockRegistry locks = context.getBean(FencegateLockRegistry.class);
        final CompletableFuture<Void> work = CompletableFuture.runAsync(() -> {
            locks.obtain("work").lock();
            seen.add("began");
            call.join();
            locks.obtain("work").held().write(PAYLOAD);
            seen.add("wrote");
            locks.obtain("work").unlock();
        });
        Await.until(() -> seen.contains("began"));
        finish(awaitWaiting(context::close));
        work.join();
        assertEquals(List.of("began", "wrote", "destroyed"), seen);
    }

    @Test
    void aThreadThatIsStillQueuedDoesNotStartItsWork(final FencegateConnection other) throws Exception {
        context.refresh();
        final FencegateLockRegistry locks = context.getBean(FencegateLockRegistry.class);
        final FutureTask<Boolean> work = new FutureTask<>(() -> locks.executeLocked("queued", () -> seen.add("began")));
        final Thread waiter = new Thread(work);
        final HeldLock elsewhere = other.mutex("queued").acquire();
        waiter.start();
        Await.until(() -> Arrays.stream(waiter.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(FencedLock.class.getName())));
        context.stop();
        elsewhere.close();

        final Throwable refusal =
                assertThrows(ExecutionException.class, work::get).getCause();
        assertTrue(refusal.getMessage().contains("began to shut down"), refusal::toString);
        assertEquals(List.of(), seen);
        assertTrue(locks.obtain("queued").tryLock(1, TimeUnit.MINUTES));
    }

    @Test
    void locksThatNoWorkWillReleaseAreNotAwaited() throws Exception {
        context.registerBean(
                "guard",
                Object.class,
                () -> context.getBean(FencegateLockRegistry.class)
                        .obtain("guard")
                        .tryLock());
        context.refresh();
        final FencegateLockRegistry locks = context.getBean(FencegateLockRegistry.class);
        locks.obtain("handle").acquire().close();
        final Thread closer = new Thread(() -> {
            locks.obtain("own").lock();
            context.close();
        });
        closer.start();
        closer.join();
        assertEquals(List.of("destroyed"), seen);
    }

    private void startLeaders(final String... names) {
        for (final String name : names) {
            context.registerBean(
                    name,
                    FencegateLeader.class,
                    () -> new FencegateLeader(context.getBean(FencegateConnection.class), name, context));
        }
        on(LeaderElectedEvent.class, event -> {
            seen.add("elected");
            call.join();
            event.held().write(PAYLOAD);
            seen.add("wrote");
        });
        context.refresh();
        Await.until(() -> seen.stream().filter("elected"::equals).count() == names.length);
    }

    /** Starts a stop, and returns its thread once Spring waits for a phase, or the stop is over. */
    private static Thread awaitWaiting(final Runnable stop) {
        final Thread thread = new Thread(stop);
        thread.start();
        Await.until(() -> !thread.isAlive()
                || thread.getState() == Thread.State.TIMED_WAITING
                        && Arrays.stream(thread.getStackTrace())
                                .anyMatch(frame -> frame.getClassName().equals(CountDownLatch.class.getName())));
        return thread;
    }

    private void finish(final Thread stopping) throws InterruptedException {
        call.complete(null);
        stopping.join();
    }

    private List<String> without(final String... steps) {
        return seen.stream().filter(step -> !List.of(steps).contains(step)).toList();
    }

    private <T> void on(final Class<T> type, final Consumer<T> listener) {
        context.addApplicationListener(ApplicationListener.forPayload(payload -> {
            if (type.isInstance(payload)) {
                listener.accept(type.cast(payload));
            }
        }));
    }
}
