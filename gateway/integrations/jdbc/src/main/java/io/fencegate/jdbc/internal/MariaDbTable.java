package io.fencegate.jdbc.internal;

import java.sql.Connection;
import java.sql.SQLException;

/** MariaDB, whose named locks belong to the session. */
final class MariaDbTable extends FenceTable {
    /** All databases of a server share the names of locks. */
    private static final String KEY = "CONCAT('fencegate.', MD5(DATABASE()), '.', ?)";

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

    /** The named locks outlast a commit, so a successor still terminates the session before it begins. */
    @Override
    void forbidCommit(final String resource, final boolean isForbidden) {}

    /** A locking read of a missing row would lock a gap, and two names could then deadlock. */
    @Override
    void insertIfAbsent(final String resource) throws SQLException {
        number("INSERT INTO fencegate_fences VALUES (?, 0, 0) ON DUPLICATE KEY UPDATE token = token", resource);
    }
}
