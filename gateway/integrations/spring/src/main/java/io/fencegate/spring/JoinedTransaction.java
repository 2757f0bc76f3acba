package io.fencegate.spring;

import io.fencegate.jdbc.internal.Claim;
import io.fencegate.jdbc.internal.FenceTable;
import io.fencegate.jdbc.internal.GuardedConnection;
import io.fencegate.jdbc.internal.TransactionFence;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The current Spring transaction, which some claims fence.
 *
 * @param dataSource the database
 * @param isLocal false under JTA
 * @param guard guards the transaction's connection
 * @param claims the locks
 * @param fences their fences
 * @param hasNewFence whether the transaction lacked one of them before
 */
record JoinedTransaction(
        DataSource dataSource,
        boolean isLocal,
        GuardedConnection guard,
        List<Claim> claims,
        List<TransactionFence> fences,
        boolean hasNewFence) {

    /** Enters the fences that the current transaction does not have yet. */
    static JoinedTransaction join(final DataSource dataSource, final boolean isLocal, final List<Claim> claims) {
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
            GuardedConnection guard =
                    GuardedConnection.isGuardedTransaction(connection) ? GuardedConnection.of(connection) : null;
            final List<TransactionFence> fences = new ArrayList<>();
            boolean hasNewFence = false;
            for (final Claim claim : claims) {
                final FenceTable table = FenceTable.of(GuardedConnection.targetOf(connection), isLocal);
                final TransactionFence existing = JoinedFence.find(dataSource, claim);
                final TransactionFence fence =
                        existing == null ? JoinedFence.enter(dataSource, table, claim) : existing;
                hasNewFence |= existing == null;
                if (guard == null) {
                    guard = BoundConnectionGuard.install(dataSource, table);
                }
                guard.keepAcrossSavepoints(fence);
                fences.add(fence);
            }
            return new JoinedTransaction(dataSource, isLocal, guard, claims, fences, hasNewFence);
        } catch (final SQLException failure) {
            throw JoinedFence.translate(failure);
        } finally {
            DataSourceUtils.releaseConnection(connection, dataSource);
        }
    }
}
