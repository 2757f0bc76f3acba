package io.fencegate.spring;

import io.fencegate.client.connection.ConnectionState;
import io.fencegate.client.connection.FencegateConnection;
import org.springframework.boot.actuate.autoconfigure.health.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

/** The health indicator for Boot 3's health classes. It reads the connection's state and contacts no server. */
@ConditionalOnClass({HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class})
final class Boot3Health {
    @Bean
    @ConditionalOnEnabledHealthIndicator("fencegate")
    @ConditionalOnMissingBean(name = {"fencegateHealthIndicator", "fencegateHealthContributor"})
    HealthIndicator fencegateHealthIndicator(final FencegateConnection gate) {
        return () -> {
            final ConnectionState state = gate.state();
            return (state == ConnectionState.CONNECTED ? Health.up() : Health.down())
                    .withDetails(HealthDetails.of(gate, state))
                    .build();
        };
    }
}
