package io.fencegate.client.login;

import io.fencegate.client.secret.DerivedCache;
import io.fencegate.client.secret.SecretTracker;
import io.fencegate.core.access.Principal;
import io.fencegate.core.login.LoginChallenge;
import io.fencegate.core.login.Scram;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * A principal's credentials for the sequencer and the gateway. Derived keys are cached, so reconnects skip the slow key
 * derivation. A login from {@link LoginFile#read} follows the changes of its file.
 *
 * <p>Thread-safe. The secret never appears in {@code toString()} or in an exception.
 */
public final class Login {
    /** No credentials: the client is anonymous. */
    public static final Login NONE = new Login(Principal.ANONYMOUS, new SecretTracker(new byte[0]), false, null);

    /** Shortest secret, in bytes. */
    public static final int SECRET_LENGTH_MIN = 12;

    /** Longest secret, in bytes. */
    public static final int SECRET_LENGTH_MAX = 1024;

    /** The sequencer and the gateway may have different credentials files, and the files and the secret may change. */
    private static final int KEYS_MAX = 8;

    private static final DerivedCache<byte[]> SHARED_KEYS = new DerivedCache<>(256);

    private final Map<KeyInput, byte[]> keys = Collections.synchronizedMap(new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(final Map.Entry<KeyInput, byte[]> eldest) {
            return size() > KEYS_MAX;
        }
    });
    private final Principal principal;
    private final SecretTracker secrets;
    private final boolean isServerSignatureRequired;

    /** Null if the thread that logs in derives the keys. */
    private final Executor derivations;

    /** The secret is compared by identity. */
    private record KeyInput(byte[] secret, String salt, int iterations) {}

    private Login(
            final Principal principal,
            final SecretTracker secrets,
            final boolean isServerSignatureRequired,
            final Executor derivations) {
        this.derivations = derivations;
        this.principal = principal;
        this.secrets = secrets;
        this.isServerSignatureRequired = isServerSignatureRequired;
    }

    /**
     * Creates a login.
     *
     * @param name the principal's name; see {@link Principal}
     * @param secret the secret, 12 to 1,024 bytes in UTF-8
     * @return the login
     * @throws IllegalArgumentException if the name or the secret's length is invalid
     */
    public static Login of(final String name, final String secret) {
        if (!Principal.isName(name)) {
            throw new IllegalArgumentException(Principal.RULE);
        }
        final byte[] bytes = secret.getBytes(StandardCharsets.UTF_8);
        if (bytes.length < SECRET_LENGTH_MIN || bytes.length > SECRET_LENGTH_MAX) {
            throw new IllegalArgumentException("a secret must be " + SECRET_LENGTH_MIN + " to " + SECRET_LENGTH_MAX
                    + " bytes long: name=" + name + " length=" + bytes.length);
        }
        return new Login(new Principal(name), new SecretTracker(bytes), true, null);
    }

    /**
     * Refuses servers that do not prove that they hold this principal's verifier, which is the default.
     *
     * @return a copy that reports such a server as {@code WRONG_CREDENTIALS}
     * @throws IllegalArgumentException if this is {@link #NONE}
     */
    public Login requiringServerSignature() {
        if (!principal.isNamed()) {
            throw new IllegalArgumentException("a server signature cannot be required without credentials");
        }
        return new Login(principal, secrets, true, derivations);
    }

    /**
     * Also accepts servers that require no login, and so cannot sign. Anyone on the network can pose as such a server.
     *
     * @return a copy that refuses only a wrong signature
     */
    public Login acceptingUnsignedServers() {
        return new Login(principal, secrets, false, derivations);
    }

    /**
     * Internal: for event loops, which must not derive keys. Logins are refused until their key has been derived.
     *
     * @param executor runs the derivations
     * @return a copy without cached keys
     */
    public Login derivingKeysOn(final Executor executor) {
        return new Login(principal, secrets, isServerSignatureRequired, executor);
    }

    /**
     * Internal: makes each login read the secret again.
     *
     * @param source reads this principal's secret
     * @return a copy without cached keys
     */
    public Login reloadingFrom(final SecretTracker.Source source) {
        return new Login(principal, new SecretTracker(secret(), source), isServerSignatureRequired, derivations);
    }

    /** {@return whether servers must authenticate themselves; true by default, except for {@link #NONE}} */
    public boolean isServerSignatureRequired() {
        return isServerSignatureRequired;
    }

    /** {@return the principal, which is anonymous for {@link #NONE}} */
    public Principal principal() {
        return principal;
    }

    /** {@return a copy of the secret in UTF-8} Internal. */
    public byte[] secret() {
        return secrets.next().clone();
    }

    /** {@return what chooses the secret of each login} Internal. */
    public SecretTracker secrets() {
        return secrets;
    }

    /**
     * Derives the client key for a challenge's salt and iterations. Slow, unless the key is cached. Returns null if it
     * is being derived on another thread.
     */
    byte[] clientKey(final byte[] secret, final LoginChallenge challenge) {
        final KeyInput cacheKey =
                new KeyInput(secret, HexFormat.of().formatHex(challenge.salt()), challenge.iterations());
        if (derivations == null) {
            return keys.computeIfAbsent(cacheKey, any -> derive(secret, challenge));
        }
        if (!keys.containsKey(cacheKey)) {
            // Outside the map's lock, which the event loop takes.
            derivations.execute(() -> {
                if (!keys.containsKey(cacheKey)) {
                    keys.put(cacheKey, derive(secret, challenge));
                }
            });
        }
        return keys.get(cacheKey);
    }

    private static byte[] derive(final byte[] secret, final LoginChallenge challenge) {
        return SHARED_KEYS.get(
                () -> Scram.clientKey(secret, challenge.salt(), challenge.iterations()),
                secret,
                challenge.salt(),
                Integer.toString(challenge.iterations()).getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public String toString() {
        return "Login[name=" + principal.name() + "]";
    }
}
