package io.fencegate.jdbc.internal;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.sql.Wrapper;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.stream.Stream;

/**
 * The connection that the work gets. It refuses to end the transaction or its locks, and so do its statements, result
 * sets and metadata, and the interfaces that they unwrap to. Each has all interfaces of the object that it guards.
 */
public final class GuardedConnection {
    /** An XA pool discards a connection after an error without a state. */
    private static final String INVALID_TRANSACTION_TERMINATION = "2D000";

    private static final ClassValue<Class<?>[]> INTERFACES = new ClassValue<>() {
        @Override
        protected Class<?>[] computeValue(final Class<?> type) {
            return supertypesOf(type)
                    .filter(each -> each.isInterface() && !each.isSealed() && Modifier.isPublic(each.getModifiers()))
                    .filter(each -> each.getModule().isExported(each.getPackageName()))
                    .distinct()
                    .toArray(Class<?>[]::new);
        }
    };

    private final FenceTable table;
    private final Connection guarded;
    private final List<TransactionFence> fences = new ArrayList<>();

    /** How many of the fences are older than each savepoint. A savepoint from before this guard is not listed. */
    private final Map<Savepoint, Integer> fencesBefore = new WeakHashMap<>();

    /** If there are any, each statement runs in a transaction of its own that they fence. */
    private final List<Claim> claimsPerStatement;

    private volatile String commandRefused;

    /** Guards the table's connection. */
    public GuardedConnection(final FenceTable table) {
        this(table, List.of());
    }

    private GuardedConnection(final FenceTable table, final List<Claim> claimsPerStatement) {
        this.table = table;
        this.claimsPerStatement = claimsPerStatement;
        guarded = (Connection) new Guard(table.connection, null, "").proxy;
    }

    /** Returns a proxy for use after this guard's transaction, which fences and commits each statement on its own. */
    public Connection fencingEachStatement(final List<Claim> claims) {
        return new GuardedConnection(table, claims).proxy();
    }

    /** Returns whether the transaction that a connection is in has a guard. */
    public static boolean isGuardedTransaction(final Connection connection) {
        final GuardedConnection guard = of(connection);
        return guard != null && guard.claimsPerStatement.isEmpty();
    }

    /** Returns the connection that a proxy guards, or the argument if it is no such proxy. */
    public static Connection targetOf(final Connection connection) {
        final GuardedConnection guard = of(connection);
        return guard == null ? connection : guard.table.connection;
    }

    /** Returns the guard of a proxy, or null if the argument is no such proxy. */
    public static GuardedConnection of(final Connection connection) {
        return Proxy.isProxyClass(connection.getClass())
                        && Proxy.getInvocationHandler(connection) instanceof Guard guard
                ? guard.owner()
                : null;
    }

    /** Enters a fence again after each rollback to a savepoint from before it. A second call does nothing. */
    public void keepAcrossSavepoints(final TransactionFence fence) {
        if (!fences.contains(fence)) {
            fences.add(fence);
        }
    }

    public Connection proxy() {
        return guarded;
    }

    /** Work that has ignored the refusal of its {@code ROLLBACK} must not commit what it meant to undo. */
    public void checkNoSqlRefused() throws SQLException {
        if (commandRefused != null) {
            throw refusal("send " + commandRefused);
        }
    }

    private void checkSql(final String sql) throws SQLException {
        final String command = table.unlockingCommand(sql);
        if (command != null) {
            commandRefused = command;
            throw refusal("send " + command);
        }
    }

    private void trackSavepoints(final String name, final Object argument, final Object result) throws SQLException {
        if (result instanceof Savepoint savepoint) {
            fencesBefore.put(savepoint, fences.size());
        } else if ("rollback".equals(name) && argument instanceof Savepoint savepoint) {
            for (final TransactionFence undone :
                    fences.subList(fencesBefore.getOrDefault(savepoint, 0), fences.size())) {
                undone.reenter();
            }
        }
    }

    private static void checkConnectionCall(final String name, final Object argument) throws SQLException {
        if ("commit".equals(name)
                || "rollback".equals(name) && argument == null
                || "setAutoCommit".equals(name) && Boolean.TRUE.equals(argument)) {
            throw refusal("call " + name);
        }
    }

    static SQLException refusal(final String action) {
        return new SQLException(
                "The work of a fenced transaction must not " + action + ". Return to commit, or throw to roll back.",
                INVALID_TRANSACTION_TERMINATION);
    }

    private static Stream<Class<?>> supertypesOf(final Class<?> type) {
        final Stream<Class<?>> direct =
                Stream.concat(Stream.ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()));
        return Stream.concat(Stream.of(type), direct.flatMap(GuardedConnection::supertypesOf));
    }

    /** Intercepts the calls of one JDBC object. */
    private final class Guard implements InvocationHandler {
        private final Object target;
        private final Guard parent;
        private final String sqlPrepared;
        private final Object proxy;

        /** {@code parent} has returned the target, and is null for the connection. */
        Guard(final Object target, final Guard parent, final String sqlPrepared) {
            this.target = target;
            this.parent = parent;
            this.sqlPrepared = sqlPrepared;
            proxy = Proxy.newProxyInstance(target.getClass().getClassLoader(), INTERFACES.get(target.getClass()), this);
        }

        GuardedConnection owner() {
            return GuardedConnection.this;
        }

        @Override
        public Object invoke(final Object self, final Method method, final Object[] arguments) throws Throwable {
            final String name = method.getName();
            final Object first = arguments == null ? null : arguments[0];
            if ("equals".equals(name)) {
                // Spring closes a connection that was borrowed before the fence, unless it equals the bound one.
                return proxy == first || target.equals(first);
            }
            if ("unwrap".equals(name) && first instanceof Class<?> type && !type.isInterface()) {
                // No proxy can stand in for a class. FenceTable.keepLock covers its SQL.
                return ((Wrapper) target).unwrap(type);
            }
            if (target instanceof Connection) {
                checkConnectionCall(name, first);
                if ("close".equals(name)) {
                    return null;
                }
            }
            final boolean isExecution = name.startsWith("exec");
            String sql = sqlPrepared;
            if ((isExecution || name.startsWith("prepare") || "addBatch".equals(name))
                    && first instanceof String text) {
                checkSql(text);
                sql = text;
            }
            if (isExecution) {
                table.beforeExecution(sql);
            }
            try {
                final Object result = isExecution && !claimsPerStatement.isEmpty()
                        ? invokeFenced(method, arguments)
                        : method.invoke(target, arguments);
                trackSavepoints(name, first, result);
                return guard(result, method.getReturnType(), sql);
            } catch (final InvocationTargetException failure) {
                throw failure.getCause();
            }
        }

        private Object invokeFenced(final Method method, final Object[] arguments)
                throws SQLException, ReflectiveOperationException {
            try (OwnTransaction transaction = new OwnTransaction(table.connection, claimsPerStatement)) {
                transaction.begin();
                final Object result = method.invoke(target, arguments);
                transaction.commitWork();
                return result;
            }
        }

        private Object guard(final Object result, final Class<?> declared, final String sql) {
            if (!declared.isInterface() && declared != Object.class) {
                return result;
            }
            for (Guard known = this; known != null; known = known.parent) {
                if (known.target == result) {
                    return known.proxy;
                }
            }
            final boolean leadsToSql = result instanceof Connection
                    || result instanceof Statement
                    || result instanceof ResultSet
                    || result instanceof DatabaseMetaData;
            return leadsToSql ? new Guard(result, this, result instanceof Connection ? "" : sql).proxy : result;
        }
    }
}
