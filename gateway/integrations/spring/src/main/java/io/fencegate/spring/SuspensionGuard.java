package io.fencegate.spring;

import io.fencegate.jdbc.internal.ThreadWork;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionSynchronization;

/**
 * Keeps fenced work from leaving its transaction. Its statements would run on another connection, which cannot have the
 * fence while the suspended one has it.
 */
enum SuspensionGuard implements TransactionSynchronization {
    INSTANCE;

    /** Spring does not resume the callbacks that it has suspended before one that throws. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void suspend() {
        if (ThreadWork.current() == ThreadWork.SPRING) {
            throw new IllegalTransactionStateException("Fenced work cannot use REQUIRES_NEW, NOT_SUPPORTED or another"
                    + " transaction manager, because those statements would not be fenced. Make that call before or"
                    + " after the work, or through a FencedTransactionTemplate of the other manager.");
        }
    }
}
