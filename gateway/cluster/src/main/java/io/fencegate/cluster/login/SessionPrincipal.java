package io.fencegate.cluster.login;

import io.fencegate.core.access.Principal;
import java.nio.charset.StandardCharsets;

/**
 * The identity that the log records when a session opens: the principal that logged in, and the first operator in the
 * leader's configuration. Every node thus applies the same values, whatever its own configuration.
 * <pre>
 *   the session's encodedPrincipal:  name            no operator is configured
 *                                    name LF name    the second name is the operator
 *                                    empty           the client did not log in
 * </pre>
 *
 * <p>Immutable.
 *
 * @param principal the principal that logged in, or anonymous
 * @param operator the configured operator, or anonymous
 */
public record SessionPrincipal(Principal principal, Principal operator) {
    private static final String SEPARATOR = "\n";
    private static final SessionPrincipal ANONYMOUS = new SessionPrincipal(Principal.ANONYMOUS, Principal.ANONYMOUS);

    /** Returns the session's {@code encodedPrincipal}. */
    public byte[] encode() {
        final String text = operator.isNamed() ? principal.name() + SEPARATOR + operator.name() : principal.name();
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Decodes a session's {@code encodedPrincipal}. Null, empty or invalid bytes give an anonymous principal. */
    public static SessionPrincipal decode(final byte[] bytes) {
        if (bytes == null || bytes.length == 0) {
            return ANONYMOUS;
        }
        final String text = new String(bytes, StandardCharsets.ISO_8859_1);
        final int separator = text.indexOf(SEPARATOR);
        final String name = separator < 0 ? text : text.substring(0, separator);
        final String operator = separator < 0 ? "" : text.substring(separator + 1);
        final boolean isValid = Principal.isName(name) && (operator.isEmpty() || Principal.isName(operator));
        return isValid ? new SessionPrincipal(new Principal(name), new Principal(operator)) : ANONYMOUS;
    }
}
