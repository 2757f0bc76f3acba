package io.fencegate.core.login;

/**
 * The kind of server at which a client logs in. The proof covers it, so a gateway cannot relay a sequencer's challenge
 * to a client and use the proof, nor the other way round.
 */
public enum LoginPlace {
    /** A sequencer node. */
    SEQUENCER(1),
    /** A gateway. */
    GATEWAY(2);

    private final byte code;

    LoginPlace(final int code) {
        this.code = (byte) code;
    }

    byte code() {
        return code;
    }
}
