package io.fencegate.jdbc.internal;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;

/** MariaDB, whose named locks belong to the session. */
final class MariaDbTable extends FenceTable {
    /** All databases of a server share the names of locks. */
    private static final String KEY = "CONCAT('fencegate.', MD5(DATABASE()), '.', ?)";

    private static final String NONCE = "SELECT nonce FROM fencegate_fences WHERE resource = ?";
    private static final int NO_SUCH_THREAD = 1094;

    MariaDbTable(final Connection connection) {
        super(connection);
    }

    @Override
    public boolean isInTransaction() throws SQLException {
        return number("SELECT @@in_transaction") != 0;
    }

    /** A collation would make different names equal. */
    @Override
    String definition() {
        return "CREATE TABLE IF NOT EXISTS fencegate_fences"
                + " (resource varbinary(128) PRIMARY KEY, token bigint NOT NULL, nonce bigint NOT NULL) ENGINE=InnoDB";
    }

    @Override
    boolean tryLock(final long key) throws SQLException {
        return number("SELECT GET_LOCK(" + KEY + ", 0)", key) != 0;
    }

    @Override
    void unlock(final long key) throws SQLException {
        number("SELECT RELEASE_LOCK(" + KEY + ")", key);
    }

    @Override
    void terminateOwner(final long key) throws SQLException {
        final long owner = number("SELECT IS_USED_LOCK(" + KEY + ")", key);
        try {
            if (owner != 0) {
                number("KILL CONNECTION " + owner);
            }
        } catch (final SQLException failure) {
            if (failure.getErrorCode() != NO_SUCH_THREAD) {
                throw failure;
            }
        }
    }

    @Override
    long lockRow(final String resource) throws SQLException {
        // A locking read of a missing row would lock a gap, and two names could then deadlock.
        number("INSERT INTO fencegate_fences VALUES (?, 0, 0) ON DUPLICATE KEY UPDATE token = token", resource);
        // A lock is on the newest version of a row, whatever the snapshot has.
        if (number(NONCE + " FOR UPDATE", resource) != number(NONCE, resource)) {
            throw new SQLTransactionRollbackException(
                    "This transaction has begun to read before an earlier one under the lock committed: resource="
                            + resource + ". Retry it, or acquire the lock before the transaction begins.",
                    SERIALIZATION_FAILURE);
        }
        return token(resource);
    }

    /** The named locks outlast a commit, so a successor still terminates the session before it begins. */
    @Override
    void update(final String resource, final long token, final long nonce) throws SQLException {
        number("UPDATE fencegate_fences SET token = ?, nonce = ? WHERE resource = ?", token, nonce, resource);
    }

    @Override
    long allowCommit(final String resource) throws SQLException {
        return number(NONCE + " FOR UPDATE", resource);
    }
}
