import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;

/** Guards PostgreSQL transactions with a fencing token, such as {@code HeldLock.token()}. */
public final class FencedTransaction {
    /** The statements of one transaction. */
    public interface Work {
        void run(Connection connection) throws SQLException;
    }

    /** Run once. */
    public static final String SCHEMA = "CREATE TABLE fences (resource text PRIMARY KEY, token bigint NOT NULL)";

    private static final String RAISE_FENCE = """
            INSERT INTO fences VALUES (?, ?)
            ON CONFLICT (resource) DO UPDATE SET token = excluded.token WHERE fences.token <= excluded.token
            """;

    private FencedTransaction() {}

    /** Commits the work and returns true; or returns false, with nothing changed, if a higher token has committed. */
    public static boolean run(Connection connection, String resource, long token, Work work) throws SQLException {
        connection.setAutoCommit(false);
        try (Statement settings = connection.createStatement();
                PreparedStatement fence = connection.prepareStatement(RAISE_FENCE)) {
            // A holder that is paused inside its transaction keeps the fence's row locked. This ends its session.
            settings.execute("SET LOCAL idle_in_transaction_session_timeout = '3s'");
            fence.setString(1, resource);
            fence.setLong(2, token);
            if (fence.executeUpdate() == 0) {
                return false;
            }
            work.run(connection);
            connection.commit();
            return true;
        } finally {
            if (!connection.isClosed()) {
                connection.rollback();
            }
        }
    }
}
