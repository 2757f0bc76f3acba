package io.fencegate.spring;

import io.fencegate.jdbc.internal.FenceTable;
import io.fencegate.jdbc.internal.TransactionFence;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.support.SQLStateSQLExceptionTranslator;
import org.springframework.transaction.support.TransactionSynchronization;

/** Checks a fence before its Spring transaction commits, keeps it raised after a rollback, and frees it. */
final class JoinedFence implements TransactionSynchronization {
    private static final String TASK = "Fencing a transaction";

    private final DataSource dataSource;
    private final String name;
    private final TransactionFence fence;

    private boolean isReplaced;

    JoinedFence(final DataSource dataSource, final String name, final TransactionFence fence) {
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

    /** Lets the transaction enter the same fence again, which replaces this one's nonce. */
    void giveWay(final DataSource entered, final String enteredName) {
        if (!isReplaced && entered == dataSource && enteredName.equals(name)) {
            beforeCommit(false);
            fence.allowReentry();
            isReplaced = true;
        }
    }

    @Override
    public void beforeCommit(final boolean isReadOnly) {
        try {
            if (!isReplaced) {
                fence.prepareCommit();
            }
        } catch (final SQLException failure) {
            throw translate(failure);
        }
    }

    @Override
    public void afterCompletion(final int status) {
        try {
            if (status == STATUS_ROLLED_BACK && !isReplaced) {
                fence.raiseAfterRollback();
            }
        } finally {
            fence.exit();
        }
    }
}
