package io.fencegate.jdbc;

import static io.fencegate.testsupport.TestDatabase.execute;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.connection.HeldLockSet;
import io.fencegate.client.error.LockLostException;
import io.fencegate.jdbc.internal.Claim;
import io.fencegate.jdbc.internal.FenceTable;
import io.fencegate.jdbc.internal.TransactionFence;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testsupport.Await;
import io.fencegate.testsupport.TestDatabase;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import javax.sql.XAConnection;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.xa.PGXADataSource;

/** Fenced transactions on real servers. A stale holder has not noticed the end of its lease. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class FencedTransactionScenarios {
    private static final int SERIALIZABLE = Connection.TRANSACTION_SERIALIZABLE;

    private final Queue<HeldLock> holders = new ConcurrentLinkedQueue<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final TestDatabase.Kind kind;

    private TestDatabase database;
    private EmbeddedFencegate servers;
    private FencegateConnection oldGate;
    private FencegateConnection newGate;

    FencedTransactionScenarios(final TestDatabase.Kind kind) {
        this.kind = kind;
    }

    @BeforeAll
    void start() throws Exception {
        database = TestDatabase.start(kind);
        servers = EmbeddedFencegate.start();
        oldGate = servers.connect();
        newGate = servers.connect();
        // The first transaction creates the table of fences, and so has more steps.
        assertEquals(1, increment(plain(SERIALIZABLE), acquire(oldGate, newCounter())));
    }

    @AfterAll
    void stop() throws Exception {
        threads.shutdownNow();
        if (database != null) {
            database.close();
            servers.close();
        }
    }

    @ParameterizedTest
    @ValueSource(
            ints = {
                Connection.TRANSACTION_READ_UNCOMMITTED,
                Connection.TRANSACTION_READ_COMMITTED,
                Connection.TRANSACTION_REPEATABLE_READ,
                SERIALIZABLE
            })
    @Tag("full")
    void aHolderThatIsPausedAtAnyStepLosesNoUpdateAndBlocksNobody(final int level) throws Exception {
        final AtomicInteger steps = new AtomicInteger();
        increment(pausing(level, steps, () -> null), acquire(oldGate, newCounter()));
        final List<Future<Boolean>> runs = new ArrayList<>();
        for (int step = 1; step <= -steps.get(); step++) {
            final AtomicInteger countdown = new AtomicInteger(step);
            runs.add(threads.submit(() -> commitsDespiteAPause(level, countdown)));
        }
        final List<Boolean> commits = new ArrayList<>();
        for (final Future<Boolean> run : runs) {
            commits.add(run.get());
        }
        // Only a pause after its commit leaves the old holder's update.
        assertEquals(commits.stream().sorted().toList(), commits);
        assertFalse(commits.get(0));
        assertTrue(commits.get(commits.size() - 1));
    }

    private boolean commitsDespiteAPause(final int level, final AtomicInteger countdown) throws Exception {
        final String name = newCounter();
        final HeldLock old = acquire(oldGate, name);
        final AtomicReference<Future<Long>> successor = new AtomicReference<>();
        final Callable<Long> pause = () -> {
            successor.set(threads.submit(() -> increment(plain(level), takeOver(name))));
            return successor.get().get();
        };
        boolean hasCommitted = true;
        try {
            increment(pausing(level, countdown, pause), old);
        } catch (final LockLostException | SQLException refused) {
            hasCommitted = false;
        }
        assertEquals(hasCommitted ? 2 : 1, successor.get().get());
        assertEquals(hasCommitted ? 2 : 1, database.execute("SELECT n FROM " + name));
        assertThrows(LockLostException.class, () -> increment(plain(level), old));
        return hasCommitted;
    }

    @ParameterizedTest
    @ValueSource(
            ints = {
                Connection.TRANSACTION_READ_UNCOMMITTED,
                Connection.TRANSACTION_READ_COMMITTED,
                Connection.TRANSACTION_REPEATABLE_READ,
                SERIALIZABLE
            })
    void aSuccessorThatWaitsSeesTheLastCommit(final int level) throws Exception {
        final String name = newCounter();
        final AtomicInteger steps = new AtomicInteger();
        final AtomicReference<Future<Long>> successor = new AtomicReference<>();
        final Connection connection = plain(level).getConnection();
        final AtomicBoolean hasWorked = new AtomicBoolean();
        final Interceptor beforeCommit = method -> {
            if ("commit".equals(method) && hasWorked.getAndSet(false)) {
                successor.set(threads.submit(() -> increment(pausing(level, steps, () -> null), takeOver(name))));
                Await.until(() -> steps.get() < -8);
            }
            return true;
        };
        FencedTransactions.run(
                TestDatabase.dataSource(() -> intercepted(connection, beforeCommit)), acquire(oldGate, name), work -> {
                    execute(work, "UPDATE " + name + " SET n = 10");
                    hasWorked.set(true);
                });
        assertEquals(11, successor.get().get());
    }

    @Test
    void loginsWithTablesOfTheirOwnFenceEachOther() throws Exception {
        final String name = newCounter();
        final String table = (kind == TestDatabase.Kind.POSTGRESQL ? "public." : "app.") + name;
        final DataSource web = login("web", table);
        final DataSource batch = login("batch", table);
        final FencedTransactions.Work add = connection -> execute(connection, "UPDATE " + table + " SET n = n + 1");
        final HeldLock old = acquire(oldGate, name);
        FencedTransactions.run(batch, old, add);

        assertThrows(
                LockLostException.class,
                () -> FencedTransactions.run(batch, old, connection -> {
                    final long seen = execute(connection, "SELECT n FROM " + table);
                    onAnotherThread(() -> FencedTransactions.call(
                            web, takeOver(name), own -> execute(own, "UPDATE " + table + " SET n = n + 10")));
                    execute(connection, "UPDATE " + table + " SET n = " + (seen + 1));
                }));
        assertThrows(LockLostException.class, () -> FencedTransactions.run(batch, old, add));
        assertEquals(11, database.execute("SELECT n FROM " + name));

        try (Connection paused = batch.getConnection()) {
            paused.setAutoCommit(false);
            final TransactionFence fence = new TransactionFence(FenceTable.of(paused), new Claim(takeOverAgain(name)));
            fence.enter();
            fence.prepareCommit();
            final HeldLock successor = takeOverAgain(name);
            assertThrows(SQLTransientException.class, () -> FencedTransactions.run(web, successor, add));
            paused.commit();
            fence.exit(true);
            FencedTransactions.run(web, successor, add);
        }
        assertEquals(12, database.execute("SELECT n FROM " + name));
    }

    /** A JTA transaction prepares all its branches before it commits any. */
    @Test
    void oneThreadCommitsWithTwoTablesOfOneServer() throws Exception {
        final HeldLock held = acquire(oldGate, newCounter());
        try (Connection first = plain(SERIALIZABLE).getConnection();
                Connection second = DriverManager.getConnection(database.createSchema("branch"))) {
            final List<TransactionFence> fences = new ArrayList<>();
            for (final Connection branch : List.of(first, second)) {
                final FenceTable table = FenceTable.of(branch);
                table.create();
                branch.setAutoCommit(false);
                final TransactionFence fence = new TransactionFence(table, new Claim(held));
                fences.add(fence);
                fence.enter();
                fence.prepareCommit();
            }
            execute(first, "UPDATE " + held.name() + " SET n = 7");
            first.commit();
            second.commit();
            fences.forEach(fence -> fence.exit(true));
        }
        assertEquals(8, increment(plain(SERIALIZABLE), takeOver(held.name())));
    }

    @Test
    void anotherDeploymentsWorkUnderTheSameNameIsNotDisturbed() throws Exception {
        final String url = database.createSchema("staging");
        final HeldLock held = acquire(oldGate, newCounter());
        try (EmbeddedFencegate staging = EmbeddedFencegate.start()) {
            final HeldLock namesake = acquire(staging.connect(), held.name());
            final DataSource other = TestDatabase.dataSource(() -> DriverManager.getConnection(url));
            FencedTransactions.run(plain(SERIALIZABLE), held, connection -> {
                onAnotherThread(() -> FencedTransactions.call(other, namesake, own -> execute(own, "SELECT 1")));
                execute(connection, "UPDATE " + held.name() + " SET n = 7");
            });
        }
        assertEquals(7, database.execute("SELECT n FROM " + held.name()));
    }

    @Test
    void aLockSetFencesOneTransactionAndNestedCallsAreRefused() throws Exception {
        final List<String> names = List.of(newCounter(), newCounter());
        final DataSource source = plain(SERIALIZABLE);
        final String sum = "SELECT a.n + b.n FROM " + names.get(0) + " a, " + names.get(1) + " b";
        final FencedTransactions.Work addToBoth = connection -> {
            for (final String name : names) {
                execute(connection, "UPDATE " + name + " SET n = n + 1");
            }
        };
        final List<HeldLock> old = List.of(acquire(oldGate, names.get(0)), acquire(oldGate, names.get(1)));
        final HeldLock unrelated = acquire(oldGate, newCounter());
        names.forEach(servers::expireLease);
        try (HeldLockSet held = newGate.lockAll(names).acquire()) {
            final IllegalStateException nested = assertThrows(
                    IllegalStateException.class,
                    () -> FencedTransactions.run(source, held, connection -> {
                        addToBoth.run(connection);
                        FencedTransactions.run(source, unrelated, addToBoth);
                    }));
            assertTrue(nested.getMessage().contains("lockAll"), nested::getMessage);
            assertEquals(0, database.execute(sum));
            for (final HeldLock stale : old) {
                assertThrows(LockLostException.class, () -> increment(source, stale));
            }

            FencedTransactions.run(source, held, addToBoth);
            assertEquals(2, database.execute(sum));

            increment(source, takeOverAgain(held.locks().get(1).name()));
            assertThrows(LockLostException.class, () -> FencedTransactions.run(source, held, addToBoth));
            assertEquals(3, database.execute(sum));
        }
    }

    @Test
    void aHoldersOwnTransactionsRunInTurnHoweverLongTheyTake() throws Exception {
        final String name = newCounter();
        final HeldLock held = acquire(oldGate, name);
        final AtomicInteger steps = new AtomicInteger();
        final Future<Long> second = FencedTransactions.call(plain(SERIALIZABLE), held, connection -> {
            final Future<Long> waiting =
                    threads.submit(() -> increment(pausing(SERIALIZABLE, steps, () -> null), held));
            // That is longer than a successor waits.
            Await.until(() -> steps.get() < -150);
            execute(connection, "UPDATE " + name + " SET n = 10");
            assertThrows(IllegalStateException.class, () -> increment(plain(SERIALIZABLE), held));
            return waiting;
        });
        assertEquals(11, second.get());
    }

    @Test
    void failedWorkIsRolledBackAndTheFenceStaysRaised() throws Exception {
        final String name = newCounter();
        final HeldLock old = acquire(oldGate, name);
        final HeldLock held = takeOver(name);
        for (final FencedTransactions.Work end : List.<FencedTransactions.Work>of(
                Connection::commit,
                connection -> connection.setAutoCommit(true),
                connection -> execute(connection, "ROLLBACK", "UPDATE " + name + " SET n = 6"),
                connection -> execute(connection, "SELECT n FROM missing"))) {
            assertThrows(
                    SQLException.class,
                    () -> FencedTransactions.run(plain(SERIALIZABLE), held, connection -> {
                        execute(connection, "UPDATE " + name + " SET n = 5");
                        end.run(connection);
                    }));
        }
        assertThrows(LockLostException.class, () -> increment(plain(SERIALIZABLE), old));
        assertEquals(1, increment(plain(SERIALIZABLE), held));
    }

    @Test
    void workThatCommitsInSqlDoesNotEscapeTheFence() throws Exception {
        final String name = newCounter();
        final AtomicInteger successors = new AtomicInteger();
        assertThrows(
                SQLException.class,
                () -> FencedTransactions.run(plain(SERIALIZABLE), acquire(oldGate, name), connection -> {
                    execute(connection, "COMMIT");
                    Await.until(() -> threads.submit(() -> increment(plain(SERIALIZABLE), takeOver(name)))
                                    .get()
                            == successors.incrementAndGet());
                    execute(connection, "UPDATE " + name + " SET n = -1", "COMMIT");
                }));
        assertEquals(successors.get(), database.execute("SELECT n FROM " + name));
    }

    @Test
    void workThatEndsItsTransactionInAnyWayDoesNotOverwriteItsSuccessor() throws Exception {
        final List<FencedTransactions.Work> ends = new ArrayList<>(
                List.of(Connection::rollback, Connection::commit, connection -> connection.setAutoCommit(true)));
        final List<String> scripts =
                new ArrayList<>(List.of("ROLLBACK", "ROLLBACK AND CHAIN", "COMMIT", "COMMIT AND CHAIN"));
        if (kind == TestDatabase.Kind.POSTGRESQL) {
            scripts.addAll(List.of("SELECT 1; ABORT; BEGIN", "SELECT 1 / 0", "PREPARE TRANSACTION 'p'"));
        } else {
            database.execute("CREATE PROCEDURE undo_all() ROLLBACK");
            scripts.addAll(List.of("CALL undo_all()", "SET autocommit = 1", "BEGIN", "CREATE TABLE implicit (n int)"));
        }
        scripts.forEach(sql -> ends.add(connection -> execute(connection, sql)));
        final List<Callable<Long>> runs = new ArrayList<>();
        ends.forEach(end -> runs.add(() -> countAfterALateWrite(end)));
        for (final Future<Long> run : threads.invokeAll(runs)) {
            assertEquals(1, run.get());
        }
    }

    /** The work bypasses the guard, as a JPA provider does. */
    private long countAfterALateWrite(final FencedTransactions.Work end) throws Exception {
        final String name = newCounter();
        final Connection connection = plain(SERIALIZABLE).getConnection();
        assertThrows(
                SQLException.class,
                () -> FencedTransactions.run(
                        TestDatabase.dataSource(() -> connection), acquire(oldGate, name), guarded -> {
                            try {
                                end.run(connection);
                            } catch (final SQLException swallowed) {
                                execute(connection, "ROLLBACK");
                            }
                            onAnotherThread(() -> increment(plain(SERIALIZABLE), takeOver(name)));
                            execute(connection, "BEGIN", "UPDATE " + name + " SET n = -1", "COMMIT");
                        }));
        return database.execute("SELECT n FROM " + name);
    }

    @Test
    void sqlThatWouldEndTheLocksIsRefusedAndSavepointsWork() throws Exception {
        final HeldLock held = acquire(oldGate, newCounter());
        final String update = "UPDATE " + held.name() + " SET n = n + 5";
        final String sql = kind == TestDatabase.Kind.POSTGRESQL ? "SELECT 1; ROLLBACK" : "DO RELEASE_ALL_LOCKS()";
        assertThrows(
                SQLException.class,
                () -> FencedTransactions.run(plain(SERIALIZABLE), held, connection -> {
                    execute(connection, update);
                    assertThrows(SQLException.class, () -> execute(connection, sql));
                    assertThrows(SQLException.class, () -> connection.prepareStatement(sql));
                    assertThrows(
                            SQLException.class,
                            () -> connection.createStatement().addBatch(sql));
                    assertThrows(
                            SQLException.class, connection.createStatement().getConnection()::rollback);
                }));
        FencedTransactions.run(
                plain(SERIALIZABLE),
                held,
                connection -> execute(connection, update, "SAVEPOINT s", update, "ROLLBACK TO s"));
        assertEquals(6, increment(plain(SERIALIZABLE), held));
    }

    @Test
    void everyInterfaceOfTheDriversConnectionIsGuarded() throws Exception {
        FencedTransactions.run(plain(SERIALIZABLE), acquire(oldGate, newCounter()), connection -> {
            final Statement statement = connection.createStatement();
            assertEquals(statement, statement.executeQuery("SELECT 1").getStatement());
            for (final Connection reached : List.of(
                    connection.unwrap(Connection.class),
                    connection.getMetaData().getConnection(),
                    statement.unwrap(Statement.class).getConnection())) {
                assertThrows(SQLException.class, reached::rollback);
            }
            try (Connection driver = DriverManager.getConnection(database.url())) {
                for (final Class<?> type : driver.getClass().getInterfaces()) {
                    assertTrue(type.isInstance(connection.unwrap(type)));
                }
            }
        });
    }

    @Test
    void theDriversClassIsAvailable() throws Exception {
        final HeldLock held = acquire(oldGate, newCounter());
        try (Connection driver = DriverManager.getConnection(database.url())) {
            final Class<?> type = driver.getClass();
            FencedTransactions.run(plain(SERIALIZABLE), held, connection -> {
                assertTrue(connection.isWrapperFor(type));
                assertEquals(type, connection.unwrap(type).getClass());
            });
        }
    }

    @Test
    void underJtaOnlyTheManagerEndsTheTransaction() throws Exception {
        assumeTrue(kind == TestDatabase.Kind.POSTGRESQL, "MariaDB's named locks always belong to the session");
        final PGXADataSource source = new PGXADataSource();
        source.setUrl(database.url());
        final XAConnection pooled = source.getXAConnection();
        try (Connection connection = pooled.getConnection();
                Statement earlier = connection.createStatement()) {
            connection.setAutoCommit(false);
            final TransactionFence fence =
                    new TransactionFence(FenceTable.of(connection, false), new Claim(acquire(oldGate, newCounter())));
            fence.enter();
            assertThrows(SQLException.class, () -> earlier.execute("SELECT 1; ROLLBACK"));
            earlier.addBatch("ROLLBACK");
            assertThrows(SQLException.class, earlier::executeBatch);
            assertThrows(SQLException.class, fence::prepareCommit);
            // The manager's timeout.
            threads.submit(() -> earlier.execute("ROLLBACK")).get();
            fence.exit(false);
            assertEquals(1, execute(connection, "ROLLBACK", "SELECT 1"));
        } finally {
            pooled.close();
        }
    }

    @Test
    void aPreparedTransactionIsReportedInsteadOfAwaited() throws Exception {
        assumeTrue(kind == TestDatabase.Kind.POSTGRESQL, "MariaDB's named locks always belong to the session");
        database.createSchema("doubt");
        database.execute("CREATE TABLE doubt.orders (n int)");
        database.createRole("preparer", "doubt", "orders");
        final HeldLock old = acquire(oldGate, newCounter());
        try (Connection connection = DriverManager.getConnection(database.url())) {
            connection.setAutoCommit(false);
            final TransactionFence fence = new TransactionFence(FenceTable.of(connection), new Claim(old));
            fence.enter();
            fence.prepareCommit();
            fence.beforeCompletion();
            execute(connection, "SET LOCAL ROLE preparer", "PREPARE TRANSACTION 'doubt'");
            fence.exit(true);
        }
        final HeldLock held = takeOver(old.name());
        try {
            // Only the role that has prepared it may finish it.
            assertThrows(SQLException.class, () -> database.execute("COMMIT PREPARED 'doubt'"));
            final SQLException refusal = assertThrows(SQLException.class, () -> increment(plain(SERIALIZABLE), held));
            assertTrue(refusal.getMessage().contains("pg_prepared_xacts"), refusal::getMessage);
        } finally {
            database.execute("SET ROLE preparer", "ROLLBACK PREPARED 'doubt'", "RESET ROLE");
        }
        assertEquals(1, increment(plain(SERIALIZABLE), held));
    }

    @Test
    void immediateConstraintsNeitherFailTheWorkNorLetItCommit() throws Exception {
        assumeTrue(kind == TestDatabase.Kind.POSTGRESQL, "MariaDB defers no constraints");
        final HeldLock held = acquire(oldGate, newCounter());
        final String sql = "SET CONSTRAINTS ALL IMMEDIATE; UPDATE " + held.name() + " SET n = n + 1";
        FencedTransactions.run(plain(SERIALIZABLE), held, connection -> execute(connection, sql));

        final Connection unguarded = plain(SERIALIZABLE).getConnection();
        final DataSource source = TestDatabase.dataSource(() -> unguarded);
        final SQLException refusal = assertThrows(
                SQLException.class,
                () -> FencedTransactions.run(source, held, guarded -> execute(unguarded, sql, "COMMIT")));
        assertTrue(refusal.getMessage().contains("must not commit"), refusal::getMessage);
        assertEquals(2, increment(plain(SERIALIZABLE), held));
    }

    @Test
    void aSchemaOrRoleThatStaysOnAPooledConnectionDoesNotSplitTheFence() throws Exception {
        database.createSchema("north");
        database.execute("CREATE TABLE north.orders (n int)");
        database.createRole("clerk", "north", "orders");
        for (final String choice : List.of(database.sqlToSelectSchema("north"), database.sqlToSelectRole("clerk"))) {
            final String forSession = choice.replace("LOCAL ", "");
            try (Connection pooled = DriverManager.getConnection(database.url())) {
                final DataSource pool =
                        TestDatabase.dataSource(() -> intercepted(pooled, method -> !"close".equals(method)));
                final HeldLock old = acquire(oldGate, newCounter());
                FencedTransactions.run(pool, old, connection -> execute(connection, forSession));
                final HeldLock held = takeOver(old.name());
                increment(plain(SERIALIZABLE), held);

                final FencedTransactions.Work order =
                        connection -> execute(connection, "INSERT INTO north.orders VALUES (1)");
                assertThrows(LockLostException.class, () -> FencedTransactions.run(pool, old, order));
                FencedTransactions.run(pool, held, order);
            }
        }
        assertEquals(2, database.execute("SELECT count(*) FROM north.orders"));
    }

    @Test
    void aJoinedTransactionLeavesNoRoomForASecondTable() throws Exception {
        database.createSchema("routed");
        final HeldLock held = acquire(oldGate, newCounter());
        increment(plain(SERIALIZABLE), held);
        final DataSource tenant = selecting("routed");
        try (Connection joined = tenant.getConnection()) {
            joined.setAutoCommit(false);
            FenceTable.of(joined).createThrough(tenant);
        }
        assertEquals(
                held.token(),
                database.execute("SELECT token FROM routed.fencegate_fences WHERE resource = '" + held.name() + "'"));
    }

    @Test
    void aJoinedTransactionIsRefusedIfItsSchemaGetsFencesMeanwhile() throws Exception {
        final String url = database.createSchema("west");
        final HeldLock old = acquire(oldGate, newCounter());
        increment(plain(SERIALIZABLE), old);
        try (Connection joined = DriverManager.getConnection(database.url());
                Connection other = DriverManager.getConnection(url)) {
            joined.setAutoCommit(false);
            execute(joined, database.sqlToSelectSchema("west"));
            final TransactionFence fence = new TransactionFence(FenceTable.of(joined), new Claim(old));
            try {
                fence.enter();
                FenceTable.of(other).create();
                final SQLException refusal = assertThrows(SQLException.class, fence::prepareCommit);
                assertTrue(refusal.getMessage().contains("if that table is new"), refusal::getMessage);
            } finally {
                fence.exit(false);
            }
        }
    }

    @Test
    void aNewTableRefusesAStaleHolder() throws Exception {
        final String url = database.createSchema("migrated");
        final HeldLock old = acquire(oldGate, newCounter());
        final HeldLock held = takeOver(old.name());
        increment(plain(SERIALIZABLE), held);
        migrate(url);

        for (final DataSource tenant :
                List.of(selecting("migrated"), TestDatabase.dataSource(() -> DriverManager.getConnection(url)))) {
            assertThrows(LockLostException.class, () -> FencedTransactions.run(tenant, old, none -> {}));
        }
        // The default table may belong to another deployment, so its tokens do not count.
        database.execute("UPDATE fencegate_fences SET token = token + 1 WHERE resource = '" + held.name() + "'");
        FencedTransactions.run(selecting("migrated"), held, none -> {});
        assertEquals(held.token(), database.execute("SELECT token FROM migrated.fencegate_fences"));
    }

    @Test
    void aNewTableAwaitsATransactionThatIsAboutToCommitInTheOldOne() throws Exception {
        final String url = database.createSchema("late");
        assertMigrationAwaitsAPausedCommit(url, selecting("late"));
        if (kind == TestDatabase.Kind.POSTGRESQL) {
            final String first = database.createSchema("first_on_path");
            assertMigrationAwaitsAPausedCommit(
                    first, TestDatabase.dataSource(() -> DriverManager.getConnection(first + ",public")));
        }
    }

    private void assertMigrationAwaitsAPausedCommit(final String url, final DataSource tenant) throws Exception {
        final HeldLock held;
        final HeldLock old = acquire(oldGate, newCounter());
        try (Connection joined = tenant.getConnection()) {
            joined.setAutoCommit(false);
            final TransactionFence fence = new TransactionFence(FenceTable.of(joined), new Claim(old));
            try {
                fence.enter();
                fence.prepareCommit();
                migrate(url);
                held = takeOver(old.name());
                assertThrows(SQLTransientException.class, () -> FencedTransactions.run(tenant, held, none -> {}));
                joined.commit();
            } finally {
                fence.exit(false);
            }
            FencedTransactions.run(tenant, held, none -> {});
        }
    }

    @Test
    void aNewTableThatReplacesTheViewFailsRunningWork() throws Exception {
        final String url = database.createSchema("replaced");
        final HeldLock held = acquire(oldGate, newCounter());
        final SQLException refusal = assertThrows(
                SQLException.class,
                () -> FencedTransactions.run(selecting("replaced"), held, connection -> {
                    database.execute("DROP VIEW replaced.fencegate_fences");
                    migrate(url);
                }));
        assertTrue(refusal.getMessage().contains("if that table is new"), refusal::getMessage);
    }

    @Test
    void aNewTableDoesNotWaitForItsOwnThread() throws Exception {
        migrate(database.createSchema("nested"));
        final HeldLock held = acquire(oldGate, newCounter());
        final DataSource otherUrl =
                TestDatabase.dataSource(() -> DriverManager.getConnection(database.url() + "&connectTimeout=20000"));
        try (Connection joined = otherUrl.getConnection()) {
            joined.setAutoCommit(false);
            final TransactionFence fence = new TransactionFence(FenceTable.of(joined), new Claim(held));
            try {
                fence.enter();
                FencedTransactions.run(selecting("nested"), held, none -> {});
            } finally {
                fence.exit(false);
            }
        }
        assertEquals(held.token(), database.execute("SELECT token FROM nested.fencegate_fences"));
    }

    @Test
    void aJoinedFirstUseDoesNotBlockItsThreadInTheShadowedTable() throws Exception {
        migrate(database.createSchema("enclosing"));
        final HeldLock held = acquire(oldGate, newCounter());
        final DataSource otherUrl =
                TestDatabase.dataSource(() -> DriverManager.getConnection(database.url() + "&connectTimeout=20000"));
        try (Connection joined = selecting("enclosing").getConnection()) {
            joined.setAutoCommit(false);
            final TransactionFence fence = new TransactionFence(FenceTable.of(joined), new Claim(held));
            try {
                fence.enter();
                if (kind == TestDatabase.Kind.POSTGRESQL) {
                    assertEquals(1, increment(otherUrl, held));
                } else {
                    assertThrows(IllegalStateException.class, () -> increment(otherUrl, held));
                }
            } finally {
                fence.exit(false);
            }
        }
    }

    @Test
    void workThatSelectsASchemaWithFencesOfItsOwnIsRefused() throws Exception {
        final String url = database.createSchema("south");
        database.execute("CREATE TABLE south.orders (n int)");
        final HeldLock old = acquire(oldGate, newCounter());
        increment(plain(SERIALIZABLE), old);
        FencedTransactions.run(
                TestDatabase.dataSource(() -> DriverManager.getConnection(url)), takeOver(old.name()), none -> {});

        final FencedTransactions.Work order =
                connection -> execute(connection, database.sqlToSelectSchema("south"), "INSERT INTO orders VALUES (1)");
        final SQLException refusal =
                assertThrows(SQLException.class, () -> FencedTransactions.run(plain(SERIALIZABLE), old, order));
        assertTrue(refusal.getMessage().contains("Select the schema before"), refusal::getMessage);
        assertEquals(0, database.execute("SELECT count(*) FROM south.orders"));
    }

    @Test
    void workThatFreesTheSessionsLocksDoesNotOverwriteItsSuccessor() throws Exception {
        final String name = newCounter();
        final boolean isPostgres = kind == TestDatabase.Kind.POSTGRESQL;
        database.execute("CREATE PROCEDURE unlock_all() "
                + (isPostgres ? "LANGUAGE sql AS 'SELECT pg_advisory_unlock_all()'" : "DO RELEASE_ALL_LOCKS()"));
        final HeldLock old = acquire(oldGate, name);
        assertThrows(
                SQLException.class,
                () -> FencedTransactions.run(plain(SERIALIZABLE), old, guarded -> {
                    final Connection connection = guarded.unwrap(Connection.class);
                    execute(connection, isPostgres ? "SELECT 1" : "SET autocommit = 1", "CALL unlock_all()");
                    if (isPostgres) {
                        assertThrows(SQLException.class, () -> execute(connection, "ROLLBACK"));
                    }
                    onAnotherThread(() -> increment(plain(SERIALIZABLE), takeOver(name)));
                    execute(connection, "UPDATE " + name + " SET n = -1", "COMMIT");
                }));
        assertEquals(1, database.execute("SELECT n FROM " + name));
    }

    @Test
    void failedWorkLeavesThePoolsNextUserNothingToCommit() throws Exception {
        final String name = newCounter();
        try (Connection pooled = DriverManager.getConnection(database.url())) {
            final DataSource pool =
                    TestDatabase.dataSource(() -> intercepted(pooled, method -> !"close".equals(method)));
            assertThrows(
                    ArithmeticException.class,
                    () -> FencedTransactions.run(pool, acquire(oldGate, name), guarded -> {
                        pooled.rollback();
                        pooled.setAutoCommit(true);
                        execute(pooled, "BEGIN", "UPDATE " + name + " SET n = 9");
                        throw new ArithmeticException();
                    }));
            FencedTransactions.run(plain(SERIALIZABLE), takeOver(name), none -> {});
            assertEquals(0, execute(pooled, "COMMIT", "SELECT n FROM " + name));
        }
    }

    @Test
    void serializableTransactionsOfDifferentNamesDoNotConflict() throws Exception {
        final List<Future<Long>> runs = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            final String name = newCounter();
            runs.add(threads.submit(() -> {
                for (int round = 0; round < 15; round++) {
                    FencedTransactions.run(plain(SERIALIZABLE), acquire(oldGate, name + round), none -> {});
                }
                return increment(plain(SERIALIZABLE), acquire(oldGate, name));
            }));
        }
        for (final Future<Long> run : runs) {
            assertEquals(1, run.get());
        }
    }

    @Test
    void namesThatDifferOnlyInCaseHaveTheirOwnFences() throws Exception {
        final HeldLock lower = acquire(oldGate, newCounter());
        FencedTransactions.run(
                plain(SERIALIZABLE), acquire(newGate, "C" + lower.name().substring(1)), none -> {});
        assertEquals(1, increment(plain(SERIALIZABLE), lower));
    }

    @Test
    void aPooledConnectionKeepsNothingAndAnOpenTransactionIsNotCommitted() throws Exception {
        final String name = newCounter();
        try (Connection pooled = DriverManager.getConnection(database.url())) {
            final DataSource pool =
                    TestDatabase.dataSource(() -> intercepted(pooled, method -> !"close".equals(method)));
            increment(pool, acquire(oldGate, name));
            assertTrue(pooled.getAutoCommit());
            final HeldLock held = takeOver(name);
            assertEquals(2, increment(plain(SERIALIZABLE), held));

            pooled.setAutoCommit(false);
            assertEquals(3, increment(pool, held));
            execute(pooled, "UPDATE " + name + " SET n = 9");
            assertThrows(SQLException.class, () -> increment(pool, held));
        }
        assertEquals(3, database.execute("SELECT n FROM " + name));
    }

    /** Creates an empty table of fences in the URL's schema, as a tenant's migration might. */
    private static void migrate(final String url) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url)) {
            FenceTable.of(connection).create();
        }
    }

    /** The login has a table of fences in its own schema, as if it had been the first to start. */
    private DataSource login(final String name, final String table) throws SQLException {
        final String url = database.createLogin(name, table);
        migrate(kind == TestDatabase.Kind.POSTGRESQL ? url + "&currentSchema=" + name : url);
        return TestDatabase.dataSource(() -> DriverManager.getConnection(url));
    }

    private void onAnotherThread(final Callable<?> action) {
        assertDoesNotThrow(() -> threads.submit(action).get());
    }

    private DataSource selecting(final String schema) {
        return TestDatabase.dataSource(() -> {
            final Connection connection = DriverManager.getConnection(database.url());
            execute(connection, database.sqlToSelectSchema(schema).replace("LOCAL ", ""));
            return connection;
        });
    }

    private String newCounter() throws SQLException {
        final String name = "c" + UUID.randomUUID().toString().replace("-", "");
        database.execute("CREATE TABLE " + name + " (n bigint)", "INSERT INTO " + name + " VALUES (0)");
        return name;
    }

    /**
     * Without renewals, the holder does not learn that its lease has ended. The handle is kept, because a lock whose
     * handle is collected is released, and could not be taken over.
     */
    private HeldLock acquire(final FencegateConnection gate, final String name) throws InterruptedException {
        final HeldLock held =
                gate.mutex(name, Duration.ofHours(1)).withoutRenewal().acquire();
        holders.add(held);
        return held;
    }

    private HeldLock takeOver(final String name) throws InterruptedException {
        servers.expireLease(name);
        return acquire(newGate, name);
    }

    /** A connection that has not noticed the end of its lease would wait for itself. */
    private HeldLock takeOverAgain(final String name) throws InterruptedException {
        servers.expireLease(name);
        return acquire(servers.connect(), name);
    }

    private static long increment(final DataSource source, final HeldLock held) throws SQLException {
        return FencedTransactions.call(source, held, connection -> {
            final long next = execute(connection, "SELECT n FROM " + held.name()) + 1;
            execute(connection, "UPDATE " + held.name() + " SET n = " + next);
            return next;
        });
    }

    private DataSource plain(final int level) {
        return pausing(level, new AtomicInteger(), () -> null);
    }

    /** Counts down at each statement and each end of a transaction, and pauses before the one that reaches 0. */
    private DataSource pausing(final int level, final AtomicInteger countdown, final Callable<?> pause) {
        return TestDatabase.dataSource(() -> {
            final Connection connection = DriverManager.getConnection(database.url());
            connection.setTransactionIsolation(level);
            return intercepted(connection, method -> {
                if (method.matches("\\w+Statement|commit|rollback") && countdown.decrementAndGet() == 0) {
                    pause.call();
                }
                return true;
            });
        });
    }

    /** Sees a call of a connection first. */
    private interface Interceptor {
        boolean mayRun(String method) throws Exception;
    }

    private static Connection intercepted(final Connection connection, final Interceptor interceptor) {
        return (Connection) Proxy.newProxyInstance(
                Interceptor.class.getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, arguments) -> {
                    try {
                        return interceptor.mayRun(method.getName()) ? method.invoke(connection, arguments) : null;
                    } catch (final InvocationTargetException failure) {
                        throw failure.getCause();
                    }
                });
    }
}
