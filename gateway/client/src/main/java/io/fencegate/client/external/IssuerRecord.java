package io.fencegate.client.external;

import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Issuer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A lock service's identity, which it stores beside its locks as the text {@code NAME} or {@code NAME+OFFSET}. The name
 * is random, so a rebuilt service is another issuer. An operator sets the offset to lift its tokens above a gateway's
 * fences.
 *
 * <p>Immutable and thread-safe.
 *
 * @param issuer the issuer of the service's tokens
 * @param offset added to each zxid or revision to make a token
 */
public record IssuerRecord(Issuer issuer, long offset) {
    private static final Pattern TEXT = Pattern.compile("([^+\\s]+)(?:\\s*\\+\\s*(\\d+))?");

    /** {@return the stored form of a record with a random name and no offset} */
    public static byte[] random() {
        return HexFormat.of().toHexDigits(new SecureRandom().nextLong()).getBytes(StandardCharsets.US_ASCII);
    }

    /**
     * Parses a stored record.
     *
     * @param kind of the service
     * @param stored the record's bytes
     * @param location where it is stored, for the error message
     * @return the record
     * @throws IOException if it is malformed
     */
    public static IssuerRecord parse(final Issuer.Kind kind, final byte[] stored, final String location)
            throws IOException {
        final Matcher text = TEXT.matcher(stored == null ? "" : new String(stored, StandardCharsets.UTF_8).strip());
        final String problem = "The value of " + location + " must be NAME or NAME+OFFSET";
        if (!text.matches()) {
            throw new IOException(problem);
        }
        try {
            return new IssuerRecord(
                    new Issuer(kind, text.group(1)), text.group(2) == null ? 0 : Long.parseLong(text.group(2)));
        } catch (final IllegalArgumentException invalid) {
            throw new IOException(problem + ": " + invalid.getMessage(), invalid);
        }
    }

    /**
     * Turns a held lock into a grant. Read this record before acquiring the lock: an old holder that read a new offset
     * would get a token above its successor's.
     *
     * @param resource the lock's name
     * @param number the lock's zxid or revision
     * @return the grant
     * @throws IllegalArgumentException if the sum with the offset is not a positive {@code long}
     */
    public Grant grant(final String resource, final long number) {
        return issuer.grant(resource, offset + number);
    }
}
