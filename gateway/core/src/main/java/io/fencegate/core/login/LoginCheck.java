package io.fencegate.core.login;

/**
 * The server's half of one login: what a client said, what it was asked, and whether its proof fits both.
 *
 * <p>Immutable; any thread.
 *
 * @param place where the client logs in
 * @param hello of the client
 * @param verifier of the principal that it names
 * @param challenge that it was sent
 */
public record LoginCheck(LoginPlace place, LoginHello hello, LoginVerifier verifier, LoginChallenge challenge) {
    /**
     * Challenges a client.
     *
     * @param place where it logs in
     * @param hello of it, with a name
     * @param book of the principals' verifiers
     * @param nonce drawn by lot, {@link LoginHello#NONCE_LENGTH} bytes
     * @return the check that its proof has to pass
     */
    public static LoginCheck of(
            final LoginPlace place, final LoginHello hello, final CredentialBook book, final byte[] nonce) {
        final LoginVerifier verifier = book.verifier(hello.principal());
        return new LoginCheck(place, hello, verifier, LoginChallenge.of(verifier, nonce));
    }

    /** Whether the client knows its secret. @param proof any bytes @return true if so */
    public boolean accepts(final byte[] proof) {
        return verifier.accepts(challenge.transcript(place, hello), proof);
    }

    /** The {@link ServerSignature}, to send once the proof is accepted. @return null if the client requested none */
    public byte[] signature() {
        return ServerSignature.isRequested(hello) ? verifier.sign(challenge.transcript(place, hello)) : null;
    }
}
