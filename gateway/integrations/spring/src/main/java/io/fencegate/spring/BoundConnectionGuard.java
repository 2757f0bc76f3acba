package io.fencegate.spring;

import io.fencegate.jdbc.internal.FenceTable;
import io.fencegate.jdbc.internal.GuardedConnection;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ReflectionUtils;

/** Makes Spring hand out a {@link GuardedConnection} until the transaction manager completes the transaction. */
final class BoundConnectionGuard implements TransactionSynchronization {
    /** It is protected. A new holder would not do, because the manager keeps the transaction's state in its own. */
    private static final Method SET_CONNECTION =
            ReflectionUtils.findMethod(ConnectionHolder.class, "setConnection", Connection.class);

    static {
        ReflectionUtils.makeAccessible(SET_CONNECTION);
    }

    private final ConnectionHolder holder;
    private final GuardedConnection guarded;
    private Runnable restoreConnection;
    private boolean isRemoved;

    private BoundConnectionGuard(final ConnectionHolder holder, final GuardedConnection guarded) {
        this.holder = holder;
        this.guarded = guarded;
    }

    /** Guards the data source's bound connection, which is that of the table. */
    static GuardedConnection install(final DataSource dataSource, final FenceTable table) {
        final ConnectionHolder holder = (ConnectionHolder) TransactionSynchronizationManager.getResource(dataSource);
        final GuardedConnection guarded = new GuardedConnection(table);
        final BoundConnectionGuard callback = new BoundConnectionGuard(holder, guarded);
        EnclosingTransaction.register(dataSource, callback);
        // Under JTA, Spring replaces a connection that is not in use when it suspends the transaction.
        holder.requested();
        callback.restoreConnection = replace(holder, guarded.proxy());
        return guarded;
    }

    /** Makes Spring hand out another connection. The result undoes that, without restoring a transaction's guard. */
    static Runnable replace(final ConnectionHolder holder, final Connection connection) {
        final Connection bound = holder.getConnection();
        final Connection previous =
                GuardedConnection.isGuardedTransaction(bound) ? GuardedConnection.targetOf(bound) : bound;
        ReflectionUtils.invokeMethod(SET_CONNECTION, holder, connection);
        return () -> ReflectionUtils.invokeMethod(SET_CONNECTION, holder, previous);
    }

    /** Under JTA, a later callback closes the holder's connection. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void beforeCommit(final boolean isReadOnly) {
        try {
            guarded.checkNoSqlRefused();
        } catch (final SQLException refused) {
            throw JoinedFence.translate(refused);
        }
    }

    @Override
    public void beforeCompletion() {
        remove();
    }

    /** Work that began in a callback of the commit gets only this call. */
    @Override
    public void afterCompletion(final int status) {
        remove();
    }

    private void remove() {
        if (!isRemoved) {
            isRemoved = true;
            restoreConnection.run();
            holder.released();
        }
    }
}
