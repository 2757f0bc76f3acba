package io.fencegate.spring;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;

/** Repeats leader events as Spring Integration's, which start and stop the endpoints whose role is the election's name. */
final class RoleEvents {
    private static final System.Logger LOGGER = System.getLogger("io.fencegate.spring");

    private final ApplicationEventPublisher events;

    RoleEvents(final ApplicationEventPublisher events) {
        this.events = events;
    }

    // First, because the application's listener may run for as long as it leads.
    @EventListener
    @Order(Ordered.HIGHEST_PRECEDENCE)
    void elected(final LeaderElectedEvent event) {
        final FencegateLeader leader = event.leader();
        events.publishEvent(new OnGrantedEvent(leader, new Role(leader), leader.name()));
    }

    @EventListener
    @Order(Ordered.HIGHEST_PRECEDENCE)
    void revoked(final LeaderRevokedEvent event) {
        final FencegateLeader leader = event.leader();
        try {
            events.publishEvent(new OnRevokedEvent(leader, new Role(leader), leader.name()));
        } catch (final RuntimeException failure) {
            // It would keep the event from the application's listeners, which come later.
            LOGGER.log(
                    System.Logger.Level.WARNING, "A listener of OnRevokedEvent failed: role=" + leader.name(), failure);
        }
    }

    private record Role(FencegateLeader leader) implements Context {
        @Override
        public boolean isLeader() {
            return leader.isLeader();
        }

        @Override
        public void yield() {
            leader.resign();
        }

        @Override
        public String getRole() {
            return leader.name();
        }
    }
}
