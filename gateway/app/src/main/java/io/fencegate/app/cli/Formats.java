package io.fencegate.app.cli;

import io.fencegate.app.output.Json;
import io.fencegate.assembly.report.TokenText;
import io.fencegate.client.lease.Lease;
import io.fencegate.core.access.HolderIdentity;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Issuer;
import io.fencegate.core.grant.Token;
import java.math.BigInteger;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/**
 * Formats and parses tokens, clientIds, leases and key fingerprints for the command line.
 *
 * <p>Thread-safe.
 */
public final class Formats {
    private static final int FINGERPRINT_DIGITS = 16;
    private static final int HEX_RADIX = 16;
    private static final Pattern TERM_AND_SERIAL = Pattern.compile("(\\d{1,7})/(\\d{1,13})");

    private Formats() {}

    /** Formats a clientId as 16 hexadecimal digits. */
    public static String clientId(final long clientId) {
        return String.format("%016x", clientId);
    }

    /** Adds a valid token, its term and its serial to an object, and returns the object. */
    public static ObjectNode putToken(final ObjectNode object, final long token) {
        return object.setAll(Json.exact("token", token))
                .put("term", Token.term(token))
                .put("serial", Token.serial(token));
    }

    /** Returns the JSON form of a granted or renewed lease, including its ticket. */
    public static ObjectNode lease(final String verdict, final Lease lease) {
        return putToken(
                        Json.object()
                                .put("verdict", verdict)
                                .put("resource", lease.resource())
                                .put("ticket", lease.ticket()),
                        lease.token())
                .put("clientId", clientId(lease.grant().clientId()))
                .put("ttlMs", lease.grant().ttlMs())
                .put("remainingMs", lease.remainingMs());
    }

    /** Formats a token as {@code decimal (term/serial)}, and 0 as {@code none}. */
    public static String token(final long token) {
        return TokenText.of(token);
    }

    /**
     * Parses a token that is given as a number or as {@code term/serial}.
     *
     * @throws CommandException USAGE if it is invalid
     */
    public static long parseToken(final String text) {
        try {
            final Matcher parts = TERM_AND_SERIAL.matcher(text);
            final long token = parts.matches()
                    ? Token.of(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)))
                    : Long.parseLong(text);
            if (Token.isValid(token)) {
                return token;
            }
        } catch (final IllegalArgumentException none) {
            throw noToken(text, none);
        }
        throw noToken(text, null);
    }

    /**
     * Parses an external token: a positive number without term and serial.
     *
     * @param option the option's name, for the error message
     * @param text in decimal, or in hexadecimal after {@code 0x} as ZooKeeper prints a zxid
     */
    public static long parseNumber(final String option, final String text) {
        final String digits = text.strip();
        final boolean isHex = digits.matches("0[xX]\\p{XDigit}+");
        final BigInteger number = isHex
                ? new BigInteger(digits.substring(2), HEX_RADIX)
                : new BigInteger(digits.matches("[0-9]+") ? digits : "0");
        if (number.signum() == 0 || number.bitLength() >= Long.SIZE) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "invalid token: " + option + " " + text + "; expected a whole number from 1 to " + Long.MAX_VALUE);
        }
        return number.longValue();
    }

    /**
     * Parses a record's offset.
     *
     * @param option the option's name, for the error message
     * @param text in decimal
     */
    public static long parseOffset(final String option, final String text) {
        final String digits = text.strip();
        if (!digits.matches("[0-9]+") || new BigInteger(digits).bitLength() >= Long.SIZE) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "invalid offset: " + option + " " + text + "; expected a whole number from 0 to " + Long.MAX_VALUE
                            + ", in digits only");
        }
        return Long.parseLong(digits);
    }

    /** Formats a grant's token, with its term and serial unless it is external. */
    public static String token(final Grant grant) {
        return Issuer.isMark(grant.seal()) ? Long.toString(grant.token()) : token(grant.token());
    }

    private static CommandException noToken(final String text, final IllegalArgumentException cause) {
        final CommandException refusal = new CommandException(
                ExitCode.USAGE,
                "invalid token: " + text + "; expected a number, or term/serial like 7/5, with a term from 0 to "
                        + Token.term(Long.MAX_VALUE) + " and a serial from 1 to " + Token.serial(Long.MAX_VALUE));
        refusal.initCause(cause);
        return refusal;
    }

    /** Formats a seal key's fingerprint as 16 hexadecimal digits. */
    public static String fingerprint(final long fingerprint) {
        return String.format("%016x", fingerprint);
    }

    /**
     * Parses the output of {@link #fingerprint}.
     *
     * @throws CommandException USAGE if it is invalid
     */
    public static long parseFingerprint(final String text) {
        if (text.length() != FINGERPRINT_DIGITS || !text.chars().allMatch(HexFormat::isHexDigit)) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "a fingerprint must be " + FINGERPRINT_DIGITS + " hexadecimal digits: fingerprint=" + text);
        }
        return HexFormat.fromHexDigitsToLong(text);
    }

    /** Adds a holder's {@code label} and {@code principal}, each empty if unknown, and returns the object. */
    public static ObjectNode putIdentity(final ObjectNode object, final HolderIdentity identity) {
        return object.put("label", identity.label())
                .put("principal", identity.principal().name());
    }
}
