package io.fencegate.storage;

import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.login.Credentials;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

/**
 * Reloads the credentials and the seal keys once a second. Changed keys go to the event loop's sealer, and apply from
 * the next open, which the loss of a key forces on every writer. If reloading fails, the previous keys stay, so a gateway that has a key never runs without one.
 *
 * <p>Has its own thread, because reading a file may block.
 */
final class KeyAgent implements Agent {
    static final String ROLE_NAME = "gate-keys";

    /** Shorter than the reload interval, so that the agent stops promptly when it is closed. */
    static final long IDLE_MS = 50;

    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final SealKey.Source source;
    private final Sealer sealer;
    private final Credentials credentials;
    private final Listener listener;
    private final ErrorHandler errors;
    private final NanoClock clock;
    private List<Long> fingerprints;
    private long reloadedNs;

    /**
     * Called on this agent's thread.
     *
     * @param onFailure for each reload that yields no key
     * @param onRetired once the sealer has lost a key
     */
    record Listener(Runnable onFailure, Runnable onRetired) {}

    /**
     * Creates the agent. Its first reload is due in one second.
     *
     * @param keys the sealer's current keys; if there are none, only the credentials are reloaded
     * @param errors receives the exception of a failed reload, if there is one
     */
    KeyAgent(
            final SealKey.Source source,
            final List<SealKey> keys,
            final Sealer sealer,
            final Credentials credentials,
            final Listener listener,
            final ErrorHandler errors,
            final NanoClock clock) {
        this.source = source;
        this.sealer = sealer;
        this.credentials = credentials;
        this.listener = listener;
        this.errors = errors;
        this.clock = clock;
        fingerprints = fingerprints(keys);
        reloadedNs = clock.nanoTime();
    }

    @Override
    public int doWork() {
        final long nowNs = clock.nanoTime();
        if (nowNs - reloadedNs < INTERVAL_NS) {
            return 0;
        }
        reloadedNs = nowNs;
        credentials.look();
        if (sealer.hasKey()) {
            reloadKeys();
        }
        return 0;
    }

    private void reloadKeys() {
        final List<SealKey> keys = read();
        final List<Long> found = fingerprints(keys);
        if (found.isEmpty()) {
            listener.onFailure().run();
        } else if (!found.equals(fingerprints)) {
            sealer.rekey(keys);
            if (!found.containsAll(fingerprints)) {
                listener.onRetired().run();
            }
            fingerprints = found;
        }
    }

    @Override
    public String roleName() {
        return ROLE_NAME;
    }

    private List<SealKey> read() {
        try {
            return source.read();
        } catch (final RuntimeException unreadable) {
            // The source reports the cause to the operator.
            errors.onError(unreadable);
            return List.of();
        }
    }

    private static List<Long> fingerprints(final List<SealKey> keys) {
        return keys.stream().map(SealKey::fingerprint).toList();
    }
}
