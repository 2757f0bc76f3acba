package io.fencegate.client.login;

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
 * derivation.
 *
 * <p>Thread-safe. The secret never appears in {@code toString()} or in an exception.
 */
public final class Login {
    /** No credentials: the client is anonymous. */
    public static final Login NONE = new Login(Principal.ANONYMOUS, new byte[0], false, null);

    /** Shortest secret, in bytes. */
    public static final int SECRET_LENGTH_MIN = 12;

    /** Longest secret, in bytes. */
    public static final int SECRET_LENGTH_MAX = 1024;

    /** The sequencer and the gateway may have different credentials files, and each file may change. */
    private static final int KEYS_MAX = 4;

    private final Map<String, byte[]> keys = Collections.synchronizedMap(new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(final Map.Entry<String, byte[]> eldest) {
            return size() > KEYS_MAX;
        }
    });
    private final Principal principal;
    private final byte[] secret;
    private final boolean isServerSignatureRequired;

    /** Null if the thread that logs in derives the keys. */
    private final Executor derivations;

    private Login(
            final Principal principal,
            final byte[] secret,
            final boolean isServerSignatureRequired,
            final Executor derivations) {
        this.derivations = derivations;
        this.principal = principal;
        this.secret = secret;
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
        return new Login(new Principal(name), bytes, false, null);
    }

    /**
     * Refuses servers that do not prove that they hold this principal's verifier. By default a wrong signature is
     * refused and a missing one accepted, because older servers and servers without credentials send none.
     *
     * @return a copy that reports such a server as {@code WRONG_CREDENTIALS}
     * @throws IllegalArgumentException if this is {@link #NONE}
     */
    public Login requiringServerSignature() {
        if (!principal.isNamed()) {
            throw new IllegalArgumentException("a server signature cannot be required without credentials");
        }
        return new Login(principal, secret, true, derivations);
    }

    /**
     * Internal: for event loops, which must not derive keys. Logins are refused until their key has been derived.
     *
     * @param executor runs the derivations
     * @return a copy without cached keys
     */
    public Login derivingKeysOn(final Executor executor) {
        return new Login(principal, secret, isServerSignatureRequired, executor);
    }

    /** {@return whether servers must authenticate themselves; false by default} */
    public boolean isServerSignatureRequired() {
        return isServerSignatureRequired;
    }

    /** {@return the principal, which is anonymous for {@link #NONE}} */
    public Principal principal() {
        return principal;
    }

    /** {@return a copy of the secret in UTF-8} Internal: for the login at a proxy. */
    public byte[] secret() {
        return secret.clone();
    }

    /**
     * Derives the client key for a challenge's salt and iterations. Slow, unless the key is cached. Returns null if it
     * is being derived on another thread.
     */
    byte[] clientKey(final LoginChallenge challenge) {
        final String cacheKey = challenge.iterations() + " " + HexFormat.of().formatHex(challenge.salt());
        if (derivations == null) {
            return keys.computeIfAbsent(cacheKey, any -> derive(challenge));
        }
        if (!keys.containsKey(cacheKey)) {
            // Outside the map's lock, which the event loop takes.
            derivations.execute(() -> {
                if (!keys.containsKey(cacheKey)) {
                    keys.put(cacheKey, derive(challenge));
                }
            });
        }
        return keys.get(cacheKey);
    }

    private byte[] derive(final LoginChallenge challenge) {
        return Scram.clientKey(secret, challenge.salt(), challenge.iterations());
    }

    @Override
    public String toString() {
        return "Login[name=" + principal.name() + "]";
    }
}
