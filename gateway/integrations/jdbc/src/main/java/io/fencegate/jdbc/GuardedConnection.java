package io.fencegate.jdbc;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * The connection that the work gets. It cannot end its transaction, because the statements after that would not be
 * fenced.
 *
 * @param connection the real connection
 */
record GuardedConnection(Connection connection) implements InvocationHandler {
    static Connection of(final Connection connection) {
        return (Connection) Proxy.newProxyInstance(
                GuardedConnection.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                new GuardedConnection(connection));
    }

    @Override
    public Object invoke(final Object proxy, final Method method, final Object[] arguments) throws Throwable {
        final String name = method.getName();
        if ("commit".equals(name)
                || "rollback".equals(name) && arguments == null
                || "setAutoCommit".equals(name) && Boolean.TRUE.equals(arguments[0])) {
            throw new SQLException("The work of a fenced transaction must not call " + name
                    + ". Return to commit, or throw to roll back.");
        }
        try {
            return switch (name) {
                case "close" -> null;
                case "equals" -> proxy == arguments[0];
                default -> method.invoke(connection, arguments);
            };
        } catch (final InvocationTargetException failure) {
            throw failure.getCause();
        }
    }
}
