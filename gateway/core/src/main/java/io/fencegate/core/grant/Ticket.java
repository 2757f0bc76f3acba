package io.fencegate.core.grant;

import java.util.HexFormat;
import java.util.zip.CRC32C;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Converts a grant to and from a ticket: one line of printable text without spaces, for another process of the same
 * holder.
 *
 * <pre>
 *   fg1.orders/shard-7.1099511627777.00000000000000ff.30000.0123456789abcdef.f0e1d2c3
 *    |        |              |              |            |          |            |
 *    |    resource         token        clientId       ttlMs      seal      CRC32C of all
 *  version  (%XX for       decimal        hex         decimal      hex      before its dot
 *           other bytes)
 * </pre>
 *
 * <p>Each grant has exactly one ticket. The checksum detects accidental changes, and the seal prevents forgery. Anyone
 * with the ticket can use the grant, so keep it out of logs.
 *
 * <p>Stateless and thread-safe.
 */
public final class Ticket {
    private static final String PREFIX = "fg1";
    private static final String KIND = "fg";
    private static final String UNESCAPED = "/_-:@";
    private static final int FIELDS = 7;
    private static final int LENGTH_MAX = 512;
    private static final HexFormat HEX = HexFormat.of();

    private Ticket() {}

    /**
     * Formats a grant.
     *
     * @param grant the lease's grant
     * @return the ticket
     */
    public static String format(final Grant grant) {
        final StringBuilder text = new StringBuilder(PREFIX).append('.');
        appendName(text, grant.resource());
        text.append('.').append(grant.token());
        text.append('.').append(HEX.toHexDigits(grant.clientId()));
        text.append('.').append(grant.ttlMs());
        text.append('.').append(HEX.toHexDigits(grant.seal()));
        final int checksum = checksum(text, text.length());
        return text.append('.').append(HEX.toHexDigits(checksum)).toString();
    }

    /**
     * Parses a ticket.
     *
     * @param ticket the ticket; surrounding white space is ignored
     * @return the grant
     * @throws TicketException if the ticket is missing, malformed, altered or of an unsupported version
     */
    public static Grant parse(final String ticket) {
        if (ticket == null || ticket.isBlank()) {
            throw new TicketException("no ticket was given");
        }
        final String text = ticket.strip();
        checkShape(text);
        final String[] fields = text.split("\\.", -1);
        if (fields.length != FIELDS) {
            throw new TicketException(
                    "the ticket is truncated or altered: fields=" + fields.length + " expected=" + FIELDS);
        }
        final int bodyLength = text.length() - fields[FIELDS - 1].length() - 1;
        if (!HEX.toHexDigits(checksum(text, bodyLength)).equals(fields[FIELDS - 1])) {
            throw new TicketException("the ticket is truncated or altered: its checksum does not match");
        }
        final Grant grant = grantOf(fields);
        if (!format(grant).equals(text)) {
            throw new TicketException("the ticket is altered: it is not in canonical form");
        }
        return grant;
    }

    private static void checkShape(final String text) {
        if (!text.startsWith(KIND)) {
            throw new TicketException("not a ticket: it does not begin with " + PREFIX + ".");
        }
        if (text.length() > LENGTH_MAX) {
            throw new TicketException(
                    "not a ticket: it is too long: length=" + text.length() + " lengthMax=" + LENGTH_MAX);
        }
        if (!text.chars().allMatch(c -> c > ' ' && c <= '~')) {
            throw new TicketException("not a ticket: it contains a space or a character that is not printable ASCII");
        }
        final int versionEnd = text.indexOf('.');
        if (versionEnd > KIND.length()
                && !text.startsWith(PREFIX + ".")
                && text.substring(KIND.length(), versionEnd).chars().allMatch(c -> c >= '0' && c <= '9')) {
            throw new TicketException("the ticket has version " + text.substring(0, versionEnd)
                    + ", but this release supports only " + PREFIX + ": use a newer release");
        }
        if (!text.startsWith(PREFIX + ".")) {
            throw new TicketException("the ticket is altered: its version is not " + PREFIX);
        }
    }

    private static Grant grantOf(final String[] fields) {
        try {
            return new Grant(
                    parseName(fields[1]),
                    Long.parseLong(fields[2]),
                    parseHex(fields[3]),
                    Long.parseLong(fields[4]),
                    parseHex(fields[5]));
        } catch (final NumberFormatException ex) {
            throw new TicketException("the ticket is malformed: one of its fields cannot be read");
        } catch (final IllegalArgumentException ex) {
            throw new TicketException("the ticket is malformed: " + ex.getMessage());
        }
    }

    private static long parseHex(final String field) {
        if (field.length() != 2 * Long.BYTES) {
            throw new NumberFormatException();
        }
        return HexFormat.fromHexDigitsToLong(field);
    }

    private static void appendName(final StringBuilder text, final String name) {
        final UnsafeBuffer bytes = new UnsafeBuffer(new byte[ResourceName.LENGTH_MAX]);
        final int length = ResourceName.encode(name, bytes, 0);
        for (int i = 0; i < length; i++) {
            final byte b = bytes.getByte(i);
            if (isUnescaped(b)) {
                text.append((char) b);
            } else {
                text.append('%').append(HexFormat.of().withUpperCase().toHexDigits(b));
            }
        }
    }

    private static String parseName(final String field) {
        final UnsafeBuffer bytes = new UnsafeBuffer(new byte[LENGTH_MAX]);
        int length = 0;
        int index = 0;
        while (index < field.length()) {
            final char c = field.charAt(index);
            if (c != '%') {
                bytes.putByte(length++, (byte) c);
                index++;
            } else if (index + 2 < field.length()) {
                bytes.putByte(length++, (byte) HexFormat.fromHexDigits(field, index + 1, index + 3));
                index += 3;
            } else {
                throw new NumberFormatException();
            }
        }
        return ResourceName.decode(bytes, 0, length);
    }

    private static boolean isUnescaped(final byte b) {
        return b >= 'a' && b <= 'z' || b >= 'A' && b <= 'Z' || b >= '0' && b <= '9' || UNESCAPED.indexOf(b) >= 0;
    }

    private static int checksum(final CharSequence text, final int length) {
        final CRC32C crc = new CRC32C();
        for (int i = 0; i < length; i++) {
            crc.update(text.charAt(i));
        }
        return (int) crc.getValue();
    }
}
