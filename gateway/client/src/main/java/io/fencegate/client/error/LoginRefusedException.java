package io.fencegate.client.error;

import io.fencegate.core.login.LoginRefusal;

/** Thrown when the login at the sequencer fails. */
public class LoginRefusedException extends FencegateException {
    private static final long serialVersionUID = 1L;

    /** The reason for the refusal. */
    private final LoginRefusal refusal;

    /** The principal's name. */
    private final String name;

    /** Whether the server's signature is missing. */
    private final boolean isUnsigned;

    /**
     * Creates the exception.
     *
     * @param refusal the reason
     * @param name the principal's name; empty if anonymous
     * @param details details as {@code name=value} pairs
     */
    public LoginRefusedException(final LoginRefusal refusal, final String name, final String details) {
        this(refusal, name, details, false);
    }

    private LoginRefusedException(
            final LoginRefusal refusal, final String name, final String details, final boolean isUnsigned) {
        super(
                isUnsigned ? Explanation.UNSIGNED : Explanation.of(refusal),
                "refusal=" + refusal + (name.isEmpty() ? "" : " name=" + name) + " " + details,
                null);
        this.refusal = refusal;
        this.name = name;
        this.isUnsigned = isUnsigned;
    }

    /**
     * For the library's own use: creates the exception for a sequencer that has admitted the client without signing.
     *
     * @param name the principal's name
     * @param details details as {@code name=value} pairs
     * @return the exception, whose refusal is {@code WRONG_CREDENTIALS}
     * @hidden
     */
    public static LoginRefusedException ofUnsigned(final String name, final String details) {
        return new LoginRefusedException(LoginRefusal.WRONG_CREDENTIALS, name, details, true);
    }

    /**
     * {@return whether the client has refused a sequencer that did not sign the login} Internal.
     *
     * @hidden
     */
    public boolean isUnsigned() {
        return isUnsigned;
    }

    /** {@return the reason for the refusal} */
    public LoginRefusal refusal() {
        return refusal;
    }

    /** {@return the principal's name; empty if anonymous} */
    public String name() {
        return name;
    }
}
