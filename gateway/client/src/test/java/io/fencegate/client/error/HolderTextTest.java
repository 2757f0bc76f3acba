package io.fencegate.client.error;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.core.access.HolderIdentity;
import io.fencegate.core.access.Principal;
import org.junit.jupiter.api.Test;

/** How identities appear in messages. */
class HolderTextTest {
    @Test
    void onlyKnownPartsAreShown() {
        assertEquals("", HolderText.pairs(HolderIdentity.UNKNOWN, " "));
        assertEquals(
                " principal=alice label=web-1:42",
                HolderText.pairs(new HolderIdentity("web-1:42", new Principal("alice")), " "));
    }

    @Test
    void aLabelCannotPassForSomethingElse() {
        assertEquals("\"-\"", HolderText.quote("-"));
        assertEquals("\"a\\\" principal=root\\\\\"", HolderText.quote("a\" principal=root\\"));
        assertEquals("\"a\\u202eb\"", HolderText.quote("a" + (char) 0x202e + "b"));
    }
}
