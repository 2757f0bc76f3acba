package io.fencegate.client.secret;

import io.fencegate.client.link.ClientLogger;
import io.fencegate.core.login.LoginPlace;
import java.io.IOException;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Chooses the secret for each login, and decides whether a refusal is final. A new secret reaches the client's file and
 * the servers at different times. If the file is ahead, logins alternate between its secret and the one that worked
 * before. If it is behind, they are repeated until it has caught up.
 *
 * <p>Thread-safe. A secret is identified by its array, which nobody may change.
 */
public final class SecretTracker {
    /** How long refusals count as an outage. It is twice the default TTL. */
    static final long GRACE_NS = TimeUnit.SECONDS.toNanos(60);

    /** Refused logins are repeated more often than this, so a server that has not refused one for as long is down. */
    static final long RECENT_NS = TimeUnit.SECONDS.toNanos(10);

    /** Has an entry for each kind of server that has accepted a login. */
    private final Map<LoginPlace, Refusals> refusals = new EnumMap<>(LoginPlace.class);

    /** Null if the secret cannot change. */
    private final Source source;

    private byte[] current;
    private byte[] previous;
    private boolean isCurrentAccepted;
    private boolean usesPrevious;
    private boolean hasWarned;
    private boolean isGatewayUnsigned;

    /** Reads a secret from its file. */
    @FunctionalInterface
    public interface Source {
        /** Throws {@link IllegalArgumentException} if the file is invalid. No message includes a secret. */
        byte[] read() throws IOException;
    }

    /** Tracks a secret that cannot change, so that every refusal is final. */
    public SecretTracker(final byte[] secret) {
        this(secret, null);
    }

    /** Tracks a secret that has just been read from {@code source}. */
    public SecretTracker(final byte[] secret, final Source source) {
        this.current = secret;
        this.source = source;
    }

    /** Reads the file, and returns the secret for a login that starts now. An unusable file changes nothing. */
    public synchronized byte[] next() {
        if (source != null) {
            reload();
        }
        return usesPrevious ? previous : current;
    }

    private void reload() {
        try {
            final byte[] found = source.read();
            hasWarned = false;
            if (!Arrays.equals(found, current)) {
                // A secret that no server has accepted may have been half written.
                previous = isCurrentAccepted ? current : previous;
                current = found;
                isCurrentAccepted = false;
                usesPrevious = false;
            }
        } catch (final IOException | IllegalArgumentException unusable) {
            if (!hasWarned) {
                hasWarned = true;
                ClientLogger.warn("The login file is unusable, so its last secret is kept: " + unusable);
            }
        }
    }

    /** Records that a server has accepted a result of {@link #next()}. */
    public synchronized void onAccepted(final byte[] secret, final LoginPlace serverKind) {
        isCurrentAccepted |= secret == current;
        refusals.put(serverKind, new Refusals());
    }

    /** Records that a server has refused a result of {@link #next()}. */
    public synchronized void onRefused(final byte[] secret) {
        usesPrevious = secret == current && previous != null;
    }

    /**
     * Returns whether a refusal may be due to a rotation, so that the caller should retry instead of failing. The first
     * call after an accepted login starts the grace period.
     */
    public synchronized boolean toleratesRefusal(final LoginPlace serverKind, final long nowNs) {
        final Refusals sinceLogin = refusals.get(serverKind);
        return source != null && sinceLogin != null && sinceLogin.extendTo(nowNs) < GRACE_NS;
    }

    /** Returns whether a kind of server has lately refused the login, and not accepted it since. */
    public synchronized boolean isRefused(final LoginPlace serverKind, final long nowNs) {
        final Refusals sinceLogin = refusals.get(serverKind);
        return sinceLogin != null && sinceLogin.hasStarted && nowNs - sinceLogin.lastNs < RECENT_NS;
    }

    /** Records that the client has refused a gateway that did not sign the login. */
    public synchronized void onGatewayUnsigned() {
        isGatewayUnsigned = true;
    }

    /** Returns whether that has happened. It is reported as {@code WRONG_CREDENTIALS}, although the secret may be right. */
    public synchronized boolean isGatewayUnsigned() {
        return isGatewayUnsigned;
    }

    /** A series of refusals. A long gap starts a new one, which may belong to the next rotation. */
    private static final class Refusals {
        private boolean hasStarted;
        private long firstNs;
        private long lastNs;

        /** Returns how long the series has lasted. */
        long extendTo(final long nowNs) {
            if (!hasStarted || nowNs - lastNs > GRACE_NS) {
                hasStarted = true;
                firstNs = nowNs;
            }
            lastNs = nowNs;
            return nowNs - firstNs;
        }
    }
}
