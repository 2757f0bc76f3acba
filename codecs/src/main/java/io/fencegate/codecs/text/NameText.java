package io.fencegate.codecs.text;

import java.text.Normalizer;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Formats resource names for people. The results depend on the JDK's Unicode version, so no state machine may use them.
 * Stateless and thread-safe.
 */
public final class NameText {
    private NameText() {}

    /**
     * Describes the risk of a name that is not in Unicode normalization form C (NFC): it is valid, but looks like its
     * NFC form, which is a different resource.
     *
     * @param name the name
     * @return the text of a warning, or empty if the name is in NFC
     */
    public static Optional<String> normalizationWarning(final String name) {
        if (isNormalized(name)) {
            return Optional.empty();
        }
        return Optional.of("the resource name is not in Unicode normalization form C (NFC): resource=" + printable(name)
                + "; it is a different resource from " + Normalizer.normalize(name, Normalizer.Form.NFC)
                + ", which looks the same; normalize names to NFC if both are meant to be one");
    }

    /**
     * Formats a name for people, so that it differs visibly from its NFC form. Each run of non-ASCII characters that
     * NFC would change is written as Java and JSON escapes: a backslash, {@code u} and four hexadecimal digits per
     * {@code char}. The result is for display only, and does not name the same resource.
     *
     * @param text a name, or a message that contains names; may be null
     * @return the escaped text, or {@code text} itself if it is null or in NFC
     */
    public static String printable(final String text) {
        if (text == null || isNormalized(text)) {
            return text;
        }
        final StringBuilder printed = new StringBuilder();
        int start = 0;
        // No ASCII character combines with the one before it, so each starts a piece that is normalized by itself.
        for (int end = 1; end <= text.length(); end++) {
            if (end == text.length() || isAscii(text.charAt(end))) {
                appendPrintable(printed, text.substring(start, end));
                start = end;
            }
        }
        return printed.toString();
    }

    private static void appendPrintable(final StringBuilder printed, final String piece) {
        final boolean isNormalized = isNormalized(piece);
        for (final char character : piece.toCharArray()) {
            if (isNormalized || isAscii(character)) {
                printed.append(character);
            } else {
                printed.append("\\u").append(HexFormat.of().toHexDigits(character));
            }
        }
    }

    /** ASCII is always in NFC. The JDK's check allocates, and its first use must not meet a full heap. */
    private static boolean isNormalized(final String text) {
        for (int i = 0; i < text.length(); i++) {
            if (!isAscii(text.charAt(i))) {
                return Normalizer.isNormalized(text, Normalizer.Form.NFC);
            }
        }
        return true;
    }

    private static boolean isAscii(final char character) {
        return character < 0x80;
    }
}
