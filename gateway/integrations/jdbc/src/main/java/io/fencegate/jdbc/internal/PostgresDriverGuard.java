package io.fencegate.jdbc.internal;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;

/**
 * Refuses the end of a transaction inside pgjdbc, where no lock of the session can fence what would follow. Unlike a
 * {@link GuardedConnection}, it also sees the SQL of code that took the connection earlier, as a JPA provider does.
 * Neither the server nor the driver has a hook for that, so it wraps the query executor in the driver's private field.
 */
final class PostgresDriverGuard implements InvocationHandler {
    /** A JTA manager must still be able to roll back from a thread of its own, after a timeout. */
    private final Thread worker = Thread.currentThread();

    private final Object driverConnection;
    private final Field executorField;
    private final Object executor;
    private final Method nativeSql;

    private volatile boolean isReleased;
    private String commandRefused;

    private PostgresDriverGuard(final Object driverConnection, final Field executorField, final Method nativeSql)
            throws IllegalAccessException {
        this.driverConnection = driverConnection;
        this.executorField = executorField;
        this.nativeSql = nativeSql;
        executor = executorField.get(driverConnection);
    }

    /** Guards a connection until {@link #release}, or throws. The fences of one transaction share a guard. */
    static PostgresDriverGuard acquire(final Connection connection) throws SQLException {
        try {
            final Class<?> type = driverClass(connection, "jdbc.PgConnection");
            final Object driverConnection = connection.unwrap(type);
            final Field field = type.getDeclaredField("queryExecutor");
            field.setAccessible(true);
            if (field.get(driverConnection) instanceof Proxy proxy
                    && Proxy.getInvocationHandler(proxy) instanceof PostgresDriverGuard installed
                    && installed.worker == Thread.currentThread()
                    && !installed.isReleased) {
                return installed;
            }
            final PostgresDriverGuard guard = new PostgresDriverGuard(
                    driverConnection,
                    field,
                    driverClass(connection, "core.Query").getMethod("getNativeSql"));
            field.set(
                    driverConnection,
                    Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {field.getType()}, guard));
            return guard;
        } catch (final ReflectiveOperationException | SQLException | RuntimeException failure) {
            throw new SQLFeatureNotSupportedException(
                    "Behind a pooler or under JTA, a fenced transaction needs reflective access to pgjdbc's connection,"
                            + " or a ROLLBACK could escape the fence. Use pgjdbc 42, or a local transaction on a direct"
                            + " connection: cause=" + failure,
                    failure);
        }
    }

    /** Loads a class of pgjdbc, on which this module does not depend. */
    static Class<?> driverClass(final Connection connection, final String name)
            throws SQLException, ClassNotFoundException {
        final ClassLoader loader =
                connection.unwrap(Connection.class).getClass().getClassLoader();
        return Class.forName("org.postgresql." + name, false, loader);
    }

    /** After a JTA timeout, the connection's next user may have wrapped this guard. It then only passes calls on. */
    void release() {
        isReleased = true;
        try {
            if (executorField.get(driverConnection) instanceof Proxy proxy
                    && Proxy.getInvocationHandler(proxy) == this) {
                executorField.set(driverConnection, executor);
            }
        } catch (final IllegalAccessException impossible) {
            throw new IllegalStateException("The field was accessible when the guard was installed", impossible);
        }
    }

    void checkNoSqlRefused() throws SQLException {
        if (commandRefused != null) {
            throw GuardedConnection.refusal("send " + commandRefused);
        }
    }

    @Override
    public Object invoke(final Object self, final Method method, final Object[] arguments) throws Throwable {
        try {
            final boolean sendsSql = "execute".equals(method.getName()) || "startCopy".equals(method.getName());
            if (sendsSql && Thread.currentThread() == worker && !isReleased) {
                check(arguments[0] instanceof Object[] batch ? batch : new Object[] {arguments[0]});
            }
            return method.invoke(executor, arguments);
        } catch (final InvocationTargetException failure) {
            throw failure.getCause();
        }
    }

    /** The batch of a prepared statement repeats one query. */
    private void check(final Object[] queries) throws SQLException, ReflectiveOperationException {
        Object previous = null;
        for (final Object query : queries) {
            if (query != previous) {
                final String sql = query instanceof String text ? text : (String) nativeSql.invoke(query);
                final String command = PostgresScript.firstTransactionEnd(sql);
                if (command != null) {
                    commandRefused = command;
                    checkNoSqlRefused();
                }
            }
            previous = query;
        }
    }
}
