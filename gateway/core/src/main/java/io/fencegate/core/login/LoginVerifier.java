package io.fencegate.core.login;

import java.util.HexFormat;

/**
 * What a server stores of one principal's secret: enough to verify a login, but not to log in.
 *
 * <p>Immutable and thread-safe. The salt and the key never appear in {@code toString()}.
 */
public final class LoginVerifier {
    /** Length of a salt, in bytes. */
    public static final int SALT_LENGTH = 16;

    /** The lowest PBKDF2 iteration count. */
    public static final int ITERATIONS_MIN = 4096;

    /** The highest PBKDF2 iteration count. A client rejects a challenge that demands more. */
    public static final int ITERATIONS_MAX = 1_000_000;

    private static final String SCHEME = "scram-sha-256";
    private static final String SEPARATOR = "$";
    private static final int PARTS = 4;
    private static final HexFormat HEX = HexFormat.of();

    private final byte[] salt;
    private final int iterations;
    private final byte[] storedKey;

    private LoginVerifier(final byte[] salt, final int iterations, final byte[] storedKey) {
        if (salt.length != SALT_LENGTH
                || storedKey.length != Scram.KEY_LENGTH
                || iterations < ITERATIONS_MIN
                || iterations > ITERATIONS_MAX) {
            throw new IllegalArgumentException("invalid verifier: saltLength=" + salt.length + " keyLength="
                    + storedKey.length + " iterations=" + iterations);
        }
        this.salt = salt.clone();
        this.iterations = iterations;
        this.storedKey = storedKey.clone();
    }

    /**
     * Derives the verifier of a secret. Deliberately slow.
     *
     * @param salt {@link #SALT_LENGTH} random bytes
     * @param iterations {@link #ITERATIONS_MIN} to {@link #ITERATIONS_MAX}
     */
    public static LoginVerifier of(final byte[] secret, final byte[] salt, final int iterations) {
        return new LoginVerifier(salt, iterations, Scram.storedKey(Scram.clientKey(secret, salt, iterations)));
    }

    /**
     * Creates a decoy verifier that matches no known secret, so that a login with an unknown name looks like any other.
     *
     * @param name the unknown name
     * @param key derives the salt, which is always the same for the same key and name
     * @param iterations a count that real verifiers use
     */
    public static LoginVerifier ofNobody(final byte[] name, final byte[] key, final int iterations) {
        final byte[] mask = Scram.hmac(key, name);
        final byte[] salt = new byte[SALT_LENGTH];
        System.arraycopy(mask, 0, salt, 0, SALT_LENGTH);
        return new LoginVerifier(salt, iterations, Scram.hmac(mask, name));
    }

    /**
     * Parses the output of {@link #format}.
     *
     * @throws IllegalArgumentException if the text is invalid; the message does not quote it
     */
    public static LoginVerifier parse(final String text) {
        final String[] parts = text.split("\\" + SEPARATOR, -1);
        if (parts.length != PARTS || !parts[0].equals(SCHEME)) {
            throw new IllegalArgumentException(
                    "invalid verifier: expected the form " + SCHEME + "$iterations$salt$key");
        }
        try {
            return new LoginVerifier(HEX.parseHex(parts[2]), Integer.parseInt(parts[1]), HEX.parseHex(parts[3]));
        } catch (final NumberFormatException e) {
            throw new IllegalArgumentException(
                    "invalid verifier: the iteration count must be decimal, and the salt and key " + "hexadecimal", e);
        }
    }

    /** Returns the text that {@link #parse} reads. It contains no white space. */
    public String format() {
        return String.join(
                SEPARATOR, SCHEME, Integer.toString(iterations), HEX.formatHex(salt), HEX.formatHex(storedKey));
    }

    /** Returns a copy of the salt, {@link #SALT_LENGTH} bytes. */
    public byte[] salt() {
        return salt.clone();
    }

    /** Returns the PBKDF2 iteration count. */
    public int iterations() {
        return iterations;
    }

    /**
     * Returns whether the proof, which may be any bytes, shows that the client knows the secret. It costs one HMAC and
     * one hash.
     */
    public boolean accepts(final byte[] transcript, final byte[] proof) {
        return Scram.verifies(storedKey, transcript, proof);
    }

    byte[] sign(final byte[] transcript) {
        return ServerSignature.of(storedKey, transcript);
    }

    @Override
    public String toString() {
        return "LoginVerifier[iterations=" + iterations + "]";
    }
}
