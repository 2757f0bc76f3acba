package io.fencegate.app.audit;

import io.fencegate.codecs.text.NameText;
import java.util.HexFormat;

/** Escapes, measures and shortens text for a terminal. */
final class CellText {
    /** First and last code points of the East Asian and emoji blocks. Too wide a guess only misaligns a row. */
    private static final int[] WIDE = {
        0x1100, 0x115f, 0x231a, 0x232a, 0x23e9, 0x23f3, 0x25fd, 0x27bf, 0x2b1b, 0x2b55, 0x2e80, 0xa4cf, 0xa960, 0xa97f,
        0xac00, 0xd7a3, 0xf900, 0xfaff, 0xfe10, 0xfe6f, 0xff00, 0xff60, 0xffe0, 0xffe6, 0x16fe0, 0x1b2ff, 0x1f000,
        0x3ffff
    };

    private static final int EMOJI_SELECTOR = 0xfe0f;

    private CellText() {}

    /** Escapes what is not in NFC, and characters that are invisible or control a terminal. */
    static String escape(final String text) {
        if (text.chars().allMatch(c -> c >= ' ' && c <= '~')) {
            return text;
        }
        final StringBuilder escaped = new StringBuilder();
        NameText.printable(text).codePoints().forEach(point -> {
            switch (Character.getType(point)) {
                case Character.CONTROL, Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> {
                    for (final char unit : Character.toChars(point)) {
                        escaped.append("\\u").append(HexFormat.of().toHexDigits(unit));
                    }
                }
                default -> escaped.appendCodePoint(point);
            }
        });
        return escaped.toString();
    }

    /** Returns how many terminal columns an escaped text takes. */
    static int width(final String text) {
        return text.codePoints().map(CellText::widthOf).sum();
    }

    /** Returns the text if it fits, or else its start and an ellipsis. */
    static String shorten(final String text, final int width) {
        if (width(text) <= width) {
            return text;
        }
        int end = 0;
        int used = widthOf(text.codePointAt(0));
        while (used < width) {
            end = text.offsetByCodePoints(end, 1);
            used += widthOf(text.codePointAt(end));
        }
        return text.substring(0, end) + "…";
    }

    private static int widthOf(final int point) {
        final int type = Character.getType(point);
        if (type == Character.NON_SPACING_MARK || type == Character.ENCLOSING_MARK) {
            return point == EMOJI_SELECTOR ? 1 : 0;
        }
        for (int i = 0; i < WIDE.length && point >= WIDE[i]; i += 2) {
            if (point <= WIDE[i + 1]) {
                return 2;
            }
        }
        return 1;
    }
}
