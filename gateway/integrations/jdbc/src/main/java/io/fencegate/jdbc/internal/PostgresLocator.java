package io.fencegate.jdbc.internal;

import java.sql.Connection;
import java.sql.SQLException;

/** Finds the table on PostgreSQL. It changes settings only for the transaction, which is safe behind a pooler. */
final class PostgresLocator extends TableLocator {
    /** The login's own rights. They are preferred, because they include terminating its other sessions. */
    private static final String NO_ROLE = "none";

    /** Unlike a query of the catalog, these functions do not depend on the transaction's snapshot. */
    private static final String DESCRIBE = "SELECT identity, id::bigint, type = 'view',"
            + " has_schema_privilege(session_user, schema::regnamespace::oid, 'USAGE')"
            + " AND has_table_privilege(session_user, id, 'UPDATE')"
            + " FROM (%s) AS found (id), pg_identify_object('pg_class'::regclass, id, 0) WHERE id IS NOT NULL";

    private static final String ON_PATH = DESCRIBE.formatted("SELECT to_regclass('fencegate_fences')::oid");
    private static final String NEXT_ON_PATH = DESCRIBE.formatted("SELECT candidate::oid"
            + " FROM unnest(current_schemas(false)) WITH ORDINALITY AS path (entry, rank),"
            + " to_regclass(quote_ident(entry) || '.fencegate_fences') AS candidate"
            + " WHERE candidate IS NOT NULL ORDER BY rank OFFSET 1 LIMIT 1");
    private static final String BEHIND_VIEW = DESCRIBE.formatted("SELECT refobjid FROM pg_rewrite JOIN pg_depend"
            + " ON classid = 'pg_rewrite'::regclass AND objid = pg_rewrite.oid AND refclassid = 'pg_class'::regclass"
            + " WHERE ev_class = ?::oid AND refobjid <> ev_class LIMIT 1");

    private record Relation(String name, long oid, boolean isView, boolean isOpenToLogin) {}

    PostgresLocator(final Connection connection) {
        super(connection);
    }

    @Override
    Scope readScope() throws SQLException {
        return Sql.firstRow(
                connection,
                "SELECT current_setting('search_path'), current_setting('role')",
                row -> new Scope(row.getString(1), row.getString(2)));
    }

    /** A null path is the login's default. */
    @Override
    void apply(final Scope target) throws SQLException {
        Sql.text(
                connection,
                "SELECT set_config('search_path', ?, true), set_config('role', ?, true)",
                target.schema(),
                target.role());
    }

    @Override
    <T> T within(final Scope target, final Sql.Call<T> statements) throws SQLException {
        if (!connection.getAutoCommit()) {
            return super.within(target, statements);
        }
        connection.setAutoCommit(false);
        try {
            apply(target);
            return statements.call();
        } finally {
            connection.rollback();
            connection.setAutoCommit(true);
        }
    }

    @Override
    Location findSelected() throws SQLException {
        final Relation table = onPath();
        return table == null ? null : locationOf(table);
    }

    /** A table that the login may not change is another application's. */
    @Override
    Location findDefault() throws SQLException {
        final Relation table = within(new Scope(null, NO_ROLE), this::onPath);
        return table == null || !table.isOpenToLogin() ? null : locationOf(table);
    }

    @Override
    Location findShadowed() throws SQLException {
        final Relation next = resolveView(describe(NEXT_ON_PATH));
        return next == null || !next.isOpenToLogin() ? super.findShadowed() : locationOf(next);
    }

    @Override
    long sessionId() throws SQLException {
        return Sql.number(connection, "SELECT pg_backend_pid()");
    }

    /** Without the check, each transaction could add an error to the server's log. */
    @Override
    void createView(final String table) throws SQLException {
        if (Sql.number(connection, "SELECT has_schema_privilege(current_schema(), 'CREATE')::int") != 0) {
            Sql.number(connection, "CREATE VIEW fencegate_fences AS SELECT * FROM " + table);
        }
    }

    /** A session updates its catalog cache when it locks a relation, as this function does. */
    @Override
    void refreshCatalog() throws SQLException {
        Sql.number(connection, "SELECT pg_relation_size('pg_am')");
    }

    private Location locationOf(final Relation table) {
        return new Location(table.name(), table.oid(), table.isOpenToLogin() ? NO_ROLE : scope.role());
    }

    private Relation onPath() throws SQLException {
        return resolveView(describe(ON_PATH));
    }

    private Relation resolveView(final Relation found) throws SQLException {
        final Relation target = found != null && found.isView() ? describe(BEHIND_VIEW, found.oid()) : null;
        return target == null ? found : target;
    }

    private Relation describe(final String sql, final Object... parameters) throws SQLException {
        return Sql.firstRow(
                connection,
                sql,
                row -> new Relation(row.getString(1), row.getLong(2), row.getBoolean(3), row.getBoolean(4)),
                parameters);
    }
}
