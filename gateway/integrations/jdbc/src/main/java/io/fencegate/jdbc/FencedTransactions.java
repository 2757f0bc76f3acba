package io.fencegate.jdbc;

import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.error.LockLostException;
import io.fencegate.jdbc.internal.FenceTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import javax.sql.DataSource;

/**
 * Runs a transaction on PostgreSQL or MariaDB under a lock. Once a newer holder has begun one, no older holder commits.
 *
 * <pre>{@code
 * try (var held = gate.lock("account").acquire()) {
 *     FencedTransactions.run(dataSource, held, connection -> update(connection));
 * }
 * }</pre>
 *
 * <p>The work runs at the connection's isolation level, and sees everything that earlier holders have committed. The
 * transactions of one lock run one at a time. The tokens are kept in the table {@code fencegate_fences}, which is
 * created if it is missing. Thread-safe.
 */
public final class FencedTransactions {
    private FencedTransactions() {}

    /** The statements of a transaction. Only those on the given connection are fenced. */
    @FunctionalInterface
    public interface Work {
        /**
         * Runs the statements.
         *
         * @param connection refuses to commit or to roll back the whole transaction
         * @throws SQLException to roll back
         */
        void run(Connection connection) throws SQLException;
    }

    /**
     * Like {@link Work}, with a result.
     *
     * @param <T> the result
     */
    @FunctionalInterface
    public interface Query<T> {
        /**
         * Runs the statements.
         *
         * @param connection refuses to commit or to roll back the whole transaction
         * @return the result
         * @throws SQLException to roll back
         */
        T run(Connection connection) throws SQLException;
    }

    /**
     * Runs work in a transaction, and commits it. An earlier holder's open transaction gets two seconds to end, and
     * its session is then terminated. The work runs at most once.
     *
     * @param dataSource gives a connection that is not in a transaction
     * @param held the lock, whose name selects the fence
     * @param work the statements
     * @throws LockLostException if the lock is lost, or a newer holder has begun; the work has not run
     * @throws SQLException if a statement or the commit fails, as when a newer holder has terminated the session
     * @throws IllegalStateException if this thread is already in a transaction under this lock
     */
    public static void run(final DataSource dataSource, final HeldLock held, final Work work) throws SQLException {
        Objects.requireNonNull(work, "work");
        call(dataSource, held, connection -> {
            work.run(connection);
            return null;
        });
    }

    /**
     * Like {@link #run}, with a result.
     *
     * @param <T> the result
     * @param dataSource gives a connection that is not in a transaction
     * @param held the lock, whose name selects the fence
     * @param work the statements
     * @return the work's result, after the commit
     * @throws SQLException if a statement or the commit fails
     */
    public static <T> T call(final DataSource dataSource, final HeldLock held, final Query<T> work)
            throws SQLException {
        Objects.requireNonNull(work, "work");
        try (Connection connection = dataSource.getConnection();
                OwnTransaction transaction = new OwnTransaction(connection, FenceTable.of(connection))) {
            return transaction.call(held, work);
        }
    }
}
