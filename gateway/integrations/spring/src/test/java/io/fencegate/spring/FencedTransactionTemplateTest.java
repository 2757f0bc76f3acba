package io.fencegate.spring;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.FencedLock;
import io.fencegate.client.connection.FencedMutex;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.error.LockLostException;
import io.fencegate.jdbc.internal.GuardedConnection;
import io.fencegate.shedlock.FencegateLockProvider;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testsupport.TestDatabase;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.NestedRuntimeException;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Spring's transactions under a lock, on real servers. */
@Tag("system")
class FencedTransactionTemplateTest {
    /** A lock whose handle is garbage collected is released, and could then not be expired. */
    private final List<HeldLock> holders = new ArrayList<>();

    private EmbeddedFencegate servers;
    private JdbcTemplate jdbc;
    private FencedTransactionTemplate fenced;
    private TransactionTemplate outer;

    /** An application whose only bean is its data source. */
    @ImportAutoConfiguration({FencegateJdbcAutoConfiguration.class, DataSourceTransactionManagerAutoConfiguration.class
    })
    static class Application {}

    @ParameterizedTest
    @EnumSource
    void fencesNewAndRunningTransactions(final TestDatabase.Kind kind) throws Exception {
        try (TestDatabase database = TestDatabase.start(kind);
                EmbeddedFencegate started = EmbeddedFencegate.start();
                AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
            database.execute("CREATE TABLE counter (n bigint)", "INSERT INTO counter VALUES (0)");
            servers = started;
            final DataSource source = new DriverManagerDataSource(database.url());
            context.registerBean(DataSource.class, () -> source);
            context.register(Application.class);
            context.refresh();
            jdbc = new JdbcTemplate(source);
            fenced = context.getBean(FencedTransactionTemplate.class);
            outer = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));

            joinsAndRollsBackWithTheCurrentTransaction();
            theFenceStaysRaisedAfterARollback();
            refusesASnapshotThatLacksAnEarlierHoldersCommit();
            endsTheTransactionOfAPausedHolder();
            refusesAShedLockJobThatHasASuccessor();
            aRevokedHolderDoesNotEndItsSuccessorsTransaction();
            refusesTransactionsThatItCannotFence(
                    source, new JdbcTransactionManager(new DriverManagerDataSource(database.url())));
            outer.setReadOnly(false);
            aReleasedLockKeepsItsLeaseUntilTheTransactionEnds();
            aLockThatEndsBeforeTheRollbackStillRaisesTheFence();
            aRollbackInSqlDoesNotEndTheFence();
            aSnapshotMustHaveWhatTheWorkCommittedItself("ROLLBACK", "COMMIT");
            if (kind == TestDatabase.Kind.MARIADB) {
                aSnapshotMustHaveWhatTheWorkCommittedItself("COMMIT", "DO 0");
                aSnapshotMustHaveWhatTheWorkCommittedItself("COMMIT", "COMMIT RELEASE");
            }
            assertAll(
                    () -> theBoundConnectionIsGuardedUntilTheTransactionEnds(kind),
                    this::aConnectionThatWasBorrowedBeforeTheFenceStaysOpen,
                    this::workThatFailsAfterTheCommitIsRolledBack,
                    this::lateWorkThatCannotCommitIsReported,
                    () -> theCommitOfAnotherManagerDoesNotCommitTheWork(database),
                    () -> theLeaseOutlastsTheTransactionOfAnotherManager(database),
                    this::anInnerTransactionOfTheSameManagerHasItsOwnFence);
            if (kind == TestDatabase.Kind.POSTGRESQL) {
                noLockOutlastsTheCommit(source);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void fencesUnderEachTransactionManager(final TestDatabase.Kind kind) throws Exception {
        try (TestDatabase database = TestDatabase.start(kind);
                EmbeddedFencegate started = EmbeddedFencegate.start()) {
            servers = started;
            final TransactionManagerScenarios managers = new TransactionManagerScenarios(database, this::takeOver);
            assertAll(managers::runDirectly, managers::eachTargetOfARoutingDataSourceGetsItsTableOnFirstUse);
        }
    }

    @Test
    void fencesBehindAPooler() throws Exception {
        try (TestDatabase database = TestDatabase.start(TestDatabase.Kind.POSTGRESQL);
                EmbeddedFencegate started = EmbeddedFencegate.start()) {
            servers = started;
            new TransactionManagerScenarios(database, this::takeOver).runBehindAPooler(database.startPooler());
        }
    }

    private void theBoundConnectionIsGuardedUntilTheTransactionEnds(final TestDatabase.Kind kind) {
        final long before = count();
        final String sql = kind == TestDatabase.Kind.POSTGRESQL
                ? "ROLLBACK; SELECT pg_advisory_unlock_all(); UPDATE counter SET n = -1; COMMIT"
                : "DO RELEASE_ALL_LOCKS()";
        final DataAccessException refused = assertThrows(
                DataAccessException.class,
                () -> outer.executeWithoutResult(status -> {
                    fenced.run(takeOver(), this::increment);
                    assertThrows(DataAccessException.class, () -> jdbc.execute(sql));
                }));
        assertTrue(refused.getMessage().contains("must not send"), refused::getMessage);
        assertEquals(before, count());
    }

    private void aConnectionThatWasBorrowedBeforeTheFenceStaysOpen() {
        final long before = count();
        final Connection used = outer.execute(status -> {
            final Connection borrowed = DataSourceUtils.getConnection(jdbc.getDataSource());
            fenced.run(takeOver(), this::increment);
            DataSourceUtils.releaseConnection(borrowed, jdbc.getDataSource());
            final Object savepoint = status.createSavepoint();
            increment();
            status.rollbackToSavepoint(savepoint);
            return borrowed;
        });
        assertTrue(assertDoesNotThrow(used::isClosed));
        assertEquals(before + 1, count());
    }

    /** Sends SQL as a JPA provider does, which has its own reference to the connection. */
    private void executeUnguarded(final String sql) {
        final Connection bound = DataSourceUtils.getConnection(jdbc.getDataSource());
        new JdbcTemplate(new SingleConnectionDataSource(GuardedConnection.targetOf(bound), true)).execute(sql);
    }

    private void workThatFailsAfterTheCommitIsRolledBack() {
        final long before = count();
        final TransactionSynchronization failing = new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                fenced.run(takeOver(), () -> {
                    increment();
                    throw new ArithmeticException();
                });
            }
        };
        assertThrows(
                ArithmeticException.class,
                () -> outer.executeWithoutResult(
                        status -> TransactionSynchronizationManager.registerSynchronization(failing)));
        assertEquals(before, count());
    }

    /** Spring only logs what these callbacks throw, so the test calls them itself. */
    private void lateWorkThatCannotCommitIsReported() {
        final Consumer<TransactionStatus> work = status -> {
            fenced.run(takeOver(), () -> executeUnguarded("ROLLBACK"));
            final TransactionSynchronization exit =
                    TransactionSynchronizationManager.getSynchronizations().get(0);
            final IllegalStateException lost = assertThrows(
                    IllegalStateException.class,
                    () -> exit.afterCompletion(TransactionSynchronization.STATUS_COMMITTED));
            assertTrue(lost.getMessage().contains("may be lost"), lost::getMessage);
        };
        // The fence has closed the session.
        assertThrows(NestedRuntimeException.class, () -> outer.executeWithoutResult(work));
    }

    /** Spring offers only the callbacks of the innermost transaction, whichever database that is on. */
    private void theCommitOfAnotherManagerDoesNotCommitTheWork(final TestDatabase database) {
        final long before = count();
        final TransactionTemplate other =
                new TransactionTemplate(new JdbcTransactionManager(new DriverManagerDataSource(database.url())));
        outer.executeWithoutResult(status -> {
            other.executeWithoutResult(inner -> fenced.run(takeOver(), this::increment));
            status.setRollbackOnly();
        });
        assertEquals(before, count());
    }

    private void theLeaseOutlastsTheTransactionOfAnotherManager(final TestDatabase database) {
        final long before = count();
        final FencedLock lock = servers.connect().lock("nested");
        final FencedLock rival = servers.connect().lock("nested");
        final TransactionTemplate other =
                new TransactionTemplate(new JdbcTransactionManager(new DriverManagerDataSource(database.url())));
        outer.executeWithoutResult(status -> {
            other.executeWithoutResult(inner -> incrementUnder(lock));
            assertFalse(rival.tryLock());
            other.executeWithoutResult(inner -> {
                incrementUnder(lock);
                inner.setRollbackOnly();
            });
            assertFalse(rival.tryLock());
            incrementUnder(lock);
        });
        assertTrue(rival.tryLock());
        assertEquals(before + 3, count());
        assertTrue(TransactionSynchronizationManager.getResourceMap().isEmpty());
    }

    private void anInnerTransactionOfTheSameManagerHasItsOwnFence() {
        final TransactionTemplate separate = new TransactionTemplate(outer.getTransactionManager());
        separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        final FencedLock lock = servers.connect().lock("separate");
        outer.executeWithoutResult(status -> {
            separate.executeWithoutResult(inner -> incrementUnder(lock));
            assertTrue(servers.connect().lock("separate").tryLock());
        });
    }

    private void incrementUnder(final FencedLock lock) {
        try (HeldLock held = assertDoesNotThrow(() -> lock.acquire())) {
            fenced.run(held, this::increment);
        }
    }

    /** A JPA provider may return the connection to its pool with the commit, before any callback runs. */
    private void noLockOutlastsTheCommit(final DataSource source) {
        final String locks = "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid()";
        final PlatformTransactionManager manager = new JdbcTransactionManager(source) {
            @Override
            protected void doCommit(final DefaultTransactionStatus status) {
                super.doCommit(status);
                assertEquals(0, jdbc.queryForObject(locks, Long.class));
            }
        };
        new FencedTransactionTemplate(source, manager).run(takeOver(), this::increment);
    }

    private void aReleasedLockKeepsItsLeaseUntilTheTransactionEnds() {
        final FencegateLockRegistry locks = new FencegateLockRegistry(servers.connect(), "");
        final FencedLock rival = servers.connect().lock("order");
        outer.executeWithoutResult(status -> {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    assertTrue(rival.tryLock());
                    fenced.run(rival.held(), () -> increment());
                }
            });
            for (int i = 0; i < 2; i++) {
                try (HeldLock held = assertDoesNotThrow(locks.obtain("order")::acquire)) {
                    fenced.run(held, this::increment);
                }
                assertFalse(rival.tryLock());
            }
        });
        assertEquals(10, count());
    }

    private void aLockThatEndsBeforeTheRollbackStillRaisesTheFence() {
        final HeldLock old = takeOver();
        outer.executeWithoutResult(status -> {
            try (HeldLock held = takeOver()) {
                fenced.run(held, this::increment);
            }
            status.setRollbackOnly();
        });
        assertThrows(LockLostException.class, () -> fenced.run(old, this::increment));
        assertTrue(servers.connect().lock("counter").tryLock());
    }

    private void aRollbackInSqlDoesNotEndTheFence() {
        assertThrows(
                RuntimeException.class,
                () -> fenced.run(takeOver(), () -> {
                    executeUnguarded("ROLLBACK");
                    CompletableFuture.runAsync(() -> fenced.run(takeOver(), this::increment))
                            .join();
                    jdbc.update("UPDATE counter SET n = 100");
                    executeUnguarded("COMMIT");
                }));
        assertEquals(11, count());
    }

    /** The successor's snapshot is from between the two statements, and lacks the earlier holder's update. */
    private void aSnapshotMustHaveWhatTheWorkCommittedItself(final String first, final String last) {
        final long before = count();
        final CompletableFuture<Void> begun = new CompletableFuture<>();
        final CompletableFuture<Long> snapshot = new CompletableFuture<>();
        final CompletableFuture<Void> earlier = CompletableFuture.runAsync(() -> fenced.run(takeOver(), () -> {
            executeUnguarded(first);
            begun.complete(null);
            jdbc.update("UPDATE counter SET n = ?", snapshot.join() + 1);
            executeUnguarded(last);
        }));
        CompletableFuture.anyOf(begun, earlier).join();
        assertThrows(
                ConcurrencyFailureException.class,
                () -> outer.executeWithoutResult(status -> {
                    snapshot.complete(count());
                    earlier.exceptionally(failure -> null).join();
                    fenced.call(takeOver(), this::count);
                }));
        assertEquals(before + 1, outer.<Long>execute(status -> fenced.call(takeOver(), this::count)));
    }

    private void joinsAndRollsBackWithTheCurrentTransaction() {
        final HeldLock old = takeOver();
        outer.executeWithoutResult(status -> {
            fenced.run(old, this::increment);
            fenced.run(old, this::increment);
        });
        final HeldLock held = takeOver();
        assertEquals(2, fenced.call(held, this::count));
        assertThrows(
                UnexpectedRollbackException.class,
                () -> outer.executeWithoutResult(status -> {
                    increment();
                    assertThrows(LockLostException.class, () -> fenced.run(old, this::increment));
                }));
        assertEquals(2, count());
    }

    private void theFenceStaysRaisedAfterARollback() {
        final HeldLock old = takeOver();
        final HeldLock held = takeOver();
        outer.executeWithoutResult(status -> {
            fenced.run(held, this::increment);
            fenced.run(held, this::increment);
            status.setRollbackOnly();
        });
        assertThrows(LockLostException.class, () -> fenced.run(old, this::increment));
        assertEquals(2, count());
    }

    private void refusesASnapshotThatLacksAnEarlierHoldersCommit() {
        final HeldLock old = takeOver();
        outer.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
        assertThrows(
                ConcurrencyFailureException.class,
                () -> outer.executeWithoutResult(status -> {
                    assertEquals(2, count());
                    CompletableFuture.runAsync(() -> fenced.run(old, this::increment))
                            .join();
                    fenced.run(takeOver(), this::increment);
                }));
        assertEquals(3, count());
    }

    private void endsTheTransactionOfAPausedHolder() {
        assertThrows(
                RuntimeException.class,
                () -> fenced.run(takeOver(), () -> {
                    jdbc.update("UPDATE counter SET n = 100");
                    CompletableFuture.runAsync(
                                    () -> outer.executeWithoutResult(status -> fenced.run(takeOver(), this::increment)))
                            .join();
                }));
        assertEquals(4, count());
    }

    private void refusesAShedLockJobThatHasASuccessor() {
        servers.expireLease("counter");
        final Runnable job = () -> {
            fenced.run(FencegateLockProvider.held(), this::increment);
            fenced.run(takeOver(), this::increment);
            assertThrows(LockLostException.class, () -> fenced.run(FencegateLockProvider.held(), this::increment));
        };
        new DefaultLockingTaskExecutor(new FencegateLockProvider(servers.connect()))
                .executeWithLock(
                        job, new LockConfiguration(Instant.now(), "counter", Duration.ofHours(1), Duration.ZERO));
        assertEquals(6, count());
    }

    private void aRevokedHolderDoesNotEndItsSuccessorsTransaction() {
        final HeldLock old = takeOver();
        outer.executeWithoutResult(status -> fenced.run(takeOver(), () -> {
            increment();
            CompletableFuture.runAsync(
                            () -> assertThrows(LockLostException.class, () -> fenced.run(old, this::increment)))
                    .join();
        }));
        assertEquals(7, count());
    }

    private void refusesTransactionsThatItCannotFence(final DataSource source, final PlatformTransactionManager other) {
        final FencedTransactionTemplate mismatched = new FencedTransactionTemplate(source, other);
        final HeldLock held = takeOver();
        assertThrows(IllegalTransactionStateException.class, () -> mismatched.run(held, this::increment));
        outer.setReadOnly(true);
        assertThrows(
                IllegalTransactionStateException.class, () -> outer.execute(status -> fenced.call(held, this::count)));
        assertThrows(
                IllegalTransactionStateException.class,
                () -> new TransactionTemplate(other).executeWithoutResult(status -> {
                    count();
                    mismatched.run(held, this::increment);
                }));
        assertEquals(7, count());
    }

    /** Without renewals, the holder does not learn that its lease has ended. */
    private HeldLock takeOver() {
        final FencedMutex mutex =
                servers.connect().mutex("counter", Duration.ofHours(1)).withoutRenewal();
        if (!holders.isEmpty()) {
            servers.expireLease("counter");
        }
        final HeldLock held = mutex.acquireAsync().join();
        holders.add(held);
        return held;
    }

    private void increment() {
        jdbc.update("UPDATE counter SET n = ?", count() + 1);
    }

    private long count() {
        return jdbc.queryForObject("SELECT n FROM counter", Long.class);
    }
}
