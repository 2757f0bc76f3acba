package io.fencegate.jdbc.internal;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** Runs the fence's own statements, which need at most one row of their results. */
final class Sql {
    private Sql() {}

    /**
     * Some statements.
     *
     * @param <T> their result
     */
    interface Call<T> {
        T call() throws SQLException;
    }

    /** Some statements without a result. */
    interface Action {
        void run() throws SQLException;
    }

    /**
     * Converts the current row.
     *
     * @param <T> the result
     */
    interface RowMapper<T> {
        T map(ResultSet row) throws SQLException;
    }

    /** Returns the first value of a statement's result, or 0. */
    static long number(final Connection connection, final String sql, final Object... parameters) throws SQLException {
        final Long value = firstRow(connection, sql, row -> row.getLong(1), parameters);
        return value == null ? 0 : value;
    }

    /** Returns the first value of a statement's result, or null. */
    static String text(final Connection connection, final String sql, final Object... parameters) throws SQLException {
        return firstRow(connection, sql, row -> row.getString(1), parameters);
    }

    /** Returns the first row of a statement's result, or null. */
    static <T> T firstRow(
            final Connection connection, final String sql, final RowMapper<T> mapper, final Object... parameters)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            if (!statement.execute()) {
                return null;
            }
            try (ResultSet rows = statement.getResultSet()) {
                return rows.next() ? mapper.map(rows) : null;
            }
        }
    }
}
