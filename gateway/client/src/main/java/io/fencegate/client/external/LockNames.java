package io.fencegate.client.external;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Turns resource names into one level of a lock service's paths. Thread-safe. */
public final class LockNames {
    private LockNames() {}

    /**
     * Encodes a name, so that no name is a path below another.
     *
     * @param resource the resource name
     * @return its UTF-8 bytes, with all but letters, digits, hyphens and underscores written as {@code %XX}
     */
    public static String encode(final String resource) {
        final StringBuilder encoded = new StringBuilder();
        for (final byte unit : resource.getBytes(StandardCharsets.UTF_8)) {
            if (unit > 0 && (Character.isLetterOrDigit(unit) || unit == '-' || unit == '_')) {
                encoded.append((char) unit);
            } else {
                encoded.append('%').append(HexFormat.of().withUpperCase().toHexDigits(unit));
            }
        }
        return encoded.toString();
    }
}
