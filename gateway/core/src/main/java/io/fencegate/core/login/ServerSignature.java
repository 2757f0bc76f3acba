package io.fencegate.core.login;

import java.util.Arrays;

/**
 * The last step of a login, in which the server proves that it holds the principal's verifier.
 * <pre>
 *   serverKey = HMAC(storedKey, "Server Key")
 *   message   = 0x02, HMAC(serverKey, transcript)     sent as a second challenge; the response is empty
 * </pre>
 * RFC 5802 derives the server key from the salted secret. Deriving it from the stored key lets every existing
 * credentials file sign. A client requests the signature with a nonce that starts with {@code SIG1}: older servers
 * ignore that, and the client's proof covers it, so it cannot be removed in transit.
 *
 * <p>Pure functions; any thread.
 */
public final class ServerSignature {
    private static final byte[] REQUEST = {'S', 'I', 'G', '1'};
    private static final byte[] SERVER_KEY = {'S', 'e', 'r', 'v', 'e', 'r', ' ', 'K', 'e', 'y'};
    private static final byte KIND = 2;

    private ServerSignature() {}

    /** Requests a signature, by overwriting the first four bytes of the client's nonce. */
    public static void request(final byte[] nonce) {
        System.arraycopy(REQUEST, 0, nonce, 0, REQUEST.length);
    }

    /** Returns whether the client has requested a signature. */
    static boolean isRequested(final LoginHello hello) {
        return Arrays.equals(hello.nonce(), 0, REQUEST.length, REQUEST, 0, REQUEST.length);
    }

    /** Returns whether a message is marked as a signature and not as a first challenge. It is not verified. */
    public static boolean isSignature(final byte[] message) {
        return message.length > 0 && message[0] == KIND;
    }

    /** Returns the signature message. A server sends it only after it has accepted the client's proof. */
    public static byte[] of(final byte[] storedKey, final byte[] transcript) {
        final byte[] message = new byte[1 + Scram.KEY_LENGTH];
        message[0] = KIND;
        System.arraycopy(Scram.hmac(Scram.hmac(storedKey, SERVER_KEY), transcript), 0, message, 1, Scram.KEY_LENGTH);
        return message;
    }
}
