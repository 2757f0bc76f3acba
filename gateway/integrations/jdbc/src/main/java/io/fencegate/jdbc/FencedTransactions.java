package io.fencegate.jdbc;

import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.connection.HeldLockSet;
import io.fencegate.client.error.LockLostException;
import io.fencegate.jdbc.internal.Claims;
import io.fencegate.jdbc.internal.GuardedConnection;
import io.fencegate.jdbc.internal.OwnTransaction;
import io.fencegate.jdbc.internal.ThreadWork;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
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
     * @throws LockLostException if the lock is lost, or a newer holder has begun; the transaction is rolled back
     * @throws io.fencegate.client.error.NotReachableException if the sequencer must confirm the lease, and does not
     *     respond; the transaction is rolled back
     * @throws SQLException if a statement or the commit fails, as when a newer holder has terminated the session
     * @throws IllegalStateException if this thread is running fenced work, or is in a transaction under this lock
     */
    public static void run(final DataSource dataSource, final HeldLock held, final Work work) throws SQLException {
        call(dataSource, held, withoutResult(work));
    }

    /**
     * Runs work in one transaction that each lock of a set fences.
     *
     * @param dataSource gives a connection that is not in a transaction
     * @param held the locks
     * @param work the statements
     * @throws LockLostException if any lock is lost, or has a newer holder that has begun
     * @throws SQLException if a statement or the commit fails
     */
    public static void run(final DataSource dataSource, final HeldLockSet held, final Work work) throws SQLException {
        call(dataSource, held, withoutResult(work));
    }

    /**
     * Like {@link #run(DataSource, HeldLock, Work)}, with a result.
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
        return callUnder(dataSource, List.of(held), work);
    }

    /**
     * Like {@link #run(DataSource, HeldLockSet, Work)}, with a result.
     *
     * @param <T> the result
     * @param dataSource gives a connection that is not in a transaction
     * @param held the locks
     * @param work the statements
     * @return the work's result, after the commit
     * @throws SQLException if a statement or the commit fails
     */
    public static <T> T call(final DataSource dataSource, final HeldLockSet held, final Query<T> work)
            throws SQLException {
        return callUnder(dataSource, held.locks(), work);
    }

    private static Query<Void> withoutResult(final Work work) {
        Objects.requireNonNull(work, "work");
        return connection -> {
            work.run(connection);
            return null;
        };
    }

    private static <T> T callUnder(final DataSource dataSource, final List<HeldLock> locks, final Query<T> work)
            throws SQLException {
        Objects.requireNonNull(work, "work");
        if (ThreadWork.current() != ThreadWork.NONE) {
            throw ThreadWork.nestedCall();
        }
        ThreadWork.JDBC.enter();
        try (Claims claims = new Claims(locks);
                Connection connection = dataSource.getConnection();
                OwnTransaction transaction = new OwnTransaction(connection, claims.list())) {
            transaction.begin();
            final GuardedConnection guarded = transaction.guard();
            final T result = work.run(guarded.proxy());
            guarded.checkNoSqlRefused();
            transaction.commitWork();
            return result;
        } finally {
            ThreadWork.NONE.enter();
        }
    }
}
