package io.fencegate.spring;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.connection.HeldLockSet;
import io.fencegate.client.error.LockLostException;
import io.fencegate.jdbc.FencedTransactions;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testsupport.TestDatabase;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.PostUpdate;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Fenced work in a web request whose entity manager stays open, as Boot's open-in-view keeps it. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class RequestScenarios {
    private final AtomicInteger connectionsOpened = new AtomicInteger();
    private final TestDatabase.Kind kind;

    private TestDatabase database;
    private EmbeddedFencegate servers;
    private FencegateConnection gate;
    private FencegateConnection rival;
    private EntityManagerFactory factory;
    private EntityManager entities;
    private JdbcTemplate jdbc;
    private PlatformTransactionManager manager;
    private FencedTransactionTemplate fenced;

    /** The guarded row. */
    @Entity(name = "cart")
    static class Cart {
        @Id
        private int id;

        private long total;
        private long visits;

        @OneToMany(mappedBy = "cart", cascade = CascadeType.ALL, orphanRemoval = true)
        private List<Item> items = new ArrayList<>();

        private transient Runnable updateListener;

        @PostUpdate
        void onUpdate() {
            if (updateListener != null) {
                updateListener.run();
            }
        }
    }

    /** A row that belongs to a cart. */
    @Entity(name = "item")
    static class Item {
        @Id
        private int id;

        @ManyToOne
        private Cart cart;
    }

    RequestScenarios(final TestDatabase.Kind kind) {
        this.kind = kind;
    }

    @BeforeAll
    void start() throws Exception {
        database = TestDatabase.start(kind);
        database.execute(
                "CREATE TABLE cart (id int PRIMARY KEY, total bigint, visits bigint)",
                "CREATE TABLE item (id int PRIMARY KEY, cart_id int)");
        servers = EmbeddedFencegate.start();
        gate = servers.connect();
        rival = servers.connect();
        final DataSource source = TestDatabase.dataSource(() -> {
            connectionsOpened.incrementAndGet();
            return DriverManager.getConnection(database.url());
        });
        final LocalContainerEntityManagerFactoryBean bean = new LocalContainerEntityManagerFactoryBean();
        bean.setDataSource(source);
        bean.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        bean.setManagedTypes(PersistenceManagedTypes.of(Cart.class.getName(), Item.class.getName()));
        bean.afterPropertiesSet();
        factory = bean.getObject();
        entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
        jdbc = new JdbcTemplate(source);
        manager = new JpaTransactionManager(factory);
        fenced = new FencedTransactionTemplate(source, manager);
        fenced.afterSingletonsInstantiated();
    }

    @AfterAll
    void stop() throws Exception {
        if (database != null) {
            factory.close();
            database.close();
            servers.close();
        }
    }

    @BeforeEach
    void reset() throws Exception {
        database.execute(
                "DELETE FROM item",
                "DELETE FROM cart",
                "INSERT INTO cart VALUES (1, 0, 0)",
                "INSERT INTO item VALUES (1, 1), (2, 1)");
    }

    @AfterEach
    void everyLeaseIsReleased() throws Exception {
        rival.lock("cart").tryAcquire(Duration.ofSeconds(20)).orElseThrow().close();
    }

    @Test
    void entitiesThatTheRequestHasLoadedShowTheLastHoldersCommit() {
        inRequest(() -> {
            final Cart loaded = cart();
            underLock(() -> cart().total += 1);
            asRival("UPDATE cart SET total = total + 100");
            underLock(() -> {
                assertSame(loaded, cart());
                loaded.total += 1;
            });
            assertEquals(2, loaded.items.size());
        });
        assertEquals(102, stored("total"));
    }

    @Test
    void aRequestNeedsOneConnection() {
        final int before = connectionsOpened.get();
        inRequest(() -> {
            cart();
            underLock(() -> cart().total++);
            underLock(() -> cart().total++);
        });
        assertEquals(1, connectionsOpened.get() - before);
        assertEquals(2, stored("total"));
    }

    @Test
    void rowsThatTheLastHolderHasAddedOrDeletedAreSeen() {
        inRequest(() -> {
            assertEquals(2, cart().items.size());
            asRival("DELETE FROM item WHERE id = 1", "INSERT INTO item VALUES (3, 1)");
            underLock(() -> {
                assertNull(entities.find(Item.class, 1));
                assertEquals(
                        List.of(2, 3),
                        cart().items.stream().map(item -> item.id).sorted().toList());
                cart().items.removeIf(item -> item.id == 2);
            });
            assertEquals(3, assertDoesNotThrow(() -> database.execute("SELECT sum(id) FROM item")));
            asRival("DELETE FROM item", "DELETE FROM cart");
            underLock(() -> assertNull(cart()));
        });
    }

    @Test
    void pendingChangesAreStoredUnlessTheyWouldUndoACommit() {
        inRequest(() -> {
            cart().visits = 5;
            final Item added = new Item();
            added.id = 9;
            added.cart = cart();
            cart().items.add(added);
            underLock(() -> cart().total += cart().items.size());
            assertEquals(List.of(3L, 5L), List.of(stored("total"), stored("visits")));

            cart().visits = 6;
            asRival("UPDATE cart SET total = 100");
            assertThrows(ConcurrencyFailureException.class, () -> underLock(() -> {}));
            assertEquals(List.of(100L, 5L), List.of(stored("total"), stored("visits")));
            underLock(() -> cart().total++);
        });
        assertEquals(101, stored("total"));
    }

    @Test
    void aJoinedTransactionSeesTheLastCommitOrIsRefusedForItsSnapshot() {
        final Runnable transaction = () -> in(Propagation.REQUIRED, () -> {
            final Cart loaded = cart();
            if (loaded.total == 0) {
                asRival("UPDATE cart SET total = 100");
            }
            underLock(() -> loaded.total++);
        });
        inRequest(() -> {
            if (kind == TestDatabase.Kind.MARIADB) {
                assertThrows(ConcurrencyFailureException.class, transaction::run);
            }
            transaction.run();
        });
        assertEquals(101, stored("total"));
    }

    @Test
    void aJoinedTransactionCannotOverwriteTheCommitOfAnotherLogin() throws Exception {
        assumeTrue(kind == TestDatabase.Kind.MARIADB, "PostgreSQL always refuses a write that its snapshot outdates");
        final String table = "app.cart";
        final DataSource batch = new DriverManagerDataSource(database.createLogin("batch", table));
        final TransactionTemplate snapshot = new TransactionTemplate(manager);
        snapshot.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
        final List<Runnable> deposits = List.of(
                () -> cart().total++,
                () -> {
                    cart().total++;
                    snapshot.executeWithoutResult(TransactionStatus::flush);
                },
                () -> jdbc.update("UPDATE cart SET total = ?", queried("SELECT total FROM cart") + 1));
        for (final Runnable deposit : deposits) {
            inRequest(() -> assertThrows(
                    ConcurrencyFailureException.class,
                    () -> snapshot.executeWithoutResult(status -> {
                        cart();
                        asRival(batch, "UPDATE " + table + " SET total = total + 100");
                        underLock(deposit);
                    })));
        }
        inRequest(() -> {
            cart();
            final String mode = "SELECT @@innodb_snapshot_isolation";
            final long before = snapshot.execute(status -> queried(mode));
            snapshot.executeWithoutResult(status -> {
                queried("SELECT total FROM cart");
                underLock(() -> cart().total++);
            });
            assertEquals(before, (long) snapshot.execute(status -> queried(mode)));
        });
        assertEquals(301, stored("total"));
    }

    @Test
    void eachLockOfASetFencesTheTransaction() throws Exception {
        try (HeldLockSet held = gate.lockAll(Set.of("cart", "stock")).acquire()) {
            inRequest(() -> fenced.run(held, () -> cart().total++));
            servers.expireLease("stock");
            try (HeldLock successor = rival.lock("stock").acquire()) {
                fenced.run(successor, () -> {});
            }
            assertThrows(LockLostException.class, () -> fenced.run(held, () -> cart().total++));
        }
        assertEquals(1, stored("total"));
    }

    @ParameterizedTest
    @EnumSource(names = {"REQUIRES_NEW", "NOT_SUPPORTED"})
    void workCannotLeaveItsTransaction(final Propagation mode) {
        inRequest(() -> underLock(() -> {
            assertThrows(IllegalTransactionStateException.class, () -> in(mode, this::addVisit));
            cart().total++;
        }));
        assertEquals(List.of(1L, 0L), List.of(stored("total"), stored("visits")));
    }

    @Test
    void workCanUseAnotherManagerOnlyThroughItsTemplate() throws Exception {
        final DataSource other = new DriverManagerDataSource(database.createSchema("archive"));
        final PlatformTransactionManager otherManager = new JdbcTransactionManager(other);
        final FencedTransactionTemplate archive = new FencedTransactionTemplate(other, otherManager);
        archive.afterSingletonsInstantiated();
        try (HeldLock held = gate.lock("cart").acquire()) {
            fenced.run(held, () -> {
                archive.run(held, this::addVisit);
                assertThrows(
                        IllegalTransactionStateException.class,
                        () -> new TransactionTemplate(otherManager).executeWithoutResult(status -> addVisit()));
                assertThrows(IllegalStateException.class, () -> FencedTransactions.run(other, held, none -> {}));
            });
            assertThrows(
                    IllegalStateException.class,
                    () -> FencedTransactions.run(other, held, outer -> fenced.run(held, this::addVisit)));
        }
        assertEquals(1, stored("visits"));
    }

    /** The lock is released before the transaction commits. */
    @ParameterizedTest
    @CsvSource({
        "JPA, afterCommit, REQUIRES_NEW", "JPA, afterCompletion, REQUIRES_NEW",
        "JPA, afterCommit,", "JPA, afterCompletion,",
        "JDBC, afterCommit, REQUIRES_NEW", "JDBC, afterCompletion, REQUIRES_NEW",
        "JDBC, afterCommit,", "JDBC, afterCompletion,"
    })
    void theWorksCallbacksAreFenced(final String managerKind, final String phase, final Propagation mode) {
        final PlatformTransactionManager chosen =
                "JPA".equals(managerKind) ? manager : new JdbcTransactionManager(jdbc.getDataSource());
        final FencedTransactionTemplate template = new FencedTransactionTemplate(jdbc.getDataSource(), chosen);
        final Runnable write = mode == null ? this::addVisit : () -> in(chosen, mode, this::addVisit);
        final AtomicReference<Throwable> outcome = new AtomicReference<>();
        final Runnable callback = () -> outcome.set(assertThrows(RuntimeException.class, () -> {
            write.run();
            assertFalse(rival.lock("cart").tryLock());
            servers.expireLease("cart");
            asRival("UPDATE cart SET total = 100");
            write.run();
        }));
        inRequest(() -> in(chosen, Propagation.REQUIRED, () -> {
            try (HeldLock held = assertDoesNotThrow(() -> gate.lock("cart").acquire())) {
                template.run(held, () -> register(phase, callback));
            }
        }));
        assertInstanceOf(LockLostException.class, outcome.get());
        assertEquals(List.of(100L, 1L), List.of(stored("total"), stored("visits")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCallbackThatTheFinalFlushRegistersIsFenced(final boolean isJoined) {
        final Runnable callback = () -> {
            servers.expireLease("cart");
            asRival("UPDATE cart SET total = 100");
            addVisit();
        };
        final Runnable work = () -> underLock(() -> {
            cart().total++;
            cart().updateListener = () -> register("afterCommit", callback);
        });
        assertThrows(LockLostException.class, isJoined ? () -> in(Propagation.REQUIRED, work) : work::run);
        assertEquals(List.of(100L, 0L), List.of(stored("total"), stored("visits")));
    }

    @ParameterizedTest
    @CsvSource({
        "afterCommit, REQUIRES_NEW",
        "afterCompletion, REQUIRES_NEW",
        "afterCommit, REQUIRED",
        "afterCompletion, REQUIRED"
    })
    void aCallbackCanCallTheTemplateItself(final String phase, final Propagation mode) throws Exception {
        final PlatformTransactionManager plain = new JdbcTransactionManager(jdbc.getDataSource());
        final FencedTransactionTemplate template = new FencedTransactionTemplate(jdbc.getDataSource(), plain);
        try (HeldLock held = gate.lock("cart").acquire()) {
            template.run(held, () -> register(phase, () -> in(plain, mode, () -> template.run(held, this::addVisit))));
        }
        assertEquals(1, stored("visits"));
        assertTrue(TransactionSynchronizationManager.getResourceMap().isEmpty());
    }

    private static void register(final String phase, final Runnable callback) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                if ("afterCommit".equals(phase)) {
                    callback.run();
                }
            }

            @Override
            public void afterCompletion(final int status) {
                if ("afterCompletion".equals(phase)) {
                    callback.run();
                }
            }
        });
    }

    /** Does what Spring's {@code OpenEntityManagerInViewInterceptor} does. */
    private void inRequest(final Runnable handler) {
        try (EntityManager open = factory.createEntityManager()) {
            TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(open));
            handler.run();
        } finally {
            TransactionSynchronizationManager.unbindResource(factory);
        }
        assertTrue(TransactionSynchronizationManager.getResourceMap().isEmpty());
    }

    private void underLock(final Runnable work) {
        try (HeldLock held = assertDoesNotThrow(() -> gate.lock("cart").acquire())) {
            fenced.run(held, work);
        }
    }

    private void asRival(final String... statements) {
        asRival(jdbc.getDataSource(), statements);
    }

    private void asRival(final DataSource source, final String... statements) {
        CompletableFuture.runAsync(() -> assertDoesNotThrow(() -> {
                    try (HeldLock held = rival.lock("cart").acquire()) {
                        FencedTransactions.run(
                                source, held, connection -> TestDatabase.execute(connection, statements));
                    }
                }))
                .join();
    }

    private void in(final Propagation mode, final Runnable work) {
        in(manager, mode, work);
    }

    private static void in(final PlatformTransactionManager chosen, final Propagation mode, final Runnable work) {
        final TransactionTemplate template = new TransactionTemplate(chosen);
        template.setPropagationBehavior(mode.value());
        template.executeWithoutResult(status -> work.run());
    }

    private Cart cart() {
        return entities.find(Cart.class, 1);
    }

    private void addVisit() {
        jdbc.update("UPDATE cart SET visits = visits + 1");
    }

    private long queried(final String sql) {
        return jdbc.queryForObject(sql, Long.class);
    }

    private long stored(final String column) {
        return assertDoesNotThrow(() -> database.execute("SELECT " + column + " FROM cart"));
    }
}
