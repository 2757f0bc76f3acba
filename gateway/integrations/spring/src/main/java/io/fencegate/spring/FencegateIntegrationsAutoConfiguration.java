package io.fencegate.spring;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.micrometer.FencegateMetrics;
import io.fencegate.shedlock.FencegateLockProvider;
import io.micrometer.core.instrument.binder.MeterBinder;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.integration.support.locks.LockRegistry;

/**
 * Connects the application's only or primary {@link FencegateConnection} to the libraries on the class path. Each bean
 * is left out if the application has its own.
 */
@AutoConfiguration(after = FencegateAutoConfiguration.class)
@ConditionalOnSingleCandidate(FencegateConnection.class)
@EnableConfigurationProperties(FencegateProperties.class)
@Import({
    FencegateIntegrationsAutoConfiguration.Integration.class,
    FencegateIntegrationsAutoConfiguration.ShedLock.class,
    FencegateIntegrationsAutoConfiguration.Meters.class,
    ConnectionHealth.class,
    UrlMasking.class
})
public final class FencegateIntegrationsAutoConfiguration {
    FencegateIntegrationsAutoConfiguration() {}

    @Bean
    @ConditionalOnProperty("fencegate.election")
    @ConditionalOnMissingBean(name = "fencegateLeader")
    FencegateLeader fencegateLeader(
            final FencegateConnection gate,
            final FencegateProperties properties,
            final ApplicationEventPublisher events) {
        return new FencegateLeader(gate, properties.getElection(), events);
    }

    /** Spring Integration's locks and roles. */
    @ConditionalOnClass(LockRegistry.class)
    static final class Integration {
        @Bean
        @ConditionalOnMissingBean(LockRegistry.class)
        FencegateLockRegistry fencegateLockRegistry(
                final FencegateConnection gate, final FencegateProperties properties) {
            return new FencegateLockRegistry(gate, properties.getLockPrefix());
        }

        @Bean
        RoleEvents fencegateRoleEvents(final ApplicationEventPublisher events) {
            return new RoleEvents(events);
        }
    }

    /** ShedLock's provider. */
    @ConditionalOnClass({LockProvider.class, FencegateLockProvider.class})
    static final class ShedLock {
        @Bean
        @ConditionalOnMissingBean(LockProvider.class)
        FencegateLockProvider fencegateLockProvider(
                final FencegateConnection gate, final FencegateProperties properties) {
            return new FencegateLockProvider(gate, properties.getLockPrefix());
        }
    }

    /** The meters, which Boot binds to its registries. */
    @ConditionalOnClass({MeterBinder.class, FencegateMetrics.class})
    static final class Meters {
        @Bean
        @ConditionalOnMissingBean
        FencegateMetrics fencegateMetrics(final FencegateConnection gate) {
            return new FencegateMetrics(gate);
        }
    }
}
