package io.fencegate.spring;

import jakarta.persistence.EntityManager;
import java.sql.Connection;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.hibernate.FlushMode;
import org.hibernate.Hibernate;
import org.hibernate.LockMode;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.engine.spi.Status;
import org.hibernate.persister.entity.EntityPersister;
import org.springframework.dao.ConcurrencyFailureException;

/**
 * Refreshes the entities of a Hibernate session in place. Clearing the session would be cheaper, but the application may
 * still have its entities, and would read outdated values from them and lose its changes to them.
 */
final class HibernateEntities implements EarlierEntities {
    private final SessionImplementor session;

    private HibernateEntities(final SessionImplementor session) {
        this.session = session;
    }

    /** Returns null for another provider. */
    static EarlierEntities of(final EntityManager entities) {
        return entities.getDelegate() instanceof SessionImplementor session ? new HibernateEntities(session) : null;
    }

    @Override
    public void withIdleConnection(final Consumer<Connection> action) {
        session.doWork(connection -> {
            // In a pool without auto-commit, earlier reads have left a snapshot open.
            if (!connection.getAutoCommit()) {
                connection.commit();
            }
            action.accept(connection);
        });
    }

    @Override
    public void refresh() {
        // That joins a JTA transaction. Spring sets aside a context that it has opened for SUPPORTS.
        session.getTransactionCoordinator().pulse();
        if (!session.isTransactionInProgress()) {
            return;
        }
        entities().forEach(this::refuseIfChangedAndOutdated);
        session.flush();
        final Set<Object> deleted = Collections.newSetFromMap(new IdentityHashMap<>());
        entities().stream().filter(entity -> storedState(entity) == null).forEach(deleted::add);
        if (!deleted.isEmpty()) {
            detach(deleted);
        }
        entities().forEach(session::refresh);
    }

    @Override
    public boolean isFlushedAtCommit() {
        return session.getHibernateFlushMode() != FlushMode.MANUAL;
    }

    /** Returns the entities that had a row when they were loaded or last flushed, and are not to be deleted. */
    private List<Object> entities() {
        return Arrays.stream(session.getPersistenceContextInternal().reentrantSafeEntityEntries())
                .filter(each -> each.getValue().isExistsInDatabase())
                .filter(each -> each.getValue().getStatus() == Status.MANAGED
                        || each.getValue().getStatus() == Status.READ_ONLY)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** A flush writes all of an entity's columns, and so would undo what an earlier holder has committed. */
    private void refuseIfChangedAndOutdated(final Object entity) {
        final EntityEntry entry = entryOf(entity);
        final EntityPersister persister = entry.getPersister();
        final Object[] loaded = entry.getLoadedState();
        // Nobody else can have changed a row that this transaction has written.
        if (loaded == null
                || entry.getLockMode() == LockMode.WRITE
                || persister.findDirty(persister.getValues(entity), loaded, entity, session) == null) {
            return;
        }
        final Object[] stored = storedState(entity);
        if (stored == null || persister.findModified(stored, loaded, entity, session) != null) {
            throw new ConcurrencyFailureException(
                    "An entity was changed before the fenced work, and its row has changed"
                            + " since it was loaded: entity=" + persister.getEntityName() + " id=" + entry.getId()
                            + ". Retry, or change the entity inside the work.");
        }
    }

    private void detach(final Set<Object> deleted) {
        final List<Object> others =
                entities().stream().filter(entity -> !deleted.contains(entity)).toList();
        others.forEach(entity -> unlink(entity, deleted));
        deleted.forEach(session::evict);
        if (!others.stream().allMatch(session::contains)) {
            throw new ConcurrencyFailureException("An entity that was loaded before the fenced work has been deleted,"
                    + " and it cascades to one that still exists. Retry, or load it inside the work.");
        }
    }

    /** A refresh would cascade to the deleted entities, and fail. */
    private void unlink(final Object entity, final Set<Object> deleted) {
        final EntityPersister persister = entryOf(entity).getPersister();
        final Object[] values = persister.getValues(entity);
        for (int i = 0; i < values.length; i++) {
            if (isAmong(deleted, values[i])) {
                persister.setValue(entity, i, null);
            } else if (Hibernate.isInitialized(values[i])) {
                final Object elements = values[i] instanceof Map<?, ?> map ? map.values() : values[i];
                if (elements instanceof Collection<?> collection) {
                    collection.removeIf(element -> isAmong(deleted, element));
                }
            }
        }
    }

    private static boolean isAmong(final Set<Object> entities, final Object value) {
        return Hibernate.isInitialized(value) && entities.contains(Hibernate.unproxy(value));
    }

    private Object[] storedState(final Object entity) {
        final EntityEntry entry = entryOf(entity);
        return entry.getPersister().getDatabaseSnapshot(entry.getId(), session);
    }

    private EntityEntry entryOf(final Object entity) {
        return session.getPersistenceContextInternal().getEntry(entity);
    }
}
