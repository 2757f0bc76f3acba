package io.fencegate.jdbc.internal;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * Finds a connection's table of fences, and keeps it within reach while the application changes the schema or the role.
 * The table is that of the selected schema, or else that of the login's default schema.
 */
abstract class TableLocator {
    final Connection connection;

    /** The application's settings, as last read. */
    Scope scope;

    private Location location;

    /** Whether the selected schema had neither a table nor a view, so that anyone may create a second table there. */
    private boolean isFallback;

    /**
     * The settings that decide which table a name means, and what may be done with it.
     *
     * @param schema PostgreSQL's search path, or MariaDB's database
     * @param role the active role
     */
    record Scope(String schema, String role) {}

    /**
     * A table of fences.
     *
     * @param name the qualified and quoted name
     * @param lockSpace separates the named locks of different tables
     * @param role the role for its statements
     */
    record Location(String name, Object lockSpace, String role) {}

    TableLocator(final Connection connection) {
        this.connection = connection;
    }

    abstract Scope readScope() throws SQLException;

    abstract void apply(Scope target) throws SQLException;

    /** Returns the table that the unqualified name means, directly or through a view, or null. */
    abstract Location findSelected() throws SQLException;

    /** Returns the table that a new session of this login would use, or null. */
    abstract Location findDefault() throws SQLException;

    /** Returns the table that this scope would use if the located one did not exist, or null. */
    Location findShadowed() throws SQLException {
        final Location shared = findDefault();
        return shared == null || shared.lockSpace().equals(location.lockSpace()) ? null : shared;
    }

    abstract long sessionId() throws SQLException;

    /** Gives the selected schema a view {@code fencegate_fences} of a table. */
    abstract void createView(String table) throws SQLException;

    /** Makes a table visible that another session has created during this transaction. */
    void refreshCatalog() throws SQLException {}

    final Location location() {
        return location;
    }

    final boolean isFallback() {
        return isFallback;
    }

    /** Returns whether there is a table. Once one is found, it stays the same. */
    final boolean locate() throws SQLException {
        if (location == null) {
            refreshScope();
            final Location selected = findSelected();
            isFallback = selected == null;
            location = isFallback ? findDefault() : selected;
        }
        return location != null;
    }

    /**
     * Prepares the selected schema for {@link #locate}, with auto-commit. A schema that uses the default table gets a
     * view of it, because an earlier release would create a second table there, and miss the tokens.
     */
    final void createIfMissing(final String definition) throws SQLException {
        refreshScope();
        location = findSelected();
        if (location == null) {
            final Location shared = findDefault();
            if (shared == null) {
                Sql.number(connection, definition);
            } else {
                createView(shared.name());
            }
        }
    }

    /** Call it after the application's statements, and after a rollback. */
    final void refreshScope() throws SQLException {
        scope = readScope();
    }

    /** Throws if a holder that began in the current scope would use another table, and so not be fenced by this one. */
    final void checkSameTable() throws SQLException {
        refreshCatalog();
        final Location other = find();
        if (other != null && !other.lockSpace().equals(location.lockSpace())) {
            throw new SQLException("The transaction is fenced in " + location.name() + ", but has selected a schema"
                    + " whose fences are in " + other.name() + ". Select the schema before the fence begins, or retry"
                    + " if that table is new.");
        }
    }

    /** Runs statements on the located table, in the role that has the rights for it. */
    final <T> T withRights(final Sql.Call<T> statements) throws SQLException {
        return withRole(location.role(), statements);
    }

    /** Runs statements on another table than the located one, in the role that has the rights for it. */
    final <T> T at(final Location other, final Sql.Call<T> statements) throws SQLException {
        final Location located = location;
        location = other;
        try {
            return withRights(statements);
        } finally {
            location = located;
        }
    }

    final <T> T withRole(final String role, final Sql.Call<T> statements) throws SQLException {
        final Scope target = new Scope(scope.schema(), role);
        return target.equals(scope) ? statements.call() : within(target, statements);
    }

    /** Restores the application's scope afterwards, which its deferred triggers and a JPA flush still need. */
    <T> T within(final Scope target, final Sql.Call<T> statements) throws SQLException {
        apply(target);
        final T result;
        try {
            result = statements.call();
        } catch (final SQLException | RuntimeException failure) {
            try {
                apply(scope);
            } catch (final SQLException transactionFailed) {
                failure.addSuppressed(transactionFailed);
            }
            throw failure;
        }
        apply(scope);
        return result;
    }

    private Location find() throws SQLException {
        final Location selected = findSelected();
        return selected == null ? findDefault() : selected;
    }
}
