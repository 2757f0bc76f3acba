package io.fencegate.jdbc;

import io.fencegate.jdbc.internal.FenceTable;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * The connection that the work gets, and its statements. They refuse to end the transaction or its locks. Work that
 * gets around them, as with {@code unwrap}, is still fenced by the session's named lock.
 */
final class GuardedConnection {
    private final Connection connection;
    private final FenceTable table;
    private final Connection guarded;

    private volatile String commandRefused;

    GuardedConnection(final Connection connection, final FenceTable table) {
        this.connection = connection;
        this.table = table;
        guarded = newProxy(Connection.class, this::onConnectionCall);
    }

    Connection proxy() {
        return guarded;
    }

    /** Work that has ignored the refusal of its {@code ROLLBACK} must not commit what it meant to undo. */
    void checkNoSqlRefused() throws SQLException {
        if (commandRefused != null) {
            throw refusal("send " + commandRefused);
        }
    }

    private Object onConnectionCall(final Object proxy, final Method method, final Object[] arguments)
            throws Throwable {
        final String name = method.getName();
        if ("commit".equals(name)
                || "rollback".equals(name) && arguments == null
                || "setAutoCommit".equals(name) && Boolean.TRUE.equals(arguments[0])) {
            throw refusal("call " + name);
        }
        final Object result = "close".equals(name) ? null : forward(connection, proxy, method, arguments);
        return Statement.class.isAssignableFrom(method.getReturnType())
                ? newProxy(
                        method.getReturnType(), (statement, call, values) -> forward(result, statement, call, values))
                : result;
    }

    private Object forward(final Object target, final Object proxy, final Method method, final Object[] arguments)
            throws Throwable {
        final String name = method.getName();
        final boolean takesSql = name.startsWith("prepare") || name.startsWith("execute") || "addBatch".equals(name);
        if (takesSql && arguments != null && arguments[0] instanceof String sql) {
            final String command = table.unlockingCommand(sql);
            if (command != null) {
                commandRefused = command;
                throw refusal("send " + command);
            }
        }
        try {
            return switch (name) {
                case "getConnection" -> guarded;
                case "equals" -> proxy == arguments[0];
                default -> method.invoke(target, arguments);
            };
        } catch (final InvocationTargetException failure) {
            throw failure.getCause();
        }
    }

    private static SQLException refusal(final String action) {
        return new SQLException(
                "The work of a fenced transaction must not " + action + ". Return to commit, or throw to roll back.");
    }

    private static <T> T newProxy(final Class<T> type, final InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(GuardedConnection.class.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
