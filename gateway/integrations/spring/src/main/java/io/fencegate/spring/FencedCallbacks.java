package io.fencegate.spring;

import io.fencegate.jdbc.internal.Claim;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Fences the callbacks that run after a transaction has ended, if its fenced work has registered any. The leases are
 * retained until they return. A statement on the transaction's connection gets a fenced transaction of its own, and a
 * transaction that a callback begins is fenced at its commit.
 */
final class FencedCallbacks implements TransactionSynchronization {
    private final JoinedTransaction transaction;
    private final Key key;
    private final Map<String, Claim> claims = new LinkedHashMap<>();

    /** Runs after the callbacks that are to be fenced, or is null if there are none. */
    private End end;

    private int callbacksBeforeFlush = Integer.MAX_VALUE;
    private boolean hasBegun;

    /** The callbacks that have begun this transaction, or null. */
    private Object enclosing;

    /** Gives Spring its connection back. */
    private Runnable restoreConnection = () -> {};

    /** The key of the thread's running callbacks among Spring's resources. */
    private record Key(DataSource dataSource) {}

    private FencedCallbacks(final JoinedTransaction transaction) {
        this.transaction = transaction;
        key = new Key(transaction.dataSource());
    }

    /** Returns the transaction's instance, with these claims. Call it before the work, to precede its callbacks. */
    static FencedCallbacks of(final JoinedTransaction transaction) {
        final FencedCallbacks callbacks = findOrRegister(transaction);
        for (final Claim claim : transaction.claims()) {
            final Claim replaced = callbacks.claims.put(claim.name(), claim.share());
            if (replaced != null) {
                replaced.close();
            }
        }
        return callbacks;
    }

    private static FencedCallbacks findOrRegister(final JoinedTransaction transaction) {
        final DataSource dataSource = transaction.dataSource();
        for (final TransactionSynchronization other : EnclosingTransaction.callbacksOf(dataSource)) {
            if (other instanceof FencedCallbacks earlier && earlier.key.dataSource() == dataSource) {
                return earlier;
            }
        }
        final FencedCallbacks callbacks = new FencedCallbacks(transaction);
        EnclosingTransaction.register(dataSource, callbacks);
        return callbacks;
    }

    /** Fences the transaction that has just begun, if such a callback has begun it. */
    static void onTransactionBegun(final DataSource dataSource) {
        if (TransactionSynchronizationManager.getResource(new Key(dataSource)) instanceof FencedCallbacks running) {
            TransactionSynchronizationManager.registerSynchronization(running.new InnerTransaction());
        }
    }

    /** Returns how many callbacks the transaction has. */
    int count() {
        return EnclosingTransaction.callbacksOf(key.dataSource()).size();
    }

    /** Fences the callbacks that are registered so far. */
    void fenceRegistered() {
        end = new End();
        EnclosingTransaction.register(key.dataSource(), end);
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void beforeCompletion() {
        callbacksBeforeFlush = count();
    }

    /** JPA flushes the work's changes in the commit, and its entity listeners may register callbacks then. */
    @Override
    public void afterCommit() {
        if (count() > callbacksBeforeFlush) {
            fenceRegistered();
        }
        begin();
    }

    @Override
    public void afterCompletion(final int status) {
        begin();
    }

    private void begin() {
        if (end == null) {
            releaseLeases();
        } else if (!hasBegun) {
            hasBegun = true;
            enclosing = TransactionSynchronizationManager.unbindResourceIfPossible(key);
            TransactionSynchronizationManager.bindResource(key, this);
            if (TransactionSynchronizationManager.getResource(key.dataSource()) instanceof ConnectionHolder holder) {
                restoreConnection =
                        BoundConnectionGuard.replace(holder, transaction.guard().fencingEachStatement(claims()));
            }
        }
    }

    private void finish() {
        restoreConnection.run();
        TransactionSynchronizationManager.unbindResource(key);
        if (enclosing != null) {
            TransactionSynchronizationManager.bindResource(key, enclosing);
        }
        releaseLeases();
    }

    private void releaseLeases() {
        claims.values().forEach(Claim::close);
        claims.clear();
    }

    private List<Claim> claims() {
        return List.copyOf(claims.values());
    }

    /** Spring calls it after all earlier callbacks, because it has the lowest precedence. */
    private final class End implements TransactionSynchronization {
        @Override
        public void afterCompletion(final int status) {
            if (end == this) {
                finish();
            }
        }
    }

    /** Spring would not roll back if its listener threw at the start of the transaction, so this joins at the end. */
    private final class InnerTransaction implements TransactionSynchronization {
        @Override
        public void beforeCommit(final boolean isReadOnly) {
            if (!isReadOnly) {
                final JoinedTransaction inner =
                        JoinedTransaction.join(key.dataSource(), transaction.isLocal(), claims());
                of(inner).fenceRegistered();
                inner.fences().forEach(JoinedFence::prepareCommit);
            }
        }
    }
}
