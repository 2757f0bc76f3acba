package io.fencegate.core.login;

import java.nio.ByteBuffer;
import java.util.HexFormat;

/**
 * What a server stores of one principal's secret: enough to verify a login, but not to log in. During a rotation
 * it has the keys of two secrets. They share the salt, because a challenge offers only one.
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
    private final long secretId;

    /** The verifier of the newer secret during a rotation, and otherwise null. */
    private final LoginVerifier next;

    private LoginVerifier(final byte[] salt, final int iterations, final byte[] storedKey) {
        this(salt, iterations, storedKey, null);
    }

    private LoginVerifier(final byte[] salt, final int iterations, final byte[] storedKey, final LoginVerifier next) {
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
        this.next = next;
        secretId = ByteBuffer.wrap(Scram.storedKey(storedKey)).getLong() | 1;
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
        if (parts.length < PARTS || parts.length > PARTS + 1 || !parts[0].equals(SCHEME)) {
            throw new IllegalArgumentException(
                    "invalid verifier: expected the form " + SCHEME + "$iterations$salt$key[$key]");
        }
        try {
            final int iterations = Integer.parseInt(parts[1]);
            final byte[] salt = HEX.parseHex(parts[2]);
            final LoginVerifier next =
                    parts.length == PARTS ? null : new LoginVerifier(salt, iterations, HEX.parseHex(parts[PARTS]));
            return new LoginVerifier(salt, iterations, HEX.parseHex(parts[3]), next);
        } catch (final NumberFormatException e) {
            throw new IllegalArgumentException(
                    "invalid verifier: the iteration count must be decimal, and the salt and key " + "hexadecimal", e);
        }
    }

    /** Returns the text that {@link #parse} reads. It contains no white space. */
    public String format() {
        final String first = String.join(
                SEPARATOR, SCHEME, Integer.toString(iterations), HEX.formatHex(salt), HEX.formatHex(storedKey));
        return isRotating() ? first + SEPARATOR + HEX.formatHex(next.storedKey) : first;
    }

    /** Returns whether it accepts two secrets. */
    public boolean isRotating() {
        return next != null;
    }

    /** Returns a verifier that accepts this one's oldest secret and a new one. Deliberately slow. */
    public LoginVerifier rotatingTo(final byte[] secret) {
        return new LoginVerifier(salt, iterations, storedKey, of(secret, salt, iterations));
    }

    /** Returns a verifier that accepts only the newest secret. */
    public LoginVerifier newest() {
        return isRotating() ? next : this;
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
     * Returns whether the proof, which may be any bytes, shows that the client knows a secret. It always costs two
     * HMACs and two hashes, so its duration does not reveal a rotation.
     */
    public boolean accepts(final byte[] transcript, final byte[] proof) {
        return Scram.verifies(storedKey, transcript, proof) | Scram.verifies(newest().storedKey, transcript, proof);
    }

    /** Returns the IDs of its secrets, oldest first. An ID is not 0, and stays the same through a rotation. */
    public long[] secretIds() {
        return isRotating() ? new long[] {secretId, next.secretId} : new long[] {secretId};
    }

    /** Returns the ID of the secret from which an accepted proof was made. */
    long secretIdOf(final byte[] transcript, final byte[] proof) {
        return usedFor(transcript, proof).secretId;
    }

    /** Returns whether it accepts the secret with an ID. */
    boolean hasSecret(final long id) {
        return secretId == id || newest().secretId == id;
    }

    /** Signs with the key of the secret from which the proof was made. */
    byte[] sign(final byte[] transcript, final byte[] proof) {
        return ServerSignature.of(usedFor(transcript, proof).storedKey, transcript);
    }

    private LoginVerifier usedFor(final byte[] transcript, final byte[] proof) {
        return isRotating() && next.accepts(transcript, proof) ? next : this;
    }

    @Override
    public String toString() {
        return "LoginVerifier[iterations=" + iterations + "]";
    }
}
