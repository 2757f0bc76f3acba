package io.fencegate.jdbc.internal;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * PostgreSQL. Its advisory locks end with the transaction, unless they are taken for the session too. That is left out
 * behind a pooler, which may give the session to another client before the lock is freed.
 */
final class PostgresTable extends FenceTable {
    /** The tables of different schemas have different locks. */
    private static final String KEY = "(? # 'fencegate_fences'::regclass::oid::bigint)";

    /** A query or an update would take predicate locks, and serializable transactions of other names would fail. */
    private static final String UPSERT =
            "INSERT INTO fencegate_fences VALUES (?, 0, 0) ON CONFLICT (resource) DO UPDATE SET ";

    private static final String IN_FAILED_TRANSACTION = "25P02";

    private final boolean outlastsTransaction;

    /** The session's lock, or null. It is resolved once, because the work may change the search path. */
    private Long keyKept;

    PostgresTable(final Connection connection, final boolean outlastsTransaction) {
        super(connection);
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
    boolean hasSessionLock() {
        return keyKept != null;
    }

    @Override
    public boolean isInTransaction() throws SQLException {
        return number("SELECT (pg_current_xact_id_if_assigned() IS NOT NULL)::int") != 0;
    }

    @Override
    String definition() {
        return "CREATE TABLE IF NOT EXISTS fencegate_fences"
                + " (resource text PRIMARY KEY, token bigint NOT NULL, nonce bigint NOT NULL,"
                + " pending text REFERENCES fencegate_fences DEFERRABLE INITIALLY DEFERRED)";
    }

    @Override
    boolean tryLock(final long key) throws SQLException {
        return number("SELECT pg_try_advisory_xact_lock(" + KEY + ")::int", key) != 0;
    }

    @Override
    void keepLock(final long key) throws SQLException {
        if (outlastsTransaction) {
            final long resolved = number(
                    "SELECT k, pg_advisory_lock(k) FROM (SELECT " + KEY + " AS k) AS resolved"
                            + " WHERE pg_backend_pid() = coalesce(?::int, pg_backend_pid())",
                    key,
                    processIdAtLogin());
            keyKept = resolved == 0 ? null : resolved;
        }
    }

    /** A pooler reports an id of its own. Returns null if the driver does not show it. */
    private Object processIdAtLogin() {
        try {
            final ClassLoader loader =
                    connection.unwrap(Connection.class).getClass().getClassLoader();
            final Class<?> type = Class.forName("org.postgresql.PGConnection", false, loader);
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
    void terminateOwner(final long key) throws SQLException {
        number(
                "SELECT pg_terminate_backend(pid)::int FROM pg_locks WHERE locktype = 'advisory' AND granted"
                        + " AND database = (SELECT oid FROM pg_database WHERE datname = current_database())"
                        + " AND objsubid = 1 AND ((classid::bigint << 32) | objid::bigint) = " + KEY,
                key);
    }

    @Override
    long lockRow(final String resource) throws SQLException {
        return number(UPSERT + "pending = NULL RETURNING token", resource);
    }

    /** Unfinished work cannot commit its nonce. */
    @Override
    void checkLastWorkFinished(final String resource) {}

    /** No resource has a line break in its name, so the deferred foreign key is violated. */
    @Override
    void update(final String resource, final long token, final long nonce) throws SQLException {
        final String pending = "the work of a fenced transaction must not commit\n";
        number(UPSERT + "token = ?, nonce = ?, pending = ?", resource, token, nonce, pending);
    }

    @Override
    boolean allowCommit(final String resource, final long nonce) throws SQLException {
        return number(UPSERT + "pending = NULL RETURNING nonce", resource) == nonce;
    }
}
