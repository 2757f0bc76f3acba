package io.fencegate.core.login;

import java.util.Arrays;

/**
 * A server's response to a {@link LoginHello}: either the inputs for the client's proof, or a refusal.
 * <pre>
 *    0         1         2                     18                    34
 *   +---------+---------+---------------------+---------------------+----------------+
 *   | version | refusal | nonce (16 bytes)    | salt (16 bytes)     | iterations (LE)|
 *   +---------+---------+---------------------+---------------------+----------------+
 *               0 for none; otherwise the message ends here
 * </pre>
 *
 * <p>Immutable and thread-safe.
 *
 * @param refusal why the login is refused, or null if the client may send its proof
 * @param nonce the server's nonce, {@link LoginHello#NONCE_LENGTH} bytes; empty in a refusal
 * @param salt the principal's salt, {@link LoginVerifier#SALT_LENGTH} bytes; empty in a refusal
 * @param iterations the principal's PBKDF2 iteration count
 */
public record LoginChallenge(LoginRefusal refusal, byte[] nonce, byte[] salt, int iterations) {
    private static final byte VERSION = 1;
    private static final int HEADER_LENGTH = 2;
    private static final int SALT_OFFSET = HEADER_LENGTH + LoginHello.NONCE_LENGTH;
    private static final int ITERATIONS_OFFSET = SALT_OFFSET + LoginVerifier.SALT_LENGTH;
    private static final int LENGTH = ITERATIONS_OFFSET + Integer.BYTES;
    private static final byte[] EMPTY = new byte[0];

    public LoginChallenge {
        nonce = nonce.clone();
        salt = salt.clone();
    }

    public static LoginChallenge refused(final LoginRefusal refusal) {
        return new LoginChallenge(refusal, EMPTY, EMPTY, 0);
    }

    /** Creates a challenge for a principal's verifier. The nonce must be random and used only once. */
    public static LoginChallenge of(final LoginVerifier verifier, final byte[] nonce) {
        return new LoginChallenge(null, nonce, verifier.salt(), verifier.iterations());
    }

    @Override
    public byte[] nonce() {
        return nonce.clone();
    }

    @Override
    public byte[] salt() {
        return salt.clone();
    }

    public byte[] encode() {
        if (refusal != null) {
            return new byte[] {VERSION, (byte) refusal.code()};
        }
        final byte[] bytes = new byte[LENGTH];
        bytes[0] = VERSION;
        System.arraycopy(nonce, 0, bytes, HEADER_LENGTH, nonce.length);
        System.arraycopy(salt, 0, bytes, SALT_OFFSET, salt.length);
        for (int i = 0; i < Integer.BYTES; i++) {
            bytes[ITERATIONS_OFFSET + i] = (byte) (iterations >>> i * Byte.SIZE);
        }
        return bytes;
    }

    /** Decodes a challenge. Returns null if it is malformed or its iteration count is out of range. */
    public static LoginChallenge decode(final byte[] bytes) {
        if (bytes.length < HEADER_LENGTH || bytes[0] != VERSION) {
            return null;
        }
        if (bytes[1] != 0) {
            final LoginRefusal refusal = bytes.length == HEADER_LENGTH ? LoginRefusal.ofCode(bytes[1]) : null;
            return refusal == null ? null : refused(refusal);
        }
        if (bytes.length != LENGTH) {
            return null;
        }
        int iterations = 0;
        for (int i = 0; i < Integer.BYTES; i++) {
            iterations |= (bytes[ITERATIONS_OFFSET + i] & 0xFF) << i * Byte.SIZE;
        }
        final boolean isInRange =
                iterations >= LoginVerifier.ITERATIONS_MIN && iterations <= LoginVerifier.ITERATIONS_MAX;
        return isInRange
                ? new LoginChallenge(
                        null,
                        Arrays.copyOfRange(bytes, HEADER_LENGTH, SALT_OFFSET),
                        Arrays.copyOfRange(bytes, SALT_OFFSET, ITERATIONS_OFFSET),
                        iterations)
                : null;
    }

    /** Returns the bytes that a proof covers: the kind of server, this challenge and the hello. */
    public byte[] transcript(final LoginPlace serverKind, final LoginHello hello) {
        final byte[] helloBytes = hello.encode();
        final byte[] challengeBytes = encode();
        final byte[] all = new byte[1 + challengeBytes.length + helloBytes.length];
        all[0] = serverKind.code();
        System.arraycopy(challengeBytes, 0, all, 1, challengeBytes.length);
        System.arraycopy(helloBytes, 0, all, 1 + challengeBytes.length, helloBytes.length);
        return all;
    }
}
