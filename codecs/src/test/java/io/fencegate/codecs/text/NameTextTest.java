package io.fencegate.codecs.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** Names that are not in NFC are reported, and printed so that they differ from their NFC form. */
class NameTextTest {
    @Test
    void onlyWhatNormalizationWouldChangeIsEscaped() {
        assertEquals("caf\u00e9 \u6771\u4eac", NameText.printable("caf\u00e9 \u6771\u4eac"));
        assertEquals("\u00e9t\u00e9/cafe\\u0301", NameText.printable("\u00e9t\u00e9/cafe\u0301"));
        assertEquals("\\u212b", NameText.printable("\u212b"), "the Angstrom sign has no combining mark");
        assertEquals("\\u1112\\u1161\\u11ab", NameText.printable("\u1112\u1161\u11ab"), "decomposed Hangul");
        assertEquals("\\ud87e\\udc00", NameText.printable("\ud87e\udc00"), "outside the basic plane");
    }

    @Test
    void onlyANameThatIsNotInNfcHasAWarning() {
        assertTrue(NameText.normalizationWarning("caf\u00e9").isEmpty());
        final String warning = NameText.normalizationWarning("cafe\u0301").orElseThrow();
        assertTrue(warning.contains("resource=cafe\\u0301; it is a different resource from caf\u00e9,"), warning);
    }
}
