package com.example.shop;

import io.fencegate.spring.LeaderElectedEvent;
import io.fencegate.spring.LeaderRevokedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Reacts to the election that {@code fencegate.election} names. */
@Component
public class Dispatcher {
    @EventListener
    void elected(LeaderElectedEvent event) {
        event.held().write("took over".getBytes());
        System.out.println("elected");
    }

    @EventListener
    void revoked(LeaderRevokedEvent event) {
        System.out.println("revoked: " + event.reason());
    }
}
