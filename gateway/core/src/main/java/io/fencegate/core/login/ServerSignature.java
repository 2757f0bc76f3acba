package io.fencegate.core.login;

import java.util.Arrays;

/**
 * The last step of a login, in which the server proves that it holds the principal's verifier.
 *
 * <pre>
 *   serverKey = HMAC(storedKey, "Server Key")
 *   message   = 0x02, HMAC(serverKey, transcript)     sent as a second challenge; the response is empty
 * </pre>
 *
 * RFC 5802 derives the server key from the salted secret. Deriving it from the stored key lets every existing credentials
 * file sign. A client requests the signature with a nonce that starts with {@code SIG1}: older servers ignore that, and the
 * client's proof covers it, so it cannot be removed in transit.
 *
 * <p>Pure functions; any thread.
 */
public final class ServerSignature {
    private static final byte[] REQUEST = {'S', 'I', 'G', '1'};
    private static final byte[] SERVER_KEY = {'S', 'e', 'r', 'v', 'e', 'r', ' ', 'K', 'e', 'y'};
    private static final byte KIND = 2;

    private ServerSignature() {}

    /** Requests a signature. @param nonce of the client, whose first four bytes are overwritten */
    public static void request(final byte[] nonce) {
        System.arraycopy(REQUEST, 0, nonce, 0, REQUEST.length);
    }

    /** Whether a client wants a signature. @param hello of the client @return true if so */
    public static boolean isRequested(final LoginHello hello) {
        return Arrays.equals(hello.nonce(), 0, REQUEST.length, REQUEST, 0, REQUEST.length);
    }

    /** Tells a signature from a first challenge. @param message any bytes @return true if it claims to be one */
    public static boolean isSignature(final byte[] message) {
        return message.length > 0 && message[0] == KIND;
    }

    /**
     * Signs a login. A server sends this only after it has accepted the client's proof.
     *
     * @param storedKey of the principal
     * @param transcript of the exchange
     * @return the message
     */
    public static byte[] of(final byte[] storedKey, final byte[] transcript) {
        final byte[] message = new byte[1 + Scram.KEY_LENGTH];
        message[0] = KIND;
        System.arraycopy(Scram.hmac(Scram.hmac(storedKey, SERVER_KEY), transcript), 0, message, 1, Scram.KEY_LENGTH);
        return message;
    }
}
