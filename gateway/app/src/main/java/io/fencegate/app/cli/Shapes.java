package io.fencegate.app.cli;

import io.fencegate.client.lease.Lease;
import io.fencegate.core.access.HolderIdentity;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Issuer;
import io.fencegate.core.grant.Token;
import java.math.BigInteger;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How tokens, clients and keys look on the terminal.
 *
 * <p>Pure functions; any thread.
 */
public final class Shapes {
    private static final int FINGERPRINT_DIGITS = 16;
    private static final int HEX_RADIX = 16;
    private static final Pattern TERM_AND_SERIAL = Pattern.compile("(\\d{1,7})/(\\d{1,13})");

    private Shapes() {}

    /**
     * A client's identity.
     *
     * @param clientId 64 bits
     * @return 16 hexadecimal digits
     */
    public static String clientId(final long clientId) {
        return String.format("%016x", clientId);
    }

    /**
     * Puts a token and its parts.
     *
     * @param object that takes them
     * @param token a valid token
     * @return the object
     */
    public static JsonObject putToken(final JsonObject object, final long token) {
        return object.putExact("token", token).put("term", Token.term(token)).put("serial", Token.serial(token));
    }

    /**
     * A lease that its holder has, as commands tell it.
     *
     * @param verdict that gave it
     * @param lease with its ticket
     * @return a new object
     */
    public static JsonObject lease(final String verdict, final Lease lease) {
        return putToken(
                        new JsonObject()
                                .put("verdict", verdict)
                                .put("resource", lease.resource())
                                .put("ticket", lease.ticket()),
                        lease.token())
                .put("clientId", clientId(lease.grant().clientId()))
                .put("ttlMs", lease.grant().ttlMs())
                .put("remainingMs", lease.remainingMs());
    }

    /**
     * A token for people.
     *
     * @param token a valid token, or 0 for none
     * @return {@code decimal (term/serial)}
     */
    public static String token(final long token) {
        return token == 0 ? "none" : Token.describe(token);
    }

    /**
     * Reads a token.
     *
     * @param text a number, or term/serial
     * @return a valid token
     * @throws CommandException USAGE if it is none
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
     * Reads an external token, which has no term and serial.
     *
     * @param option that carried it, for the error
     * @param text in decimal, or in hexadecimal after {@code 0x} as ZooKeeper prints a zxid
     * @return a positive number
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
     * Formats a grant's token.
     *
     * @param grant of the sequencer or an external issuer
     * @return the token, with its term and serial if it has them
     */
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

    /**
     * A key of the seals, without showing it.
     *
     * @param fingerprint of the key
     * @return 16 hexadecimal digits
     */
    public static String fingerprint(final long fingerprint) {
        return String.format("%016x", fingerprint);
    }

    /**
     * Reads a fingerprint.
     *
     * @param text as {@link #fingerprint} gives it
     * @return the fingerprint
     * @throws CommandException USAGE if it is none
     */
    public static long parseFingerprint(final String text) {
        if (text.length() != FINGERPRINT_DIGITS || !text.chars().allMatch(HexFormat::isHexDigit)) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "a fingerprint must be " + FINGERPRINT_DIGITS + " hexadecimal digits: fingerprint=" + text);
        }
        return HexFormat.fromHexDigitsToLong(text);
    }

    /**
     * Adds a holder's {@code label} and {@code principal}, each empty if unknown.
     *
     * @param object to add them to
     * @param identity of the holder
     * @return the object
     */
    public static JsonObject putIdentity(final JsonObject object, final HolderIdentity identity) {
        return object.put("label", identity.label())
                .put("principal", identity.principal().name());
    }
}
