package io.fencegate.jdbc.internal;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Set;

/** The statements on {@code fencegate_fences} and on the database's named locks, for one connection. */
public abstract class FenceTable {
    static final String SERIALIZATION_FAILURE = "40001";

    private static final int MARIADB_RECORD_CHANGED = 1020;
    private static final Set<String> MISSING_TABLE = Set.of("42P01", "42S02");

    final Connection connection;

    FenceTable(final Connection connection) {
        this.connection = connection;
    }

    public static FenceTable of(final Connection connection) throws SQLException {
        return of(connection, true);
    }

    /** {@code outlastsTransaction} is false if the connection returns to its pool with the commit, as under JTA. */
    public static FenceTable of(final Connection connection, final boolean outlastsTransaction) throws SQLException {
        final String product = connection.getMetaData().getDatabaseProductName();
        if ("PostgreSQL".equals(product)) {
            return new PostgresTable(connection, outlastsTransaction);
        }
        // MySQL's driver reports every server as MySQL.
        if ("MariaDB".equals(product)
                || connection.getMetaData().getDatabaseProductVersion().contains("MariaDB")) {
            return new MariaDbTable(connection);
        }
        throw new SQLFeatureNotSupportedException(
                "Fenced transactions need PostgreSQL or MariaDB: database=" + product);
    }

    /** Returns whether a new transaction may succeed where this one has failed. */
    public static boolean isSerializationFailure(final SQLException failure) {
        return SERIALIZATION_FAILURE.equals(failure.getSQLState()) || failure.getErrorCode() == MARIADB_RECORD_CHANGED;
    }

    /** Returns whether the connection's transaction has work that a commit would store. */
    public abstract boolean isInTransaction() throws SQLException;

    /** Returns the first command in the work's SQL that could end the named locks, or null. */
    public abstract String unlockingCommand(String sql);

    /** Throws if the work's SQL could commit without the named locks. {@code sql} is empty for a batch of any SQL. */
    abstract void beforeExecution(String sql) throws SQLException;

    /** Returns whether the resource's named lock outlasts a transaction that the work ends. */
    abstract boolean hasSessionLock();

    abstract String definition();

    /** Takes a named lock without waiting. It lasts at least until the transaction ends. */
    abstract boolean tryLock(long key) throws SQLException;

    /** Makes a named lock that is taken outlast any commit or rollback, if the session does. */
    abstract void keepLock(long key) throws SQLException;

    /** Undoes {@link #keepLock} inside the transaction that took the lock, unless that has failed. */
    abstract void stopKeepingLock() throws SQLException;

    /** Runs after the transaction has ended, and leaves none open. */
    abstract void unlockAll() throws SQLException;

    /** Terminates the session that has a named lock, if one has. */
    abstract void terminateOwner(long key) throws SQLException;

    /**
     * Locks a resource's row, which starts with token 0, and returns its token.
     *
     * @throws SQLException a serialization failure, if the transaction's snapshot lacks a fenced transaction
     */
    abstract long lockRow(String resource) throws SQLException;

    /** Throws a serialization failure if the locked row's nonce cannot show whether the snapshot is too old. */
    abstract void checkLastWorkFinished(String resource) throws SQLException;

    /** Changes the locked row, with an even nonce. A commit may fail until {@link #allowCommit}. */
    abstract void update(String resource, long token, long nonce) throws SQLException;

    /** Marks the work as finished, and returns whether the row still had its nonce. */
    abstract boolean allowCommit(String resource, long nonce) throws SQLException;

    /** Returns a resource's token, or 0. It creates a missing table, so it needs auto-commit. */
    public final long tokenOrCreate(final String resource) throws SQLException {
        try {
            return token(resource);
        } catch (final SQLException failure) {
            if (!MISSING_TABLE.contains(String.valueOf(failure.getSQLState()))) {
                throw failure;
            }
        }
        SQLException refusal = null;
        try {
            number(definition());
        } catch (final SQLException deniedOrConcurrent) {
            refusal = deniedOrConcurrent;
        }
        try {
            return token(resource);
        } catch (final SQLException failure) {
            throw explained(failure, refusal);
        }
    }

    /** Adds the remedy to a failure that is due to the missing table. */
    final SQLException explained(final SQLException failure, final SQLException cause) {
        return MISSING_TABLE.contains(String.valueOf(failure.getSQLState()))
                ? new SQLException(
                        "The table of fences is missing, and could not be created. Run: " + definition(),
                        failure.getSQLState(),
                        cause == null ? failure : cause)
                : failure;
    }

    final long token(final String resource) throws SQLException {
        return number("SELECT token FROM fencegate_fences WHERE resource = ?", resource);
    }

    /** Runs a statement, and returns the first value of its result, or 0. */
    final long number(final String sql, final Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            if (!statement.execute()) {
                return 0;
            }
            try (ResultSet rows = statement.getResultSet()) {
                return rows.next() ? rows.getLong(1) : 0;
            }
        }
    }
}
