package io.fencegate.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.RevocationReason;
import io.fencegate.client.error.LockLostException;
import io.fencegate.micrometer.FencegateMetrics;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testkit.FencegateExtension;
import io.fencegate.testsupport.Await;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ConcurrentModificationException;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;
import org.springframework.integration.support.locks.DefaultLockRegistry;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** The auto-configuration. The project in docs/examples/spring runs whole applications. */
@Tag("system")
@ExtendWith(FencegateExtension.class)
class StarterTest {
    private static final byte[] PAYLOAD = {1};

    /** An application without beans of its own. */
    @ImportAutoConfiguration({FencegateAutoConfiguration.class, FencegateIntegrationsAutoConfiguration.class})
    static class Application {}

    @Test
    void startsWithoutAServerAndReportsHealth() {
        try (EmbeddedFencegate fencegate = EmbeddedFencegate.start()) {
            fencegate.stopSequencer();
            try (var context = start(fencegate.url() + "&timeout=1s", none -> {}, "fencegate.election=late")) {
                final HealthIndicator health = context.getBean(HealthIndicator.class);
                assertEquals(Status.DOWN, health.health().getStatus());
                fencegate.restartSequencer();
                Await.until(() -> health.health().getStatus().equals(Status.UP));
                Await.until(context.getBean(FencegateLeader.class)::isLeader);
            }
        }
    }

    @Test
    void healthNamesACauseThatMayPass(@TempDir final Path empty) {
        assertHealthNames("fencegate:local?dir=" + empty, "DISCONNECTED", "No Fencegate is running");
    }

    @Test
    void healthNamesAPermanentCause(final EmbeddedFencegate fencegate) {
        System.setProperty("aeron.mtu.length", "7");
        try {
            assertHealthNames(fencegate.udpUrl(), "CLOSED", "mtuLength=7");
        } finally {
            System.clearProperty("aeron.mtu.length");
        }
    }

    private static void assertHealthNames(final String url, final String state, final String cause) {
        try (var context = start(url, none -> {})) {
            final HealthIndicator health = context.getBean(HealthIndicator.class);
            Await.until(() -> health.health().getDetails().containsKey("error"));
            final var report = health.health();
            assertEquals(Status.DOWN, report.getStatus());
            assertEquals(state, report.getDetails().get("state"));
            assertTrue(report.getDetails().get("error").toString().contains(cause), report::toString);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "fencegate://app:swordfish-swordfish@127.0.0.1:1?tll=1s",
                "fencegate://app:swordfish?swordfish@127.0.0.1:1",
                "fencegate:/app:swordfish-swordfish@127.0.0.1:1"
            })
    void anInvalidUrlNamesThePropertyButNotTheSecret(final String url) {
        final StringBuilder trace = new StringBuilder();
        final Throwable thrown = assertThrows(RuntimeException.class, () -> start(url, none -> {}));
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            trace.append(cause);
        }
        assertTrue(trace.toString().contains("fencegate.url. Invalid connection string"), trace::toString);
        assertFalse(trace.toString().contains("swordfish"), trace::toString);
    }

    @Test
    void theApplicationsOwnBeansWin(final FencegateConnection gate) {
        final LockProvider provider = configuration -> Optional.empty();
        final LockRegistry<?> registry = new DefaultLockRegistry();
        try (var context = start("unused", own -> {
            own.registerBean(FencegateConnection.class, () -> gate);
            own.registerBean(LockProvider.class, () -> provider);
            own.registerBean(LockRegistry.class, () -> registry);
        })) {
            assertSame(gate, context.getBean(FencegateConnection.class));
            assertSame(provider, context.getBean(LockProvider.class));
            assertSame(registry, context.getBean(LockRegistry.class));
            assertNotNull(context.getBean(FencegateMetrics.class));
        }
    }

    @Test
    void eachIntegrationIsOptional(final EmbeddedFencegate fencegate) {
        final ClassLoader bare = new FilteredClassLoader(
                "org.springframework.integration",
                "org.springframework.boot.actuate",
                "org.springframework.boot.health",
                "io.fencegate.shedlock",
                "io.fencegate.micrometer");
        try (var context = start(fencegate.url(), own -> own.setClassLoader(bare))) {
            assertNotNull(context.getBean(FencegateConnection.class));
            for (final String name : new String[] {"LockRegistry", "LockProvider", "Metrics", "HealthIndicator"}) {
                assertFalse(context.containsBean("fencegate" + name), name);
            }
        }
    }

    @Test
    void theRegistryExcludesOthersAndFences(final EmbeddedFencegate fencegate, final FencegateConnection other)
            throws Exception {
        try (var context = start(fencegate.url(), none -> {}, "fencegate.lock-prefix=shop/")) {
            final FencegateLockRegistry locks = context.getBean(FencegateLockRegistry.class);
            assertThrows(
                    ConcurrentModificationException.class,
                    () -> locks.executeLocked(7, () -> {
                        locks.obtain("7").held().write(PAYLOAD);
                        assertFalse(other.lock("shop/7").tryLock());
                        fencegate.expireLease("shop/7");
                        assertThrows(
                                LockLostException.class,
                                () -> locks.obtain(7L).held().write(PAYLOAD));
                    }));
            assertThrows(IllegalArgumentException.class, () -> locks.obtain(new Object()));
        }
    }

    @Test
    void leaderEventsAlternate(final EmbeddedFencegate fencegate) throws Exception {
        final BlockingQueue<Object> events = new LinkedBlockingQueue<>();
        final BlockingQueue<Object> roles = new LinkedBlockingQueue<>();
        final Consumer<AnnotationConfigApplicationContext> listen = own -> {
            own.addApplicationListener(ApplicationListener.forPayload(events::add));
            own.addApplicationListener(event -> {
                if (event instanceof OnGrantedEvent || event instanceof OnRevokedEvent) {
                    roles.add(event.getClass());
                }
            });
        };
        try (var context = start(fencegate.url(), listen, "fencegate.election=events")) {
            final LeaderElectedEvent first = (LeaderElectedEvent) events.take();
            final long token = first.held().token();
            fencegate.expireLease("events");
            assertThrows(LockLostException.class, () -> first.held().write(PAYLOAD));
            assertEquals(RevocationReason.LOST, ((LeaderRevokedEvent) events.take()).reason());
            assertTrue(((LeaderElectedEvent) events.take()).held().token() > token);
            context.getBean(FencegateLeader.class).resign();
            assertEquals(RevocationReason.RESIGNED, ((LeaderRevokedEvent) events.take()).reason());
            assertTrue(((LeaderElectedEvent) events.take()).leader().isLeader());
        }
        assertEquals(RevocationReason.CLOSED, ((LeaderRevokedEvent) events.take()).reason());
        for (int term = 0; term < 3; term++) {
            assertEquals(OnGrantedEvent.class, roles.take());
            assertEquals(OnRevokedEvent.class, roles.take());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRunningJobEndsBeforeItsLocksAreReleased(
            final boolean awaitsTermination, final EmbeddedFencegate fencegate, final FencegateConnection other)
            throws Exception {
        final CountDownLatch waitedFor = new CountDownLatch(1);
        final ThreadPoolTaskScheduler scheduler = signallingScheduler(awaitsTermination, waitedFor);
        final var context = start(
                fencegate.url() + "&ttl=1h",
                own -> own.registerBean(ThreadPoolTaskScheduler.class, () -> scheduler),
                "fencegate.election=chief");
        final FencegateConnection gate = context.getBean(FencegateConnection.class);
        final FencegateLeader leader = context.getBean(FencegateLeader.class);
        Await.until(leader::isLeader);
        final CompletableFuture<Void> running = new CompletableFuture<>();
        final Future<Boolean> job = scheduler.submit(() -> {
            final var held = gate.mutex("job").acquire();
            running.complete(null);
            waitedFor.await();
            held.write(PAYLOAD);
            return leader.isLeader();
        });
        running.get();
        context.close();
        assertEquals(!awaitsTermination, job.get(1, TimeUnit.MINUTES));
        assertEquals(Optional.empty(), other.election("job").leader());
        assertEquals(Optional.empty(), other.election("chief").leader());
    }

    @Test
    void theMetadataListsEachProperty() throws Exception {
        final var location =
                FencegateProperties.class.getProtectionDomain().getCodeSource().getLocation();
        try (InputStream in = location.toURI()
                .resolve("META-INF/spring-configuration-metadata.json")
                .toURL()
                .openStream()) {
            final String metadata = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            final Field[] fields = FencegateProperties.class.getDeclaredFields();
            for (final Field field : fields) {
                final String name = field.getName().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
                assertTrue(metadata.contains("\"name\": \"fencegate." + name + "\""), name);
            }
            assertEquals(fields.length, metadata.split("\"name\": \"fencegate\\.").length - 1);
        }
    }

    /** Returns a scheduler that counts down at the point where shutdown waits for its jobs. */
    @SuppressWarnings("serial")
    private static ThreadPoolTaskScheduler signallingScheduler(final boolean isLate, final CountDownLatch waitedFor) {
        final ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler() {
            @Override
            public void stop(final Runnable callback) {
                if (!isLate) {
                    waitedFor.countDown();
                }
                super.stop(callback);
            }

            @Override
            public void shutdown() {
                waitedFor.countDown();
                super.shutdown();
            }
        };
        scheduler.setWaitForTasksToCompleteOnShutdown(isLate);
        scheduler.setAwaitTerminationSeconds(60);
        return scheduler;
    }

    private static AnnotationConfigApplicationContext start(
            final String url, final Consumer<AnnotationConfigApplicationContext> setup, final String... properties) {
        final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        TestPropertyValues.of(properties).and("fencegate.url=" + url).applyTo(context);
        setup.accept(context);
        context.register(Application.class);
        context.refresh();
        return context;
    }
}
