package io.fencegate.jdbc.internal;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the table on MariaDB, where {@code USE} and {@code SET ROLE} outlast the transaction. */
final class MariaDbLocator extends TableLocator {
    private static final String IN_DATABASE = " WHERE table_schema = ? AND table_name = 'fencegate_fences'";
    private static final Pattern URL_DATABASE = Pattern.compile("^[^/]*//[^/?]*/([^?]+)");
    private static final Pattern VIEW_DATABASE = Pattern.compile(" from `(.+)`\\.`fencegate_fences`$");

    MariaDbLocator(final Connection connection) {
        super(connection);
    }

    @Override
    Scope readScope() throws SQLException {
        return Sql.firstRow(
                connection, "SELECT DATABASE(), CURRENT_ROLE()", row -> new Scope(row.getString(1), row.getString(2)));
    }

    /** The fence never selects another database. */
    @Override
    void apply(final Scope target) throws SQLException {
        Sql.number(connection, "SET ROLE " + (target.role() == null ? "NONE" : quoted(target.role())));
    }

    @Override
    Location findSelected() throws SQLException {
        return scope.schema() == null ? null : findIn(scope.schema());
    }

    /** The server does not remember a session's first database. */
    @Override
    Location findDefault() throws SQLException {
        final Matcher database = URL_DATABASE.matcher(connection.getMetaData().getURL());
        return database.find() ? findIn(database.group(1)) : null;
    }

    @Override
    long sessionId() throws SQLException {
        return Sql.number(connection, "SELECT CONNECTION_ID()");
    }

    /** The definer's rights would not include those of its roles. */
    @Override
    void createView(final String table) throws SQLException {
        Sql.number(connection, "CREATE SQL SECURITY INVOKER VIEW fencegate_fences AS SELECT * FROM " + table);
    }

    /** A role adds to the login's own rights, but replaces its default role. */
    private Location findIn(final String database) throws SQLException {
        final Location visible = describe(database, scope.role());
        if (visible != null) {
            return visible;
        }
        final String defaultRole = Sql.text(
                connection, "SELECT role_name FROM information_schema.applicable_roles WHERE is_default = 'YES'");
        return defaultRole == null ? null : withRole(defaultRole, () -> describe(database, defaultRole));
    }

    private Location describe(final String database, final String role) throws SQLException {
        final String type =
                Sql.text(connection, "SELECT table_type FROM information_schema.tables" + IN_DATABASE, database);
        if ("VIEW".equals(type)) {
            final String query = Sql.text(
                    connection, "SELECT view_definition FROM information_schema.views" + IN_DATABASE, database);
            final Matcher target = VIEW_DATABASE.matcher(String.valueOf(query));
            if (target.find()) {
                return describe(target.group(1).replace("``", "`"), role);
            }
        }
        return type == null ? null : new Location(quoted(database) + ".fencegate_fences", database, role);
    }

    private static String quoted(final String identifier) {
        return "`" + identifier.replace("`", "``") + "`";
    }
}
