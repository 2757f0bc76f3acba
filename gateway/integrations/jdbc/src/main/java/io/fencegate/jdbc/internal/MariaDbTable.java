package io.fencegate.jdbc.internal;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLTransactionRollbackException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;

/**
 * MariaDB, whose named locks belong to the session. Nothing can keep the work from committing, so the stored nonce is
 * even until the work has finished.
 */
final class MariaDbTable extends FenceTable {
    /** All databases of a server share the names of locks. */
    private static final String KEY = "CONCAT('fencegate.', MD5(CONVERT(? USING utf8mb4)), '.', ?)";

    private static final String IS_OWNER = "SELECT IS_USED_LOCK(" + KEY + ") = CONNECTION_ID()";
    private static final String IS_OWNED_BY = "SELECT IS_USED_LOCK(" + KEY + ") = ?";
    private static final String IS_FREE = "SELECT COALESCE(IS_USED_LOCK(" + KEY + ") = CONNECTION_ID(), 1)";

    /** No database has this name. */
    private static final String ALL_DATABASES = "";

    private static final String MISSING_TABLE = "42S02";
    private static final int NO_SUCH_THREAD = 1094;
    private static final int ACCESS_DENIED = 1142;
    private static final int UNKNOWN_VARIABLE = 1193;
    private static final Pattern RELEASE_ALL = Pattern.compile("(?i)\\bRELEASE_ALL_LOCKS\\s*\\(");

    /** One statement that cannot commit unless auto-commit is on. Functions and triggers never can. */
    private static final Pattern PLAIN = Pattern.compile("(?is)(?>[\\s(]|/\\*(?!M?!).*?\\*/)*+"
            + "(?:SELECT|INSERT|UPDATE|DELETE|REPLACE|WITH|SHOW|GET|SET\\s+@\\w+)\\b[^;]*+;?\\s*");

    private final Deque<LockName> keysLocked = new ArrayDeque<>();
    private long nonceFound;
    private boolean hasSetSnapshotIsolation;

    private record LockName(Object space, long key) {}

    MariaDbTable(final Connection connection) throws SQLException {
        super(new MariaDbLocator(connection), MISSING_TABLE);
    }

    @Override
    public boolean isInTransaction() throws SQLException {
        return number("SELECT @@in_transaction") != 0;
    }

    @Override
    public String unlockingCommand(final String sql) {
        return RELEASE_ALL.matcher(sql).find() ? "RELEASE_ALL_LOCKS" : null;
    }

    /** A procedure may have freed the locks. The driver learns of auto-commit from each response. */
    @Override
    void beforeExecution(final String sql) throws SQLException {
        if (keysLocked.isEmpty() || PLAIN.matcher(sql).matches() && !connection.getAutoCommit()) {
            return;
        }
        if (number(IS_OWNER, keysLocked.peek().space(), keysLocked.peek().key()) == 0) {
            throw new SQLException("The work of a fenced transaction has freed the session's named locks, so it must"
                    + " not commit. Use RELEASE_LOCK for its own locks, instead of RELEASE_ALL_LOCKS.");
        }
    }

    /** A collation would make different names equal. */
    @Override
    String definition() {
        return "CREATE TABLE IF NOT EXISTS fencegate_fences"
                + " (resource varbinary(128) PRIMARY KEY, token bigint NOT NULL, nonce bigint NOT NULL) ENGINE=InnoDB";
    }

    @Override
    boolean tryLock(final long key) throws SQLException {
        return tryLockIn(lockSpace(), key);
    }

    @Override
    boolean tryCommitLock(final long key) throws SQLException {
        return tryLockIn(ALL_DATABASES, key);
    }

    @Override
    boolean isCommitLockFree(final long key) throws SQLException {
        return number(IS_FREE, ALL_DATABASES, key) != 0;
    }

    @Override
    boolean hasCommitLock(final long key, final long sessionId) throws SQLException {
        return number(IS_OWNED_BY, ALL_DATABASES, key, sessionId) != 0;
    }

    @Override
    boolean mayOverwriteUnseenRows() throws SQLException {
        return isInTransaction() && keepsSnapshot();
    }

    /** At the other isolation levels, no read uses an earlier snapshot. */
    private boolean keepsSnapshot() throws SQLException {
        return connection.getTransactionIsolation() == Connection.TRANSACTION_REPEATABLE_READ;
    }

    @Override
    void protectUnseenRows() throws SQLException {
        try {
            if (number("SELECT @@innodb_snapshot_isolation") == 0) {
                number("SET SESSION innodb_snapshot_isolation = ON");
                hasSetSnapshotIsolation = true;
            }
        } catch (final SQLException failure) {
            if (failure.getErrorCode() != UNKNOWN_VARIABLE) {
                throw failure;
            }
            throw new SQLFeatureNotSupportedException(
                    "This transaction began before its fence, and the server lacks innodb_snapshot_isolation, so it"
                            + " could overwrite an earlier holder's commit. Upgrade MariaDB, use READ COMMITTED, or"
                            + " call the template before the transaction's first statement.",
                    failure);
        }
    }

    /** A login does not see the databases of other logins. */
    @Override
    boolean mayHaveOtherTables() {
        return true;
    }

    private boolean tryLockIn(final Object space, final long key) throws SQLException {
        final boolean isLocked = number("SELECT GET_LOCK(" + KEY + ", 0)", space, key) != 0;
        if (isLocked) {
            keysLocked.push(new LockName(space, key));
        }
        return isLocked;
    }

    @Override
    void keepLock(final long key) {}

    @Override
    void stopKeepingLock() {}

    @Override
    void unlockAll() throws SQLException {
        while (!keysLocked.isEmpty()) {
            final LockName lock = keysLocked.pop();
            number("SELECT RELEASE_LOCK(" + KEY + ")", lock.space(), lock.key());
        }
        if (hasSetSnapshotIsolation) {
            number("SET SESSION innodb_snapshot_isolation = OFF");
            hasSetSnapshotIsolation = false;
        }
    }

    @Override
    void terminateOwner(final long key) throws SQLException {
        final long owner = number("SELECT IS_USED_LOCK(" + KEY + ")", lockSpace(), key);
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
        number("INSERT INTO " + name() + " VALUES (?, 0, 0) ON DUPLICATE KEY UPDATE token = token", resource);
        // A lock is on the newest version of a row, whatever the snapshot has.
        nonceFound = number(nonceQuery() + " FOR UPDATE", resource);
        if (nonceFound != number(nonceQuery(), resource)) {
            throw new SQLTransactionRollbackException(
                    "This transaction has begun to read before an earlier one under the lock committed: resource="
                            + resource + ". Retry it, or acquire the lock before the transaction begins.",
                    SERIALIZATION_FAILURE);
        }
        return token(resource);
    }

    @Override
    boolean hasLocksIn(final Object space) {
        return keysLocked.stream().anyMatch(lock -> lock.space().equals(space));
    }

    /** A table that the login may not change is another application's. */
    @Override
    void checkSnapshot(final String resource) throws SQLException {
        try {
            super.checkSnapshot(resource);
        } catch (final SQLException failure) {
            if (failure.getErrorCode() != ACCESS_DENIED) {
                throw failure;
            }
        }
    }

    @Override
    void checkLastWorkFinished(final String resource) throws SQLException {
        final boolean isUnfinished = nonceFound != 0 && nonceFound % 2 == 0;
        if (isUnfinished && keepsSnapshot()) {
            throw new SQLTransactionRollbackException(
                    "Earlier work under the lock committed in parts and was cut off, so this transaction's snapshot"
                            + " may lack a part: resource=" + resource + ". Retry it.",
                    SERIALIZATION_FAILURE);
        }
    }

    /** The named locks outlast a commit, so a successor still terminates the session before it begins. */
    @Override
    void update(final String resource, final long token, final long nonce) throws SQLException {
        number("UPDATE " + name() + " SET token = ?, nonce = ? WHERE resource = ?", token, nonce, resource);
    }

    @Override
    boolean allowCommit(final String resource, final long nonce) throws SQLException {
        number("UPDATE " + name() + " SET nonce = nonce + 1 WHERE resource = ? AND nonce = ?", resource, nonce);
        return number(nonceQuery() + " FOR UPDATE", resource) == nonce + 1;
    }

    private String nonceQuery() {
        return "SELECT nonce FROM " + name() + " WHERE resource = ?";
    }
}
