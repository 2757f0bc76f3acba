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
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.ExtendWith;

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
        try (Statement statement = admin.createStatement();
                ResultSet row = statement.executeQuery("SELECT balance FROM account")) {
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
