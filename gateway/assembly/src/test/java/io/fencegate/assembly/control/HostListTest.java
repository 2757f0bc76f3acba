package io.fencegate.assembly.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The order of host lists, and their stored form. */
final class HostListTest {
    private final HostList first = HostList.initial(-2, List.of("127.0.0.1:1", "127.0.0.2:1", "[::1]:1"));

    @Test
    void theTextIsStable() {
        final HostList list = first.resized(0xab, first.members()).replacing(1, "d:2", 1);
        final String text = "cluster=fffffffffffffffe epoch=1 plan=ab members=127.0.0.1:1,d:2,[::1]:1 joined=0,1,0";

        assertEquals(text, list.toString());
        assertEquals(list, HostList.parse(text));
    }

    @Test
    void aListFollowsAnotherOnlyIfItHasAllItsReplacements() {
        final HostList third = first.replacing(2, "d:1", 1);
        final HostList second = first.replacing(1, "e:1", 1);

        assertTrue(third.follows(first));
        assertTrue(third.replacing(2, "f:1", 2).follows(third));
        assertFalse(first.follows(third));
        assertFalse(second.replacing(1, "f:1", 2).follows(third), "it would bring back the replaced host");
        assertFalse(first.replacing(2, "e:1", 1).follows(third), "two hosts would have one slot");
        assertFalse(first.resized(1, first.members()).follows(first));
    }

    @Test
    void aResizeIsNewerThanAnyReplacementBeforeIt() {
        assertEquals(0, first.order());
        assertTrue(first.resized(1, List.of("a:1")).order()
                > first.replacing(0, "d:1", 1000).order());
    }

    @Test
    void aHostIsFoundUnderAnotherName() {
        assertEquals(0, first.slotOf("localhost:1"));
        assertEquals(-1, first.slotOf("localhost:2"));
    }
}
