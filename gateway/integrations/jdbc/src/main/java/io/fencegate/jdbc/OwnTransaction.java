package io.fencegate.jdbc;

import io.fencegate.client.connection.HeldLock;
import io.fencegate.jdbc.internal.FenceTable;
import io.fencegate.jdbc.internal.GuardedConnection;
import io.fencegate.jdbc.internal.TransactionFence;
import java.sql.Connection;
import java.sql.SQLException;

/** A fenced transaction that this library begins. Closing it rolls back what is not committed. */
final class OwnTransaction implements AutoCloseable {
    private final Connection connection;
    private final FenceTable table;
    private final boolean wasAutoCommit;

    private TransactionFence fence;

    OwnTransaction(final Connection connection, final FenceTable table) throws SQLException {
        this.connection = connection;
        this.table = table;
        wasAutoCommit = connection.getAutoCommit();
        if (!wasAutoCommit && table.isInTransaction()) {
            throw new SQLException("The connection is already in a transaction, which this call would commit."
                    + " In Spring, use the bean FencedTransactionTemplate.");
        }
    }

    <T> T call(final HeldLock held, final FencedTransactions.Query<T> work) throws SQLException {
        begin(held);
        final GuardedConnection guarded = new GuardedConnection(table);
        final T result = work.run(guarded.proxy());
        guarded.checkNoSqlRefused();
        commit();
        return result;
    }

    /** A raised fence is committed first, so that it stays even if the work fails. */
    private void begin(final HeldLock held) throws SQLException {
        connection.setAutoCommit(true);
        TransactionFence.refuseIfStale(held, table.tokenOrCreate(held.name()));
        connection.setAutoCommit(false);
        while (true) {
            fence = new TransactionFence(table, held);
            try {
                if (!fence.enter()) {
                    return;
                }
                commit();
            } catch (final SQLException failure) {
                if (!FenceTable.isSerializationFailure(failure)) {
                    throw failure;
                }
                fence.exit(false);
            }
        }
    }

    private void commit() throws SQLException {
        fence.prepareCommit();
        table.allowEnd();
        connection.commit();
        fence.exit(true);
    }

    /** A failure here must not pass for that of a commit that has succeeded, and leaves the connection unusable. */
    @Override
    public void close() {
        if (fence != null) {
            fence.exit(false);
        }
        try {
            connection.setAutoCommit(wasAutoCommit);
        } catch (final SQLException broken) {
            // Its pool discards it.
        }
    }
}
