package io.fencegate.spring;

import jakarta.persistence.EntityManager;
import java.sql.Connection;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** A JPA persistence context that is older than a fence, as that of a web request or a joined transaction is. */
interface EarlierEntities {
    boolean HAS_JPA = isPresent("org.springframework.orm.jpa.EntityManagerHolder")
            && isPresent("jakarta.persistence.EntityManager");
    boolean HAS_HIBERNATE = isPresent("org.hibernate.engine.spi.SessionImplementor");

    /** Lends the context's connection, before the context's next transaction begins. */
    void withIdleConnection(Consumer<Connection> action);

    /** Makes every entity show what earlier holders have committed, inside the fenced transaction. */
    void refresh();

    /** Returns false if only the application flushes the context. */
    boolean isFlushedAtCommit();

    /** Returns this thread's open contexts that the manager's transactions use. */
    static List<EarlierEntities> of(final PlatformTransactionManager manager) {
        return HAS_JPA ? Jpa.find(manager) : List.of();
    }

    private static boolean isPresent(final String className) {
        return ClassUtils.isPresent(className, EarlierEntities.class.getClassLoader());
    }

    /** Is loaded only if the application has JPA. */
    final class Jpa {
        private Jpa() {}

        private static List<EarlierEntities> find(final PlatformTransactionManager manager) {
            final Collection<Object> resources = manager instanceof ResourceTransactionManager local
                    ? List.of(local.getResourceFactory())
                    : List.copyOf(
                            TransactionSynchronizationManager.getResourceMap().keySet());
            return resources.stream()
                    .filter(key -> TransactionSynchronizationManager.getResource(key) instanceof EntityManagerHolder)
                    .map(Jpa::contextOf)
                    .toList();
        }

        private static EarlierEntities contextOf(final Object factory) {
            final EntityManager entities =
                    ((EntityManagerHolder) TransactionSynchronizationManager.getResource(factory)).getEntityManager();
            final EarlierEntities context = HAS_HIBERNATE ? HibernateEntities.of(entities) : null;
            if (context == null) {
                throw new IllegalTransactionStateException("Only Hibernate's entities can be refreshed for fenced work,"
                        + " and this EntityManager may have outdated ones. Call the template outside any transaction,"
                        + " and set spring.jpa.open-in-view=false.");
            }
            return context;
        }
    }
}
