package io.fencegate.spring;

import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.connection.HeldLockSet;
import io.fencegate.client.error.LockLostException;
import io.fencegate.jdbc.FencedTransactions;
import io.fencegate.jdbc.internal.Claim;
import io.fencegate.jdbc.internal.Claims;
import io.fencegate.jdbc.internal.FenceTable;
import io.fencegate.jdbc.internal.OwnTransaction;
import io.fencegate.jdbc.internal.ThreadWork;
import io.fencegate.jdbc.internal.TransactionFence;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.dao.UncategorizedDataAccessException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Fences a Spring transaction on PostgreSQL or MariaDB with a lock, as {@link FencedTransactions} does for plain JDBC.
 * Everything in the transaction is fenced, whether it uses {@code JdbcTemplate}, JPA or another library.
 *
 * <pre>{@code
 * fenced.run(FencegateLockProvider.held(), () -> jdbc.update("UPDATE report SET sent = true"));
 * }</pre>
 *
 * <p>Thread-safe.
 */
public final class FencedTransactionTemplate implements SmartInitializingSingleton {
    private final DataSource dataSource;
    private final PlatformTransactionManager manager;
    private final TransactionTemplate transactions;

    /**
     * Creates a template.
     *
     * @param dataSource the database
     * @param transactionManager the manager of its transactions
     */
    public FencedTransactionTemplate(final DataSource dataSource, final PlatformTransactionManager transactionManager) {
        this.dataSource = Objects.requireNonNull(dataSource, "dataSource");
        manager = Objects.requireNonNull(transactionManager, "transactionManager");
        transactions = new TransactionTemplate(manager);
        EnclosingTransaction.track(dataSource, transactionManager);
    }

    /** Creates the table of fences if it is missing, which inside a transaction takes a second connection. */
    @Override
    public void afterSingletonsInstantiated() {
        try (Connection connection = dataSource.getConnection()) {
            FenceTable.of(connection).create();
        } catch (final SQLException failure) {
            System.getLogger("io.fencegate.spring")
                    .log(System.Logger.Level.WARNING, "Could not prepare fenced transactions: " + failure.getMessage());
        } catch (final RuntimeException noTarget) {
            // A routing data source has no tenant yet.
            System.getLogger("io.fencegate.spring")
                    .log(System.Logger.Level.INFO, "The table of fences will be created on first use: " + noTarget);
        }
    }

    /**
     * Runs work in the current transaction, or else in a new one, and fences that transaction until it ends. If the
     * lock is released earlier, its lease is {@linkplain HeldLock#retain() retained} until then.
     *
     * <p>Entities that JPA has loaded earlier are refreshed first. The work cannot suspend the transaction, as {@code
     * REQUIRES_NEW} and {@code NOT_SUPPORTED} do. The callbacks that it registers for after the commit are fenced too.
     *
     * @param held the lock, whose name selects the fence
     * @param work the statements
     * @throws LockLostException if the lock is lost, or a newer holder has begun; the transaction is rolled back
     * @throws org.springframework.dao.ConcurrencyFailureException if the current transaction's snapshot lacks an earlier
     *     one under the lock, or an entity has pending changes and is outdated; retry it
     */
    public void run(final HeldLock held, final Runnable work) {
        call(held, withoutResult(work));
    }

    /**
     * Like {@link #run(HeldLock, Runnable)}, and each lock of a set fences the transaction.
     *
     * @param held the locks
     * @param work the statements
     */
    public void run(final HeldLockSet held, final Runnable work) {
        call(held, withoutResult(work));
    }

    /**
     * Like {@link #run(HeldLock, Runnable)}, with a result.
     *
     * @param <T> the result
     * @param held the lock, whose name selects the fence
     * @param work the statements
     * @return the work's result
     */
    public <T> T call(final HeldLock held, final Supplier<T> work) {
        return callUnder(List.of(held), work);
    }

    /**
     * Like {@link #run(HeldLockSet, Runnable)}, with a result.
     *
     * @param <T> the result
     * @param held the locks
     * @param work the statements
     * @return the work's result
     */
    public <T> T call(final HeldLockSet held, final Supplier<T> work) {
        return callUnder(held.locks(), work);
    }

    private static Supplier<Void> withoutResult(final Runnable work) {
        return () -> {
            work.run();
            return null;
        };
    }

    private <T> T callUnder(final List<HeldLock> locks, final Supplier<T> work) {
        if (ThreadWork.current() == ThreadWork.JDBC) {
            throw ThreadWork.nestedCall();
        }
        // Another template's work may begin this transaction, because it is fenced.
        final ThreadWork enclosing = ThreadWork.NONE.enter();
        try (Claims claims = new Claims(locks)) {
            final List<EarlierEntities> earlier = EarlierEntities.of(manager);
            if (!TransactionSynchronizationManager.isActualTransactionActive()
                    && !TransactionSynchronizationManager.hasResource(dataSource)) {
                raise(claims.list(), earlier);
            }
            return transactions.execute(status -> {
                final JoinedTransaction transaction = JoinedTransaction.join(dataSource, isLocal(), claims.list());
                if (transaction.hasNewFence() && !status.isNewTransaction() && isLocal() && !earlier.isEmpty()) {
                    EnclosingTransaction.register(
                            dataSource, new CommitFlush(status, earlier, FencedCallbacks.of(transaction)));
                }
                return runWork(transaction, () -> {
                    if (transaction.hasNewFence()) {
                        earlier.forEach(EarlierEntities::refresh);
                    }
                    return work.get();
                });
            });
        } catch (final UncategorizedDataAccessException failure) {
            throw JoinedFence.categorize(failure);
        } finally {
            enclosing.enter();
        }
    }

    private boolean isLocal() {
        return !(manager instanceof JtaTransactionManager);
    }

    /**
     * Commits the tokens, so that the fences stay raised if the work fails. An entity manager that is open for a whole
     * request keeps its connection, and with a second one, concurrent requests could exhaust the pool.
     */
    private void raise(final List<Claim> claims, final List<EarlierEntities> earlier) {
        if (isLocal() && !earlier.isEmpty()) {
            earlier.get(0).withIdleConnection(connection -> raiseOn(connection, claims));
            return;
        }
        try (Connection connection = dataSource.getConnection()) {
            raiseOn(connection, claims);
        } catch (final SQLException failure) {
            throw JoinedFence.translate(failure);
        }
    }

    private static void raiseOn(final Connection connection, final List<Claim> claims) {
        try (OwnTransaction transaction = new OwnTransaction(connection, claims)) {
            transaction.raise();
        } catch (final SQLException failure) {
            throw JoinedFence.translate(failure);
        }
    }

    private static <T> T runWork(final JoinedTransaction transaction, final Supplier<T> work) {
        TransactionSynchronizationManager.registerSynchronization(SuspensionGuard.INSTANCE);
        final FencedCallbacks callbacks = FencedCallbacks.of(transaction);
        final int callbacksBefore = callbacks.count();
        boolean hasReturned = false;
        ThreadWork.SPRING.enter();
        try {
            final T result = work.get();
            hasReturned = true;
            return result;
        } finally {
            ThreadWork.NONE.enter();
            if (!hasReturned) {
                transaction.fences().forEach(TransactionFence::onWorkFailed);
            }
            if (callbacks.count() > callbacksBefore) {
                callbacks.fenceRegistered();
            }
        }
    }
}
