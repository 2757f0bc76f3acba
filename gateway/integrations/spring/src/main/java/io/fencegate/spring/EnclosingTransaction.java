package io.fencegate.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Gives access to a transaction's callbacks while it encloses a transaction of another manager. Spring suspends them
 * meanwhile, although the connection stays in use, and would give new ones to the inner transaction.
 */
final class EnclosingTransaction implements TransactionSynchronization {
    private final Key key;
    private final List<TransactionSynchronization> suspended = new ArrayList<>();

    private record Key(DataSource dataSource, Object connectionHolder) {
        static Key current(final DataSource dataSource) {
            return new Key(dataSource, TransactionSynchronizationManager.getResource(dataSource));
        }
    }

    private EnclosingTransaction(final Key key) {
        this.key = key;
    }

    /** Tracks the transactions that the manager begins from now on, if it reports them. A second call does nothing. */
    static void track(final DataSource dataSource, final PlatformTransactionManager manager) {
        new Tracker(dataSource).addTo(manager);
    }

    /** Returns the callbacks of the transaction that the data source's connection is in. */
    static List<TransactionSynchronization> callbacksOf(final DataSource dataSource) {
        final EnclosingTransaction enclosing = find(dataSource);
        return enclosing == null ? TransactionSynchronizationManager.getSynchronizations() : enclosing.suspended;
    }

    /** Adds a callback to the transaction that the data source's connection is in. */
    static void register(final DataSource dataSource, final TransactionSynchronization callback) {
        final EnclosingTransaction enclosing = find(dataSource);
        if (enclosing == null) {
            TransactionSynchronizationManager.registerSynchronization(callback);
        } else {
            enclosing.suspended.add(callback);
        }
    }

    private static EnclosingTransaction find(final DataSource dataSource) {
        return (EnclosingTransaction) TransactionSynchronizationManager.getResource(Key.current(dataSource));
    }

    @Override
    public void suspend() {
        suspended.addAll(TransactionSynchronizationManager.getSynchronizations());
        TransactionSynchronizationManager.bindResource(key, this);
    }

    /** Spring keeps callbacks in an ordered set, so the new ones follow the earlier ones, and none is repeated. */
    @Override
    public void resume() {
        TransactionSynchronizationManager.unbindResource(key);
        suspended.forEach(TransactionSynchronizationManager::registerSynchronization);
        suspended.clear();
    }

    private record Tracker(DataSource dataSource) implements TransactionExecutionListener {
        /** Replaces the manager's list, because other threads may be iterating over it. */
        void addTo(final PlatformTransactionManager manager) {
            if (manager instanceof ConfigurableTransactionManager configurable) {
                synchronized (Tracker.class) {
                    final CopyOnWriteArrayList<TransactionExecutionListener> listeners =
                            new CopyOnWriteArrayList<>(configurable.getTransactionExecutionListeners());
                    if (listeners.addIfAbsent(this)) {
                        configurable.setTransactionExecutionListeners(listeners);
                    }
                }
            }
        }

        @Override
        public void afterBegin(final TransactionExecution transaction, final Throwable failure) {
            // A connection that an enclosing transaction has bound stays with that one.
            if (failure == null
                    && transaction.isNewTransaction()
                    && TransactionSynchronizationManager.isSynchronizationActive()
                    && TransactionSynchronizationManager.hasResource(dataSource)
                    && find(dataSource) == null) {
                TransactionSynchronizationManager.registerSynchronization(
                        new EnclosingTransaction(Key.current(dataSource)));
                FencedCallbacks.onTransactionBegun(dataSource);
            }
        }
    }
}
