package io.fencegate.client.error;

import io.fencegate.core.login.LoginRefusal;

/** Thrown when the login at the sequencer fails. */
public class LoginRefusedException extends FencegateException {
    private static final long serialVersionUID = 1L;

    /** The reason for the refusal. */
    private final LoginRefusal refusal;

    /** The principal's name. */
    private final String name;

    /**
     * Creates the exception.
     *
     * @param refusal the reason
     * @param name the principal's name; empty if anonymous
     * @param details details as {@code name=value} pairs
     */
    public LoginRefusedException(final LoginRefusal refusal, final String name, final String details) {
        super(
                Explanation.of(refusal),
                "refusal=" + refusal + (name.isEmpty() ? "" : " name=" + name) + " " + details,
                null);
        this.refusal = refusal;
        this.name = name;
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
