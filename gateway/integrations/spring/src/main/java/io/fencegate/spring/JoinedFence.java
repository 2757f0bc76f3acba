package io.fencegate.spring;

import io.fencegate.jdbc.internal.Claim;
import io.fencegate.jdbc.internal.FenceTable;
import io.fencegate.jdbc.internal.TransactionFence;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.UncategorizedDataAccessException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.support.SQLStateSQLExceptionTranslator;
import org.springframework.transaction.support.TransactionSynchronization;

/** Checks a fence before its Spring transaction commits, keeps it raised after a rollback, and frees it. */
final class JoinedFence implements TransactionSynchronization {
    private static final String TASK = "Fencing a transaction";

    private final DataSource dataSource;
    private final String name;
    private final TransactionFence fence;

    private JoinedFence(final DataSource dataSource, final String name, final TransactionFence fence) {
        this.dataSource = dataSource;
        this.name = name;
        this.fence = fence;
    }

    static DataAccessException translate(final SQLException failure) {
        if (FenceTable.isSerializationFailure(failure)) {
            return new ConcurrencyFailureException(failure.getMessage(), failure);
        }
        final DataAccessException known = new SQLStateSQLExceptionTranslator().translate(TASK, null, failure);
        return known == null ? new UncategorizedSQLException(TASK, null, failure) : known;
    }

    /** Spring does not know MariaDB's error for a row that is newer than the snapshot, from JDBC or from Hibernate. */
    static DataAccessException categorize(final UncategorizedDataAccessException failure) {
        return failure.getMostSpecificCause() instanceof SQLException cause && FenceTable.isSerializationFailure(cause)
                ? translate(cause)
                : failure;
    }

    /** Returns the current transaction's fence for this token, or null. A fence of an earlier token gives way. */
    static TransactionFence find(final DataSource dataSource, final Claim claim) throws SQLException {
        for (final TransactionSynchronization other : EnclosingTransaction.callbacksOf(dataSource)) {
            if (other instanceof JoinedFence earlier
                    && earlier.dataSource == dataSource
                    && earlier.name.equals(claim.name())) {
                if (earlier.fence.covers(claim)) {
                    return earlier.fence;
                }
                earlier.fence.giveWay();
            }
        }
        return null;
    }

    /** Enters a fence that the current transaction does not have yet. */
    static TransactionFence enter(final DataSource dataSource, final FenceTable table, final Claim claim)
            throws SQLException {
        table.createThrough(dataSource);
        final TransactionFence fence = new TransactionFence(table, claim.share());
        EnclosingTransaction.register(dataSource, new Exit(fence));
        EnclosingTransaction.register(dataSource, new JoinedFence(dataSource, claim.name(), fence));
        fence.join();
        return fence;
    }

    static void prepareCommit(final TransactionFence fence) {
        try {
            fence.prepareCommit();
        } catch (final SQLException failure) {
            throw translate(failure);
        }
    }

    @Override
    public void beforeCommit(final boolean isReadOnly) {
        prepareCommit(fence);
    }

    @Override
    public void beforeCompletion() {
        fence.beforeCompletion();
    }

    /**
     * Runs before the application's callbacks, which may be slow or need the lock.
     *
     * @param fence the fence to free
     */
    private record Exit(TransactionFence fence) implements TransactionSynchronization {
        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public void afterCommit() {
            fence.exit(true);
        }

        @Override
        public void afterCompletion(final int status) {
            fence.exit(status == STATUS_COMMITTED);
        }
    }
}
