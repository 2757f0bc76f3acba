package io.fencegate.client.error;

import io.fencegate.core.access.HolderIdentity;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Internal: formats a holder's identity for exception messages and the CLI.
 *
 * @hidden
 */
public final class HolderText {
    private static final Pattern PLAIN = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N}.:_@/+-]*");

    private HolderText() {}

    /**
     * Formats the known parts as {@code name=value} pairs.
     *
     * @param identity the holder's identity
     * @param separator precedes each pair
     * @return empty if nothing is known
     */
    public static String pairs(final HolderIdentity identity, final String separator) {
        return (identity.principal().isNamed()
                        ? separator + "principal=" + identity.principal().name()
                        : "")
                + (identity.label().isEmpty() ? "" : separator + "label=" + quote(identity.label()));
    }

    /**
     * Quotes a label unless it is a single plain word, so that it cannot pass for other fields or reorder the line.
     *
     * @param label a valid label
     * @return the label, or a JSON string in which invisible formatting characters are escaped
     */
    public static String quote(final String label) {
        if (PLAIN.matcher(label).matches()) {
            return label;
        }
        final StringBuilder quoted = new StringBuilder("\"");
        for (final char next : label.toCharArray()) {
            final int type = Character.getType(next);
            if (type == Character.FORMAT || type == Character.LINE_SEPARATOR || type == Character.PARAGRAPH_SEPARATOR) {
                quoted.append("\\u").append(HexFormat.of().toHexDigits(next));
            } else {
                quoted.append(next == '"' || next == '\\' ? "\\" : "").append(next);
            }
        }
        return quoted.append('"').toString();
    }
}
