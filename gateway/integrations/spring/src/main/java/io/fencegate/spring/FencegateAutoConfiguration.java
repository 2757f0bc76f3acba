package io.fencegate.spring;

import io.fencegate.client.connection.ConnectionString;
import io.fencegate.client.connection.FencegateConnection;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.context.LifecycleProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * Provides a {@link FencegateConnection} for {@code fencegate.url}, unless the application has its own. The connection
 * is made in the background, so the application starts while the servers are down.
 */
@AutoConfiguration
@EnableConfigurationProperties(FencegateProperties.class)
public final class FencegateAutoConfiguration {
    FencegateAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean
    FencegateConnection fencegateConnection(final FencegateProperties properties) {
        return FencegateConnection.connectInBackground(parse(properties.getUrl()));
    }

    @Bean
    static ShutdownOrder fencegateShutdownOrder() {
        return new ShutdownOrder();
    }

    @Bean
    static ScheduledJobsStep fencegateScheduledJobs(final ConfigurableListableBeanFactory beans) {
        return new ScheduledJobsStep(beans);
    }

    @Bean
    LockHoldersStep fencegateLockHolders(final ConfigurableListableBeanFactory beans, final Environment environment) {
        final LifecycleProperties lifecycle =
                Binder.get(environment).bindOrCreate("spring.lifecycle", LifecycleProperties.class);
        return new LockHoldersStep(beans, lifecycle.getTimeoutPerShutdownPhase());
    }

    /** Runs after binding, because Boot's report of a binding failure would print the secret. */
    private static ConnectionString parse(final String url) {
        try {
            return ConnectionString.parse(url);
        } catch (final IllegalArgumentException invalid) {
            throw new IllegalArgumentException("Check the property fencegate.url. " + invalid.getMessage());
        }
    }
}
