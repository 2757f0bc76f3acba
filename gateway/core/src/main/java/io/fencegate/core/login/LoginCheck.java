package io.fencegate.core.login;

/**
 * The server side of one login: the client's hello, the challenge that it was sent, and the check of its proof.
 *
 * <p>Immutable and thread-safe.
 *
 * @param serverKind the kind of server
 * @param verifier the verifier of the principal that the hello names
 */
public record LoginCheck(LoginPlace serverKind, LoginHello hello, LoginVerifier verifier, LoginChallenge challenge) {
    /**
     * Creates the challenge for a hello that names a principal.
     *
     * @param nonce {@link LoginHello#NONCE_LENGTH} random bytes
     */
    public static LoginCheck of(
            final LoginPlace serverKind, final LoginHello hello, final CredentialBook credentials, final byte[] nonce) {
        final LoginVerifier verifier = credentials.verifier(hello.principal());
        return new LoginCheck(serverKind, hello, verifier, LoginChallenge.of(verifier, nonce));
    }

    /** Returns whether the proof, which may be any bytes, shows that the client knows its secret. */
    public boolean accepts(final byte[] proof) {
        return verifier.accepts(challenge.transcript(serverKind, hello), proof);
    }

    /** Returns the ID of the secret from which an accepted proof was made. */
    public long secretId(final byte[] proof) {
        return verifier.secretIdOf(challenge.transcript(serverKind, hello), proof);
    }

    /** Returns the {@link ServerSignature} to send once the proof is accepted, or null if the client requested none. */
    public byte[] signature(final byte[] proof) {
        return ServerSignature.isRequested(hello)
                ? verifier.sign(challenge.transcript(serverKind, hello), proof)
                : null;
    }

    /** Returns the signature for the principal's oldest secret, or null if the client requested none. */
    public byte[] signature() {
        return signature(new byte[0]);
    }
}
