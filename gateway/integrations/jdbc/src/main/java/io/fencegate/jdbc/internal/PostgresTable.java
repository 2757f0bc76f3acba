package io.fencegate.jdbc.internal;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;

/**
 * PostgreSQL. Its advisory locks end with the transaction, unless they are taken for the session too. That is left out
 * behind a pooler, which may give the session to another client before the lock is freed, and under JTA. A
 * {@link PostgresDriverGuard} then keeps the work from ending the transaction.
 */
final class PostgresTable extends FenceTable {
    /**
     * A commit runs the query of such a cursor, which fails. A deferred constraint would also fail at the work's
     * {@code SET CONSTRAINTS}. The fences of one transaction share the cursor.
     */
    private static final String BLOCK_COMMIT = "DECLARE fencegate_unfinished NO SCROLL CURSOR WITH HOLD FOR"
            + " SELECT concat('the work of a fenced transaction must not commit')::int";

    private static final String IS_COMMIT_BLOCKED =
            "(SELECT count(*) FROM pg_cursors WHERE name = 'fencegate_unfinished')";
    private static final String FROM_OWNER = " FROM pg_locks WHERE locktype = 'advisory' AND granted"
            + " AND database = (SELECT oid FROM pg_database WHERE datname = current_database())"
            + " AND objsubid = 1 AND ((classid::bigint << 32) | objid::bigint) = ?";

    /** Every login can read the catalog, but a snapshot lacks the tables that are newer. */
    private static final String MAY_HAVE_OTHER_TABLES =
            "SELECT (count(*) > 1 OR current_setting('transaction_isolation') NOT LIKE 'read %')::int"
                    + " FROM pg_class WHERE relname = 'fencegate_fences' AND relkind <> 'v'";

    private static final String MISSING_TABLE = "42P01";
    private static final String IN_FAILED_TRANSACTION = "25P02";

    private final boolean outlastsTransaction;

    /** The session's lock, or null. */
    private Long keyKept;

    private PostgresDriverGuard driverGuard;

    private record Found(long nonce, boolean isCommitBlocked) {}

    PostgresTable(final Connection connection, final boolean outlastsTransaction) throws SQLException {
        super(new PostgresLocator(connection), MISSING_TABLE);
        this.outlastsTransaction = outlastsTransaction;
    }

    @Override
    public String unlockingCommand(final String sql) {
        return PostgresScript.firstTransactionEnd(sql);
    }

    /** SQL cannot commit without an {@link #unlockingCommand}. */
    @Override
    void beforeExecution(final String sql) {}

    @Override
    public boolean isInTransaction() throws SQLException {
        return number("SELECT (pg_current_xact_id_if_assigned() IS NOT NULL)::int") != 0;
    }

    /** Earlier releases block a commit through the column {@code pending}. */
    @Override
    String definition() {
        return "CREATE TABLE IF NOT EXISTS fencegate_fences"
                + " (resource text PRIMARY KEY, token bigint NOT NULL, nonce bigint NOT NULL,"
                + " pending text REFERENCES fencegate_fences DEFERRABLE INITIALLY DEFERRED)";
    }

    @Override
    boolean tryLock(final long key) throws SQLException {
        return number("SELECT pg_try_advisory_xact_lock(?)::int", advisoryKey(key)) != 0;
    }

    /** Each branch of a JTA transaction needs it, because the lock ends with the branch's commit. */
    @Override
    boolean tryCommitLock(final long key) throws SQLException {
        return number("SELECT pg_try_advisory_xact_lock_shared(?)::int", key) != 0;
    }

    @Override
    boolean hasCommitLock(final long key, final long sessionId) throws SQLException {
        return number("SELECT 1" + FROM_OWNER + " AND pid = ?", key, sessionId) != 0;
    }

    @Override
    boolean isCommitLockFree(final long key) throws SQLException {
        return number("SELECT CASE WHEN pg_try_advisory_lock(?) THEN pg_advisory_unlock(?)::int END", key, key) != 0;
    }

    @Override
    boolean mayHaveOtherTables() throws SQLException {
        return number(MAY_HAVE_OTHER_TABLES) != 0;
    }

    @Override
    void keepLock(final long key) throws SQLException {
        final String lockIfDirect =
                "SELECT 1, pg_advisory_lock(?) WHERE pg_backend_pid() = coalesce(?::int, pg_backend_pid())";
        if (outlastsTransaction && number(lockIfDirect, advisoryKey(key), processIdAtLogin()) != 0) {
            keyKept = advisoryKey(key);
        } else {
            driverGuard = PostgresDriverGuard.acquire(connection);
        }
    }

    @Override
    void checkNoEndRefused() throws SQLException {
        if (driverGuard != null) {
            driverGuard.checkNoSqlRefused();
        }
    }

    @Override
    public void allowEnd() {
        if (driverGuard != null) {
            driverGuard.release();
        }
    }

    /** A pooler reports an id of its own. Returns null if the driver does not show it. */
    private Object processIdAtLogin() {
        try {
            final Class<?> type = PostgresDriverGuard.driverClass(connection, "PGConnection");
            return type.getMethod("getBackendPID").invoke(connection.unwrap(type));
        } catch (final ReflectiveOperationException | SQLException otherDriver) {
            return null;
        }
    }

    @Override
    void stopKeepingLock() throws SQLException {
        try {
            if (keyKept != null) {
                unlockKept();
            }
        } catch (final SQLException failure) {
            if (!IN_FAILED_TRANSACTION.equals(failure.getSQLState())) {
                throw failure;
            }
        }
    }

    private void unlockKept() throws SQLException {
        number("SELECT pg_advisory_unlock(?)::int", keyKept);
        keyKept = null;
    }

    @Override
    void unlockAll() throws SQLException {
        if (keyKept != null) {
            final boolean wasAutoCommit = connection.getAutoCommit();
            connection.setAutoCommit(true);
            unlockKept();
            connection.setAutoCommit(wasAutoCommit);
        }
    }

    @Override
    <T> T withTemporaryLocks(final Sql.Call<T> statements) throws SQLException {
        final Savepoint unlocked = connection.setSavepoint();
        final T result = statements.call();
        connection.rollback(unlocked);
        connection.releaseSavepoint(unlocked);
        return result;
    }

    @Override
    boolean isOwnerPrepared(final long key) throws SQLException {
        return number("SELECT (pid IS NULL)::int" + FROM_OWNER, advisoryKey(key)) != 0;
    }

    @Override
    void terminateOwner(final long key) throws SQLException {
        number("SELECT pg_terminate_backend(pid)::int" + FROM_OWNER, advisoryKey(key));
    }

    @Override
    long lockRow(final String resource) throws SQLException {
        return number(upsert("pending = NULL RETURNING token"), resource);
    }

    /** Unfinished work cannot commit its nonce. */
    @Override
    void checkLastWorkFinished(final String resource) {}

    @Override
    void update(final String resource, final long token, final long nonce) throws SQLException {
        if (number(upsert("token = ?, nonce = ? RETURNING " + IS_COMMIT_BLOCKED), resource, token, nonce) == 0) {
            number(BLOCK_COMMIT);
        }
    }

    @Override
    boolean allowCommit(final String resource, final long nonce) throws SQLException {
        final Found found = Sql.firstRow(
                connection,
                upsert("pending = NULL RETURNING nonce, " + IS_COMMIT_BLOCKED),
                row -> new Found(row.getLong(1), row.getLong(2) != 0),
                resource);
        if (found.nonce() != nonce) {
            return false;
        }
        if (found.isCommitBlocked()) {
            number("CLOSE fencegate_unfinished");
        }
        return true;
    }

    /** The tables of different schemas have different locks. */
    private long advisoryKey(final long key) {
        return key ^ (Long) lockSpace();
    }

    /** A query or an update would take predicate locks, and serializable transactions of other names would fail. */
    private String upsert(final String change) {
        return "INSERT INTO " + name() + " VALUES (?, 0, 0) ON CONFLICT (resource) DO UPDATE SET " + change;
    }
}
