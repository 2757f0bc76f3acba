package io.fencegate.spring;

import io.fencegate.client.connection.ConnectionState;
import io.fencegate.client.connection.FencegateConnection;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;

/** The health indicator. It reads the connection's state and contacts no server. */
@ConditionalOnClass({HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class})
final class ConnectionHealth {
    @Bean
    @ConditionalOnEnabledHealthIndicator("fencegate")
    @ConditionalOnMissingBean(name = {"fencegateHealthIndicator", "fencegateHealthContributor"})
    HealthIndicator fencegateHealthIndicator(final FencegateConnection gate) {
        return () -> {
            final ConnectionState state = gate.state();
            final Health.Builder health = (state == ConnectionState.CONNECTED ? Health.up() : Health.down())
                    .withDetail("state", state.name())
                    .withDetail("clientId", String.format("%016x", gate.clientId()));
            if (state != ConnectionState.CONNECTED) {
                gate.failure().ifPresent(failure -> health.withDetail("error", String.valueOf(failure.getMessage())));
            }
            return health.build();
        };
    }
}
