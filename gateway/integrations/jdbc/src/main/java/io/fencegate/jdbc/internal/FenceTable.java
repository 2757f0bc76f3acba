package io.fencegate.jdbc.internal;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;

/** The statements on {@code fencegate_fences} and on the database's named locks, for one connection. */
public abstract class FenceTable {
    static final String SERIALIZATION_FAILURE = "40001";

    /** A row or the table itself is newer than the snapshot. */
    private static final Set<Integer> MARIADB_SNAPSHOT_ERRORS = Set.of(1020, 1412);

    /** The schemas in which a joined transaction has used the default schema's table. */
    private static final Map<DataSource, Set<String>> FALLBACKS = Collections.synchronizedMap(new WeakHashMap<>());

    final Connection connection;
    final TableLocator locator;
    final String url;

    private final String missingTableState;

    FenceTable(final TableLocator locator, final String missingTableState) throws SQLException {
        this.locator = locator;
        this.missingTableState = missingTableState;
        connection = locator.connection;
        url = connection.getMetaData().getURL();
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
        return SERIALIZATION_FAILURE.equals(failure.getSQLState())
                || MARIADB_SNAPSHOT_ERRORS.contains(failure.getErrorCode());
    }

    /** Returns whether the connection's transaction has work that a commit would store. */
    public abstract boolean isInTransaction() throws SQLException;

    /** Returns the first command in the work's SQL that could end the named locks, or null. */
    public abstract String unlockingCommand(String sql);

    /** Throws if the work's SQL could commit without the named locks. {@code sql} is empty for a batch of any SQL. */
    abstract void beforeExecution(String sql) throws SQLException;

    abstract String definition();

    /** Takes a named lock without waiting. It lasts at least until the transaction ends. */
    abstract boolean tryLock(long key) throws SQLException;

    /** Like {@link #tryLock}, for a named lock that is the same for all tables of fences. Sessions may share it. */
    abstract boolean tryCommitLock(long key) throws SQLException;

    /** Returns whether no other session has such a lock. */
    abstract boolean isCommitLockFree(long key) throws SQLException;

    /** Returns whether a session of this server has such a lock. */
    abstract boolean hasCommitLock(long key, long sessionId) throws SQLException;

    /** Returns whether the transaction may have a snapshot, and could overwrite rows that are newer than that. */
    boolean mayOverwriteUnseenRows() throws SQLException {
        return false;
    }

    /** Makes the server refuse that, until {@link #unlockAll}. */
    void protectUnseenRows() throws SQLException {}

    /** Returns false only if no holder can have another table of fences. */
    abstract boolean mayHaveOtherTables() throws SQLException;

    /** Makes a named lock that is taken outlast any commit or rollback, or else refuses those until {@link #allowEnd}. */
    abstract void keepLock(long key) throws SQLException;

    /** Throws if the work has ignored such a refusal. */
    void checkNoEndRefused() throws SQLException {}

    /** Lets the transaction's owner end it. */
    public void allowEnd() {}

    /** Undoes {@link #keepLock} inside the transaction that took the lock, unless that has failed. */
    abstract void stopKeepingLock() throws SQLException;

    /** Runs after the transaction has ended, and leaves none open. */
    abstract void unlockAll() throws SQLException;

    /** Runs statements, and then frees their locks if the database can do that inside a transaction. */
    <T> T withTemporaryLocks(final Sql.Call<T> statements) throws SQLException {
        return statements.call();
    }

    /** Returns whether this connection's fence holds named locks of a table. */
    boolean hasLocksIn(final Object space) {
        return locator.location() != null && lockSpace().equals(space);
    }

    /** Returns whether a named lock belongs to a prepared transaction, which has no session to terminate. */
    boolean isOwnerPrepared(final long key) throws SQLException {
        return false;
    }

    /** Terminates the session that has a named lock, if one has. */
    abstract void terminateOwner(long key) throws SQLException;

    /**
     * Locks a resource's row, which starts with token 0, and returns its token.
     *
     * @throws SQLException a serialization failure, if the transaction's snapshot lacks a fenced transaction
     */
    abstract long lockRow(String resource) throws SQLException;

    /** Throws a serialization failure if the transaction's snapshot lacks a fenced transaction. */
    void checkSnapshot(final String resource) throws SQLException {
        lockRow(resource);
    }

    /** Throws a serialization failure if the locked row's nonce cannot show whether the snapshot is too old. */
    abstract void checkLastWorkFinished(String resource) throws SQLException;

    /** Changes the locked row, with an even nonce. A commit may fail until {@link #allowCommit}. */
    abstract void update(String resource, long token, long nonce) throws SQLException;

    /** Marks the work as finished, and returns whether the row still had its nonce. */
    abstract boolean allowCommit(String resource, long nonce) throws SQLException;

    /** Returns a resource's token, or 0. It creates a missing table, so it needs auto-commit. */
    public final long tokenOrCreate(final String resource) throws SQLException {
        SQLException refusal = null;
        try {
            locator.createIfMissing(definition());
        } catch (final SQLException deniedOrConcurrent) {
            refusal = deniedOrConcurrent;
        }
        require(refusal);
        return locator.withRights(() -> token(resource));
    }

    /** Creates a missing table. The connection must not be in a transaction. */
    public final void create() throws SQLException {
        final boolean wasAutoCommit = connection.getAutoCommit();
        connection.setAutoCommit(true);
        try {
            tokenOrCreate("");
        } finally {
            connection.setAutoCommit(wasAutoCommit);
        }
    }

    /**
     * Creates a missing table or view on a second connection, because this one is in a transaction. The view is tried
     * once: if the transaction itself has selected the schema, no second connection sees it, in any release.
     */
    public final void createThrough(final DataSource dataSource) throws SQLException {
        if (locator.locate() && !(locator.isFallback() && isFirstFallback(dataSource))) {
            return;
        }
        SQLException refusal = null;
        try (Connection second = dataSource.getConnection()) {
            final FenceTable other = of(second);
            // Some data sources return the connection of the current transaction.
            if (other.locator.sessionId() != locator.sessionId()) {
                other.create();
            }
        } catch (final SQLException failure) {
            refusal = failure;
        }
        locator.refreshCatalog();
        require(refusal);
    }

    private boolean isFirstFallback(final DataSource dataSource) {
        return FALLBACKS
                .computeIfAbsent(dataSource, key -> ConcurrentHashMap.newKeySet())
                .add(url + " " + locator.scope.schema());
    }

    /** Locates the table, or throws. {@code refusal} is the failure to create it, or null. */
    final void require(final SQLException refusal) throws SQLException {
        if (!locator.locate()) {
            throw new SQLException(
                    "The table of fences is missing in the selected schema (" + locator.scope.schema() + ") and in the"
                            + " login's default schema, and could not be created. If it is elsewhere, name that schema"
                            + " in the JDBC URL. Otherwise run: " + definition(),
                    missingTableState,
                    refusal);
        }
    }

    final String name() {
        return locator.location().name();
    }

    final Object lockSpace() {
        return locator.location().lockSpace();
    }

    final long token(final String resource) throws SQLException {
        return number("SELECT token FROM " + name() + " WHERE resource = ?", resource);
    }

    /** Runs a statement, and returns the first value of its result, or 0. */
    final long number(final String sql, final Object... parameters) throws SQLException {
        return Sql.number(connection, sql, parameters);
    }
}
