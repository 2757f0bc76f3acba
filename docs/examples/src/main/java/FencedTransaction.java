import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** Guards PostgreSQL transactions with a fencing token, such as {@code HeldLock.token()}, at any isolation level. */
public final class FencedTransaction {
    /** The statements of one transaction. They must not commit, roll back or turn on auto-commit. */
    public interface Work {
        void run(Connection connection) throws SQLException;
    }

    /** Run once. */
    public static final String SCHEMA = "CREATE TABLE fences (resource text PRIMARY KEY, token bigint NOT NULL)";

    private static final String LOCK_NOT_AVAILABLE = "55P03";
    private static final String SERIALIZATION_FAILURE = "40001";

    /** A holder that is paused between two statements keeps the fence's row locked. This ends its session. */
    private static final String LIMIT_PAUSES = "SET LOCAL idle_in_transaction_session_timeout = '3s'";

    private static final String RAISE_FENCE = """
            INSERT INTO fences VALUES (?, ?)
            ON CONFLICT (resource) DO UPDATE SET token = excluded.token WHERE fences.token < excluded.token
            """;

    private static final String LOCK_FENCE = "SELECT 1 FROM fences WHERE resource = ? AND token = ? FOR UPDATE";

    /** A row's xmax is the transaction that has locked it. One that has just begun may belong to a still newer holder. */
    private static final String END_OLDER_HOLDER = """
            SELECT pg_terminate_backend(pid)
            FROM fences JOIN pg_locks ON transactionid = fences.xmax JOIN pg_stat_activity USING (pid)
            WHERE resource = ? AND token < ? AND mode = 'ExclusiveLock'
                AND (xact_start > now() - interval '3s') IS NOT TRUE
            """;

    private FencedTransaction() {}

    /**
     * Commits the work and returns true; or returns false, without running it, if a higher token has raised the fence. The
     * connection must not be in a transaction.
     */
    public static boolean run(Connection connection, String resource, long token, Work work) throws SQLException {
        boolean autoCommit = connection.getAutoCommit();
        connection.setAutoCommit(false);
        try {
            raiseFence(connection, resource, token);
            if (!lockFence(connection, resource, token)) {
                return false;
            }
            String transaction = transactionId(connection);
            work.run(connection);
            // After a failed statement, commit() rolls back without an exception. This query throws one.
            if (!transaction.equals(transactionId(connection))) {
                throw new SQLException("The work ended its transaction, which released the fence of " + resource);
            }
            connection.commit();
            return true;
        } finally {
            if (!connection.isClosed() && !connection.getAutoCommit()) {
                connection.rollback();
                connection.setAutoCommit(autoCommit);
            }
        }
    }

    /** Commits by itself, so that the work's snapshot is taken after the last commit of every older holder. */
    private static void raiseFence(Connection connection, String resource, long token) throws SQLException {
        while (true) {
            try (Statement settings = connection.createStatement()) {
                // NOT DEFERRABLE fails if the caller has already run a query in this transaction.
                settings.execute("SET TRANSACTION ISOLATION LEVEL READ COMMITTED, NOT DEFERRABLE;"
                        + " SET LOCAL lock_timeout = '4s'; " + LIMIT_PAUSES);
                execute(connection, RAISE_FENCE, resource, token);
                connection.commit();
                return;
            } catch (SQLException failure) {
                rollBackIf(LOCK_NOT_AVAILABLE, failure, connection);
                // No timeout ends a session that is paused in the middle of a statement.
                execute(connection, END_OLDER_HOLDER, resource, token);
                connection.rollback();
            }
        }
    }

    /** Begins the work's transaction. The fence cannot rise until that ends. */
    private static boolean lockFence(Connection connection, String resource, long token) throws SQLException {
        while (true) {
            try (Statement settings = connection.createStatement()) {
                settings.execute(LIMIT_PAUSES);
                return execute(connection, LOCK_FENCE, resource, token);
            } catch (SQLException failure) {
                rollBackIf(SERIALIZATION_FAILURE, failure, connection);
            }
        }
    }

    /** Returns whether the statement found a row. */
    private static boolean execute(Connection connection, String sql, String resource, long token) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setString(1, resource);
            statement.setLong(2, token);
            return statement.execute() && statement.getResultSet().next();
        }
    }

    private static String transactionId(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT txid_current()")) {
            row.next();
            return row.getString(1);
        }
    }

    private static void rollBackIf(String state, SQLException failure, Connection connection) throws SQLException {
        if (!state.equals(failure.getSQLState())) {
            throw failure;
        }
        connection.rollback();
    }
}
