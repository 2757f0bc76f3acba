package io.fencegate.proxy.backend;

/**
 * A renewed lease.
 *
 * @param remainingMs the time that was left when the sequencer renewed it
 * @param ticket the ticket to use from now on
 */
public record Renewed(long remainingMs, String ticket) {
    @Override
    public String toString() {
        return "Renewed[remainingMs=" + remainingMs + "]";
    }
}
