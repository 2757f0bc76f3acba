package io.fencegate.spring;

import java.util.List;
import org.springframework.dao.UncategorizedDataAccessException;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;

/**
 * Flushes a joined transaction's entities just before its commit would. The commit runs outside the template, and would
 * not report a row that is newer than MariaDB's snapshot as a failure to retry.
 *
 * @param status the joined transaction
 * @param contexts its persistence contexts
 * @param callbacks its callbacks, to which entity listeners may add during the flush
 */
record CommitFlush(TransactionStatus status, List<EarlierEntities> contexts, FencedCallbacks callbacks)
        implements TransactionSynchronization {
    @Override
    public void beforeCommit(final boolean isReadOnly) {
        if (contexts.stream().anyMatch(EarlierEntities::isFlushedAtCommit)) {
            final int callbacksBefore = callbacks.count();
            try {
                status.flush();
            } catch (final UncategorizedDataAccessException failure) {
                throw JoinedFence.categorize(failure);
            } finally {
                if (callbacks.count() > callbacksBefore) {
                    callbacks.fenceRegistered();
                }
            }
        }
    }
}
