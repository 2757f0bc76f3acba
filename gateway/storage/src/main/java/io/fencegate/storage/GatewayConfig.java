package io.fencegate.storage;

import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.Credentials;
import io.fencegate.journal.JournalConfig;
import io.fencegate.storage.admission.Endpoints;
import io.fencegate.storage.durability.Durability;
import io.fencegate.storage.session.SessionLimits;

/**
 * The configuration of a {@link Gateway}.
 *
 * <p>Immutable. Creating a configuration opens no files or sockets.
 *
 * @param aeronDirectory the directory of a running media driver
 * @param endpoints the endpoints that clients connect to
 * @param journal the journal's configuration
 * @param durability the failures that an acknowledged write survives
 * @param fences the fence table's capacity and the payload limit
 * @param sessions the session limits and timeouts
 * @param threading the threads and their idle strategies
 * @param keys the seal keys, reloaded every second if there are any; all verify seals and the first signs proofs.
 *     Without keys the gateway trusts its clients
 * @param credentials the principals that may connect or replay, reloaded every second; {@link CredentialBook#NONE}
 *     disables login
 * @param scope the token issuer and the partition that the gateway serves
 */
public record GatewayConfig(
        String aeronDirectory,
        Endpoints endpoints,
        JournalConfig journal,
        Durability durability,
        FenceLimits fences,
        SessionLimits sessions,
        Threading threading,
        SealKey.Source keys,
        Credentials credentials,
        GatewayScope scope) {
    /**
     * Validates the values.
     *
     * @throws IllegalArgumentException if an argument is null or the Aeron directory is blank
     */
    public GatewayConfig {
        if (aeronDirectory == null || aeronDirectory.isBlank()) {
            throw new IllegalArgumentException("aeronDirectory is missing");
        }
        if (endpoints == null
                || journal == null
                || durability == null
                || fences == null
                || sessions == null
                || threading == null
                || keys == null
                || credentials == null
                || scope == null) {
            throw new IllegalArgumentException(
                    "incomplete gateway configuration: no component of GatewayConfig may be null");
        }
    }

    /**
     * Returns a copy with different credentials.
     *
     * @param others the principals that may log in
     * @return the modified copy
     */
    public GatewayConfig withCredentials(final Credentials others) {
        return new GatewayConfig(
                aeronDirectory, endpoints, journal, durability, fences, sessions, threading, keys, others, scope);
    }

    /**
     * Returns a copy with different fence limits.
     *
     * @param limits the new limits
     * @return the modified copy
     */
    public GatewayConfig withFences(final FenceLimits limits) {
        return new GatewayConfig(
                aeronDirectory, endpoints, journal, durability, limits, sessions, threading, keys, credentials, scope);
    }

    /**
     * Creates the default configuration: IPC only, shared threading, no seal key and no login. Writes are
     * synced before they are acknowledged.
     *
     * @param aeronDirectory the directory of a running media driver
     * @param journal the journal's configuration
     * @return the configuration
     */
    public static GatewayConfig of(final String aeronDirectory, final JournalConfig journal) {
        return new GatewayConfig(
                aeronDirectory,
                Endpoints.ipc(),
                journal,
                Durability.DISK,
                FenceLimits.DEFAULT,
                SessionLimits.DEFAULT,
                Threading.SHARED,
                SealKey.Source.of(),
                CredentialBook.NONE,
                GatewayScope.DEFAULT);
    }

    /**
     * Returns a copy for an external token issuer, a partition, or both.
     *
     * @param other the token issuer and the partition that the gateway serves
     * @return the modified copy
     */
    public GatewayConfig withScope(final GatewayScope other) {
        return new GatewayConfig(
                aeronDirectory, endpoints, journal, durability, fences, sessions, threading, keys, credentials, other);
    }
}
