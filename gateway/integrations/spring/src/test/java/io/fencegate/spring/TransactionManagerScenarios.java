package io.fencegate.spring;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.error.LockLostException;
import io.fencegate.testsupport.TestDatabase;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.hibernate.Session;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.support.TransactionTemplate;

/** Propagation, savepoints, tenants and Hibernate, on the servers of {@link FencedTransactionTemplateTest}. */
final class TransactionManagerScenarios {
    private final TestDatabase database;
    private final Supplier<HeldLock> takeOver;

    private PlatformTransactionManager manager;
    private FencedTransactionTemplate fenced;
    private JdbcTemplate jdbc;

    /** Null unless the manager is JPA's. */
    private EntityManager entities;

    /** The guarded row. */
    @Entity(name = "account")
    static class Account {
        @Id
        private int id;

        private long balance;
    }

    TransactionManagerScenarios(final TestDatabase database, final Supplier<HeldLock> takeOver) throws SQLException {
        this.database = database;
        this.takeOver = takeOver;
        database.createSchema("north");
        for (final String table : List.of("account", "north.account")) {
            database.execute(
                    "CREATE TABLE " + table + " (id int PRIMARY KEY, balance bigint CHECK (balance < 1000))",
                    "INSERT INTO " + table + " VALUES (1, 0)");
        }
        database.createRole("clerk", "north", "account");
    }

    void runDirectly() {
        runWithJdbc(database.url());
        runWithJpa(database.url(), this::aNativeRollbackDoesNotLetTheWorkOverwriteItsSuccessor);
    }

    void runBehindAPooler(final String url) {
        runWithJdbc(url);
        runWithJpa(url, this::theProvidersConnectionCannotEndTheTransaction);
    }

    void eachTargetOfARoutingDataSourceGetsItsTableOnFirstUse() throws SQLException {
        final AtomicReference<String> tenant = new AtomicReference<>();
        final AbstractRoutingDataSource routing = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return tenant.get();
            }
        };
        routing.setTargetDataSources(Map.of(
                "east", new DriverManagerDataSource(database.createSchema("east")),
                "west", new DriverManagerDataSource(database.createSchema("west"))));
        routing.afterPropertiesSet();
        use(routing, new JdbcTransactionManager(routing));
        final HeldLock old = takeOver.get();
        final HeldLock held = takeOver.get();

        Map.of("east", Propagation.REQUIRED, "west", Propagation.NEVER).forEach((name, mode) -> {
            tenant.set(name);
            in(mode, () -> fenced.run(held, () -> tenant.set(null)));
            tenant.set(name);
            assertRefused(old);
            assertEquals(held.token(), jdbc.queryForObject("SELECT token FROM fencegate_fences", Long.class));
        });
    }

    private void runWithJdbc(final String url) {
        final DataSource source = new DriverManagerDataSource(url);
        use(source, new JdbcTransactionManager(source));
        assertAll(
                url,
                this::everyPropagationModeIsFenced,
                this::aTenantCanBeSelectedBeforeOrInsideTheFence,
                this::aFailedNestedTransactionLeavesTheOuterOneFenced,
                this::aSavepointDoesNotUndoTheRefusalOfAStaleHolder);
    }

    private void runWithJpa(final String url, final Runnable nativeRollback) {
        final LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
        factory.setDataSource(new DriverManagerDataSource(url));
        factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        factory.setManagedTypes(PersistenceManagedTypes.of(Account.class.getName()));
        factory.afterPropertiesSet();
        try {
            use(factory.getDataSource(), new JpaTransactionManager(factory.getObject()));
            entities = SharedEntityManagerCreator.createSharedEntityManager(factory.getObject());
            assertAll(
                    "JPA on " + url,
                    this::everyPropagationModeIsFenced,
                    this::aTenantCanBeSelectedBeforeOrInsideTheFence,
                    this::aFlushThatFailsAtTheCommitStillRaisesTheFence,
                    this::nativeSavepointsWork,
                    nativeRollback::run);
        } finally {
            entities = null;
            factory.destroy();
        }
    }

    private void everyPropagationModeIsFenced() {
        final HeldLock old = takeOver.get();
        final HeldLock held = takeOver.get();
        for (final Propagation mode : Propagation.values()) {
            // Spring itself refuses the other combinations.
            if (mode != Propagation.MANDATORY) {
                assertDeposits(1, mode, () -> depositIn(mode, held));
                assertThrows(LockLostException.class, () -> depositIn(mode, old));
            }
            if (mode != Propagation.NEVER && (mode != Propagation.NESTED || entities == null)) {
                final boolean isSeparate = mode == Propagation.REQUIRES_NEW || mode == Propagation.NOT_SUPPORTED;
                assertDeposits(1, mode, () -> in(Propagation.REQUIRED, () -> depositIn(mode, held)));
                assertDeposits(
                        isSeparate ? 1 : 0, mode, () -> failIn(Propagation.REQUIRED, () -> depositIn(mode, held)));
                assertThrows(LockLostException.class, () -> in(Propagation.REQUIRED, () -> depositIn(mode, old)));
                final Runnable fencedTwice = () -> fenced.run(held, () -> depositIn(mode, held));
                if (isSeparate) {
                    assertThrows(IllegalTransactionStateException.class, fencedTwice::run);
                    assertThrows(
                            IllegalStateException.class,
                            () -> in(Propagation.REQUIRED, () -> {
                                fenced.run(held, this::deposit);
                                depositIn(mode, held);
                            }));
                } else {
                    assertDeposits(1, mode, fencedTwice);
                }
            }
        }
    }

    /** JPA writes at the commit, after the fence's last statement. */
    private void aTenantCanBeSelectedBeforeOrInsideTheFence() throws SQLException {
        final long before = database.execute("SELECT balance FROM north.account");
        final Runnable select = () -> {
            jdbc.execute(database.sqlToSelectSchema("north"));
            jdbc.execute(database.sqlToSelectRole("clerk"));
        };
        final HeldLock old = takeOver.get();
        fenced.run(old, () -> {
            select.run();
            deposit();
        });
        in(Propagation.REQUIRED, () -> {
            select.run();
            fenced.run(takeOver.get(), this::deposit);
            assertEquals("clerk", jdbc.queryForObject("SELECT CURRENT_ROLE", String.class));
        });
        assertRefused(old);
        assertEquals(before + 2, database.execute("SELECT balance FROM north.account"));
    }

    private void aFailedNestedTransactionLeavesTheOuterOneFenced() {
        final HeldLock old = takeOver.get();
        final HeldLock held = takeOver.get();
        final Runnable overdraw = () -> fenced.run(held, () -> jdbc.update("UPDATE account SET balance = 1000"));
        final Runnable batch = () -> {
            deposit();
            failIn(Propagation.NESTED, () -> {
                assertThrows(DataAccessException.class, () -> in(Propagation.NESTED, overdraw));
                fenced.run(held, this::deposit);
            });
            assertThrows(
                    SQLException.class,
                    () -> database.execute(
                            "SELECT 1 FROM fencegate_fences WHERE resource = 'counter' FOR UPDATE NOWAIT"));
            depositIn(Propagation.NESTED, held);
            failIn(Propagation.NESTED, () -> fenced.run(held, this::deposit));
        };
        assertDeposits(2, "batch", () -> in(Propagation.REQUIRED, batch));
        assertRefused(old);
    }

    private void aSavepointDoesNotUndoTheRefusalOfAStaleHolder() {
        final HeldLock old = takeOver.get();
        fenced.run(takeOver.get(), this::deposit);
        assertCannotCommit(() -> {
            deposit();
            assertThrows(LockLostException.class, () -> depositIn(Propagation.NESTED, old));
        });
    }

    private void aFlushThatFailsAtTheCommitStillRaisesTheFence() {
        final HeldLock old = takeOver.get();
        assertCannotCommit(() -> fenced.run(takeOver.get(), () -> entities.find(Account.class, 1).balance = 1000));
        assertRefused(old);
    }

    private void nativeSavepointsWork() {
        final Runnable work = () -> {
            sendNative("SAVEPOINT s");
            sendNative("UPDATE account SET balance = -1");
            sendNative("ROLLBACK TO s");
            deposit();
        };
        assertDeposits(1, "savepoint", () -> fenced.run(takeOver.get(), work));
    }

    private void aNativeRollbackDoesNotLetTheWorkOverwriteItsSuccessor() {
        final Runnable work = () -> {
            sendNative("ROLLBACK");
            CompletableFuture.runAsync(() -> fenced.run(takeOver.get(), this::deposit))
                    .join();
            sendNative("UPDATE account SET balance = -1");
            sendNative("COMMIT");
        };
        assertDeposits(
                1, "successor", () -> assertThrows(RuntimeException.class, () -> fenced.run(takeOver.get(), work)));
    }

    private void theProvidersConnectionCannotEndTheTransaction() {
        final HeldLock old = takeOver.get();
        final HeldLock held = takeOver.get();
        for (final Runnable end : List.<Runnable>of(
                () -> sendNative("ROLLBACK"),
                () -> sendNative("ROLLBACK; UPDATE account SET balance = -1"),
                () -> entities.unwrap(Session.class).doWork(Connection::rollback))) {
            assertCannotCommit(() -> fenced.run(held, () -> {
                deposit();
                final String refusal =
                        assertThrows(PersistenceException.class, end::run).getMessage();
                assertTrue(refusal.contains("must not send ROLLBACK"), refusal);
            }));
        }
        assertRefused(old);
    }

    private void use(final DataSource source, final PlatformTransactionManager transactionManager) {
        manager = transactionManager;
        jdbc = new JdbcTemplate(source);
        fenced = new FencedTransactionTemplate(source, manager);
        fenced.afterSingletonsInstantiated();
    }

    private void in(final Propagation mode, final Runnable work) {
        final TransactionTemplate template = new TransactionTemplate(manager);
        template.setPropagationBehavior(mode.value());
        template.executeWithoutResult(status -> work.run());
    }

    private void failIn(final Propagation mode, final Runnable work) {
        assertThrows(
                ArithmeticException.class,
                () -> in(mode, () -> {
                    work.run();
                    throw new ArithmeticException();
                }));
    }

    /** The first statement makes Spring bind a connection, also where there is no transaction. */
    private void depositIn(final Propagation mode, final HeldLock held) {
        in(mode, () -> {
            jdbc.execute("SELECT 1");
            fenced.run(held, this::deposit);
        });
    }

    private void deposit() {
        if (entities == null) {
            jdbc.update("UPDATE account SET balance = balance + 1");
        } else {
            entities.find(Account.class, 1).balance++;
        }
    }

    private void sendNative(final String sql) {
        entities.createNativeQuery(sql).executeUpdate();
    }

    private void assertRefused(final HeldLock old) {
        final String refusal = assertThrows(LockLostException.class, () -> fenced.run(old, () -> {}))
                .getMessage();
        assertTrue(refusal.contains("the database has the higher token"), refusal);
    }

    private void assertCannotCommit(final Runnable work) {
        assertDeposits(0, "rollback", () -> assertThrows(RuntimeException.class, () -> in(Propagation.REQUIRED, work)));
    }

    private void assertDeposits(final long expected, final Object label, final Runnable transaction) {
        final long before = balance();
        transaction.run();
        assertEquals(expected, balance() - before, label::toString);
    }

    private long balance() {
        return assertDoesNotThrow(() -> database.execute("SELECT balance FROM account"));
    }
}
