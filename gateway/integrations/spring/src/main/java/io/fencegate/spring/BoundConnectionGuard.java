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
    private boolean isRemoved;

    private BoundConnectionGuard(final ConnectionHolder holder, final GuardedConnection guarded) {
        this.holder = holder;
        this.guarded = guarded;
    }

    /** Guards the data source's bound connection, which is that of the table. */
    static GuardedConnection install(final DataSource dataSource, final FenceTable table) {
        final ConnectionHolder holder = (ConnectionHolder) TransactionSynchronizationManager.getResource(dataSource);
        final GuardedConnection guarded = new GuardedConnection(table);
        EnclosingTransaction.register(dataSource, new BoundConnectionGuard(holder, guarded));
        // Under JTA, Spring replaces a connection that is not in use when it suspends the transaction.
        holder.requested();
        ReflectionUtils.invokeMethod(SET_CONNECTION, holder, guarded.proxy());
        return guarded;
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
            ReflectionUtils.invokeMethod(SET_CONNECTION, holder, GuardedConnection.targetOf(guarded.proxy()));
            holder.released();
        }
    }
}
