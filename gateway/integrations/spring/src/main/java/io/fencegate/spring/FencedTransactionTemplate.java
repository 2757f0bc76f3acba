package io.fencegate.spring;

import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.error.LockLostException;
import io.fencegate.jdbc.FencedTransactions;
import io.fencegate.jdbc.internal.FenceTable;
import io.fencegate.jdbc.internal.GuardedConnection;
import io.fencegate.jdbc.internal.TransactionFence;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Fences a Spring transaction on PostgreSQL or MariaDB with a lock, as {@link FencedTransactions} does for plain JDBC.
 * Everything in the transaction is fenced, whether it uses {@code JdbcTemplate}, JPA or another library.
 *
 * <pre>{@code
 * fenced.run(FencegateLockProvider.held(), () -> jdbc.update("UPDATE report SET sent = true"));
 * }</pre>
 *
 * <p>Thread-safe.
 */
public final class FencedTransactionTemplate implements SmartInitializingSingleton {
    private final DataSource dataSource;
    private final TransactionTemplate transactions;

    /**
     * Creates a template.
     *
     * @param dataSource the database
     * @param transactionManager the manager of its transactions
     */
    public FencedTransactionTemplate(final DataSource dataSource, final PlatformTransactionManager transactionManager) {
        this.dataSource = Objects.requireNonNull(dataSource, "dataSource");
        transactions = new TransactionTemplate(Objects.requireNonNull(transactionManager, "transactionManager"));
        EnclosingTransaction.track(dataSource, transactionManager);
    }

    /** Creates the table of fences if it is missing, which inside a transaction takes a second connection. */
    @Override
    public void afterSingletonsInstantiated() {
        try (Connection connection = dataSource.getConnection()) {
            FenceTable.of(connection).create();
        } catch (final SQLException failure) {
            System.getLogger("io.fencegate.spring")
                    .log(System.Logger.Level.WARNING, "Could not prepare fenced transactions: " + failure.getMessage());
        } catch (final RuntimeException noTarget) {
            // A routing data source has no tenant yet.
            System.getLogger("io.fencegate.spring")
                    .log(System.Logger.Level.INFO, "The table of fences will be created on first use: " + noTarget);
        }
    }

    /**
     * Runs work in the current transaction, or else in a new one, and fences that transaction until it ends. If the
     * lock is released earlier, its lease is {@linkplain HeldLock#retain() retained} until then.
     *
     * @param held the lock, whose name selects the fence
     * @param work the statements
     * @throws LockLostException if the lock is lost, or a newer holder has begun; the transaction is rolled back
     * @throws org.springframework.dao.ConcurrencyFailureException if the current transaction's snapshot lacks an earlier
     *     one under the lock; retry it
     */
    public void run(final HeldLock held, final Runnable work) {
        call(held, () -> {
            work.run();
            return null;
        });
    }

    /**
     * Like {@link #run}, with a result.
     *
     * @param <T> the result
     * @param held the lock, whose name selects the fence
     * @param work the statements
     * @return the work's result
     */
    public <T> T call(final HeldLock held, final Supplier<T> work) {
        try {
            if (!TransactionSynchronizationManager.isActualTransactionActive()
                    && !TransactionSynchronizationManager.hasResource(dataSource)) {
                // The fence then stays raised if the work fails.
                FencedTransactions.run(dataSource, held, connection -> {});
            }
        } catch (final SQLException failure) {
            throw JoinedFence.translate(failure);
        }
        return transactions.execute(status -> {
            final TransactionFence fence = join(held);
            boolean hasReturned = false;
            try {
                final T result = work.get();
                hasReturned = true;
                return result;
            } finally {
                if (!hasReturned) {
                    fence.onWorkFailed();
                }
            }
        });
    }

    private TransactionFence join(final HeldLock held) {
        if (TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
            throw new IllegalTransactionStateException(
                    "A read-only transaction cannot be fenced, because the fence is a write. Remove readOnly.");
        }
        final boolean isBound = TransactionSynchronizationManager.hasResource(dataSource);
        final Connection connection = DataSourceUtils.getConnection(dataSource);
        try {
            // Spring also binds a connection that a transaction on another database has used.
            if (!isBound || connection.getAutoCommit()) {
                throw new IllegalTransactionStateException(
                        "The transaction manager does not manage this DataSource, so its statements cannot be fenced.");
            }
            final boolean isLocal = !(transactions.getTransactionManager() instanceof JtaTransactionManager);
            final Connection target = GuardedConnection.targetOf(connection);
            final FenceTable table = FenceTable.of(target, isLocal);
            final TransactionFence fence = JoinedFence.enter(dataSource, table, held);
            final GuardedConnection guard = target == connection
                    ? BoundConnectionGuard.install(dataSource, table)
                    : GuardedConnection.of(connection);
            guard.keepAcrossSavepoints(fence);
            return fence;
        } catch (final SQLException failure) {
            throw JoinedFence.translate(failure);
        } finally {
            DataSourceUtils.releaseConnection(connection, dataSource);
        }
    }
}
