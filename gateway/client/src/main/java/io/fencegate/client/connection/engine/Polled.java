package io.fencegate.client.connection.engine;

/** The part of a duty cycle that a waiting caller runs for itself, with the {@link ClientLoop}'s mutex held. */
interface Polled {
    void poll();
}
