package io.fencegate.jdbc.internal;

import java.sql.Connection;
import java.sql.SQLException;

/** PostgreSQL, whose advisory locks end with the transaction. */
final class PostgresTable extends FenceTable {
    /** The tables of different schemas have different locks. */
    private static final String KEY = "(? # 'fencegate_fences'::regclass::oid::bigint)";

    /** A query or an update would take predicate locks, and serializable transactions of other names would fail. */
    private static final String UPSERT =
            "INSERT INTO fencegate_fences VALUES (?, 0, 0) ON CONFLICT (resource) DO UPDATE SET ";

    PostgresTable(final Connection connection) {
        super(connection);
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
    void unlock(final long key) {}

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

    /** No resource has a line break in its name, so the deferred foreign key is violated. */
    @Override
    void update(final String resource, final long token, final long nonce) throws SQLException {
        final String pending = "the work of a fenced transaction must not commit\n";
        number(UPSERT + "token = ?, nonce = ?, pending = ?", resource, token, nonce, pending);
    }

    @Override
    long allowCommit(final String resource) throws SQLException {
        return number(UPSERT + "pending = NULL RETURNING nonce", resource);
    }
}
