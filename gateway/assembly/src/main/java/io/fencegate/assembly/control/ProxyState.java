package io.fencegate.assembly.control;

import java.util.Optional;

/**
 * What a host reports about its proxy, which runs only once the host serves. Immutable.
 *
 * @param text as it is sent; empty from release 0.5.0, which reports nothing
 */
public record ProxyState(String text) {
    /** The host has no {@code proxy.listen}. */
    public static final ProxyState NONE = new ProxyState("none");

    /** The proxy runs or could start, and clients that learn its address accept its certificate. */
    public static final ProxyState USABLE = new ProxyState("usable");

    /** The same, but the certificate lacks the host's name, as it may behind a load balancer. */
    public static final ProxyState UNNAMED = new ProxyState("unnamed");

    private static final String BLOCKED = "blocked ";

    /** Returns the state of a proxy that cannot start. */
    public static ProxyState blockedBy(final String reason) {
        return new ProxyState(BLOCKED + reason);
    }

    /** Returns why the proxy cannot start. */
    public Optional<String> obstacle() {
        return text.startsWith(BLOCKED) ? Optional.of(text.substring(BLOCKED.length())) : Optional.empty();
    }

    /** Returns whether the proxy is known to run, or to be able to. */
    public boolean canServe() {
        return equals(USABLE) || equals(UNNAMED);
    }
}
