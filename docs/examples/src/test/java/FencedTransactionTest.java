import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testkit.FencegateExtension;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.ExtendWith;
import org.postgresql.PGConnection;

/** Needs a server: set POSTGRES_URL to a JDBC URL. Each test uses a schema of its own, and drops it. */
@EnabledIfEnvironmentVariable(named = "POSTGRES_URL", matches = ".+")
@ExtendWith(FencegateExtension.class)
@Timeout(60)
class FencedTransactionTest {
    private final String schema = "test_" + UUID.randomUUID().toString().replace("-", "");
    private Connection admin;
    private Connection old;
    private Connection next;

    @BeforeEach
    void createTables() throws SQLException {
        admin = connect();
        old = connect();
        next = connect();
        execute(admin, "CREATE SCHEMA " + schema);
        execute(admin, FencedTransaction.SCHEMA);
        execute(admin, "CREATE TABLE account AS SELECT 100 AS balance");
    }

    @AfterEach
    void dropTables() throws SQLException {
        old.close();
        next.close();
        execute(admin, "DROP SCHEMA " + schema + " CASCADE");
        admin.close();
    }

    @Test
    void aHolderThatIsPausedBeforeItsTransactionIsRefused(EmbeddedFencegate fencegate, FencegateConnection gate) throws Exception {
        try (var paused = gate.lock("account").acquire()) {
            assertTrue(FencedTransaction.run(old, "account", paused.token(), setBalance(90)));

            assertTrue(FencedTransaction.run(next, "account", successorToken(fencegate), setBalance(50)));

            assertFalse(FencedTransaction.run(old, "account", paused.token(), setBalance(80)));
            assertEquals(50, balance());
        }
    }

    @Test
    void aHolderThatIsPausedInsideItsTransactionCommitsNothing(EmbeddedFencegate fencegate, FencegateConnection gate) throws Exception {
        try (var paused = gate.lock("account").acquire()) {
            assertThrows(SQLException.class, () -> FencedTransaction.run(old, "account", paused.token(), connection -> {
                setBalance(80).run(connection);
                assertTrue(FencedTransaction.run(next, "account", successorToken(fencegate), setBalance(50)));
            }));

            assertEquals(50, balance());
        }
    }

    @TestFactory
    Stream<DynamicTest> aSuccessorThatWaitsSeesTheLastCommitAndFencesItsHolder() {
        return atEachIsolationLevel(resource -> {
            var successor = new FutureTask<>(() -> FencedTransaction.run(
                    next, resource, 2, connection -> execute(connection, "UPDATE account SET balance = balance + 1")));
            assertTrue(FencedTransaction.run(old, resource, 1, connection -> {
                setBalance(80).run(connection);
                startUntilBlocked(successor, next);
            }));

            assertTrue(successor.get());
            assertFalse(FencedTransaction.run(old, resource, 1, setBalance(0)));
            assertEquals(81, balance());
        });
    }

    @TestFactory
    Stream<DynamicTest> aHolderThatWaitsWhileTheFenceRisesIsRefused() {
        return atEachIsolationLevel(resource -> {
            assertTrue(FencedTransaction.run(old, resource, 1, setBalance(90)));
            var stale = new FutureTask<>(() -> FencedTransaction.run(old, resource, 1, setBalance(0)));
            next.setAutoCommit(false);
            execute(next, "UPDATE fences SET token = 2");
            startUntilBlocked(stale, old);
            next.commit();

            assertFalse(stale.get());
            assertEquals(90, balance());
        });
    }

    @TestFactory
    Stream<DynamicTest> theWorkRunsAtTheLevelOfItsConnection() {
        return atEachIsolationLevel(resource -> {
            int level = old.getTransactionIsolation();
            assertTrue(FencedTransaction.run(
                    old, resource, 1, connection -> assertEquals(level, connection.getTransactionIsolation())));
            assertTrue(old.getAutoCommit());
        });
    }

    @Test
    void aSwallowedExceptionIsNoSuccessAndTheFenceStaysRaised() throws SQLException {
        assertThrows(SQLException.class, () -> FencedTransaction.run(next, "account", 2, connection -> {
            setBalance(50).run(connection);
            assertThrows(SQLException.class, () -> execute(connection, "SELECT 1 / 0"));
        }));

        assertFalse(FencedTransaction.run(old, "account", 1, setBalance(80)));
        assertEquals(100, balance());
    }

    @Test
    void workThatGoesOnAfterARollbackCommitsNothing() throws SQLException {
        assertThrows(SQLException.class, () -> FencedTransaction.run(old, "account", 1, connection -> {
            connection.rollback();
            setBalance(80).run(connection);
        }));

        assertEquals(100, balance());
    }

    @Test
    void aTransactionThatIsAlreadyOpenIsNotCommitted() throws SQLException {
        old.setAutoCommit(false);
        setBalance(80).run(old);

        assertThrows(SQLException.class, () -> FencedTransaction.run(old, "account", 1, setBalance(70)));
        assertEquals(100, balance());
    }

    /** The server is blocked in sending, so the session is not idle and no timeout ends it. */
    @Test
    void aHolderThatIsPausedWhileItReceivesALargeResultDoesNotBlockItsSuccessor() throws SQLException {
        assertThrows(SQLException.class, () -> FencedTransaction.run(old, "account", 1, connection -> {
            setBalance(80).run(connection);
            var rows = connection.unwrap(PGConnection.class).getCopyAPI()
                    .copyOut("COPY (SELECT repeat('x', 1000), generate_series(1, 1000000)) TO STDOUT");
            next.setNetworkTimeout(Runnable::run, 30_000);

            assertTrue(FencedTransaction.run(next, "account", 2, setBalance(50)));

            while (rows.readFromCopy() != null) {
                // The holder wakes up and reads on.
            }
        }));

        assertEquals(50, balance());
    }

    @Test
    void aStaleHolderDoesNotEndTheSessionOfItsSuccessor() throws Exception {
        var stale = new FutureTask<>(() -> FencedTransaction.run(old, "account", 1, setBalance(80)));
        assertTrue(FencedTransaction.run(next, "account", 2, connection -> {
            startUntilBlocked(stale, old);
            execute(connection, "SELECT pg_sleep(5)");
            setBalance(50).run(connection);
        }));

        assertFalse(stale.get());
        assertEquals(50, balance());
    }

    private interface Scenario {
        void run(String resource) throws Exception;
    }

    private Stream<DynamicTest> atEachIsolationLevel(Scenario scenario) {
        return Stream.of("READ UNCOMMITTED", "READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE")
                .map(level -> DynamicTest.dynamicTest(level, () -> {
                    for (Connection connection : List.of(old, next)) {
                        connection.setAutoCommit(true);
                        execute(connection, "SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL " + level);
                    }
                    scenario.run("account at " + level);
                }));
    }

    private void startUntilBlocked(FutureTask<Boolean> task, Connection connection) throws SQLException {
        int process = connection.unwrap(PGConnection.class).getBackendPID();
        new Thread(task).start();
        while (!task.isDone() && number("SELECT cardinality(pg_blocking_pids(" + process + "))") == 0) {
            Thread.yield();
        }
    }

    private static long successorToken(EmbeddedFencegate fencegate) {
        fencegate.expireLease("account");
        var lock = fencegate.connect().lock("account");
        lock.lock();
        try (var held = lock.held()) {
            return held.token();
        }
    }

    private static FencedTransaction.Work setBalance(int balance) {
        return connection -> execute(connection, "UPDATE account SET balance = " + balance);
    }

    private int balance() throws SQLException {
        return number("SELECT balance FROM account");
    }

    private int number(String query) throws SQLException {
        try (Statement statement = admin.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getInt(1);
        }
    }

    private Connection connect() throws SQLException {
        Connection connection = DriverManager.getConnection(System.getenv("POSTGRES_URL"));
        connection.setSchema(schema);
        return connection;
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
