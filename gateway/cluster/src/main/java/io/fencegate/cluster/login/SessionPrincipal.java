package io.fencegate.cluster.login;

import io.fencegate.core.access.Principal;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The identity that the log records when a session opens: the principal that logged in, its secret, and the first
 * operator in the leader's configuration. Every node thus applies the same values, whatever its own configuration.
 * <pre>
 *   the session's encodedPrincipal:  name                  no operator is configured
 *                                    name LF name          the second name is the operator
 *                                    name LF [name] LF id  from feature level 8, with the secret's ID in hex
 *                                    empty                 the client did not log in
 * </pre>
 *
 * <p>Immutable.
 *
 * @param principal the principal that logged in, or anonymous
 * @param operator the configured operator, or anonymous
 * @param secretId the ID of the secret with which it logged in, or {@link #SECRET_UNKNOWN}
 */
public record SessionPrincipal(Principal principal, Principal operator, long secretId) {
    /** The log does not name the session's secret. */
    public static final long SECRET_UNKNOWN = 0;

    private static final String SEPARATOR = "\n";
    private static final Pattern FORMAT = Pattern.compile("([^\n]+)(?:\n([^\n]*)(?:\n([0-9a-f]{16}))?)?");
    private static final SessionPrincipal ANONYMOUS = new SessionPrincipal(Principal.ANONYMOUS, Principal.ANONYMOUS);

    /** Creates an identity that names no secret. */
    public SessionPrincipal(final Principal principal, final Principal operator) {
        this(principal, operator, SECRET_UNKNOWN);
    }

    /** Returns the session's {@code encodedPrincipal}. */
    public byte[] encode() {
        String text = principal.name();
        if (secretId != SECRET_UNKNOWN) {
            text += SEPARATOR + operator.name() + SEPARATOR + HexFormat.of().toHexDigits(secretId);
        } else if (operator.isNamed()) {
            text += SEPARATOR + operator.name();
        }
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Decodes a session's {@code encodedPrincipal}. Null, empty or invalid bytes give an anonymous principal. */
    public static SessionPrincipal decode(final byte[] bytes) {
        final Matcher fields = FORMAT.matcher(bytes == null ? "" : new String(bytes, StandardCharsets.ISO_8859_1));
        if (!fields.matches()) {
            return ANONYMOUS;
        }
        final String name = fields.group(1);
        final String operator = fields.group(2) == null ? "" : fields.group(2);
        final long secretId = fields.group(3) == null ? SECRET_UNKNOWN : HexFormat.fromHexDigitsToLong(fields.group(3));
        final boolean isValid = Principal.isName(name) && (operator.isEmpty() || Principal.isName(operator));
        return isValid ? new SessionPrincipal(new Principal(name), new Principal(operator), secretId) : ANONYMOUS;
    }
}
