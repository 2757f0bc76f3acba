package io.fencegate.app.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What {@code status} says about the members' checkpoints. */
class ChainCheckpointsTest {
    private static final String FIRST = "00000000000000ab:1-9:" + "1".repeat(64);

    private static Server member(final int node, final String chain) {
        final Map<String, String> fields =
                Map.of("state", "READY", "serving", Boolean.toString(node == 0), "chain", chain);
        return new Server(Server.GATEWAY, 0, node, "host" + node + ":1", "host" + node, fields);
    }

    @Test
    void equalCheckpointsShareALineAndOtherTextIsLeftOut() {
        final String later = "00000000000000ab:1-12:" + "2".repeat(64);
        final List<Server> members =
                List.of(member(0, FIRST), member(1, later), member(2, FIRST), member(3, "\u001b[2J"));

        assertEquals(
                List.of("chain=" + FIRST + " gateways=0/0,0/2", "chain=" + later + " gateways=0/1"),
                ChainCheckpoints.lines(members));
        assertEquals(Assessment.State.HEALTHY, new Assessment(members).state());
    }

    @Test
    void differentHashesOfOneRangeDegradeTheCluster() {
        final Assessment assessment =
                new Assessment(List.of(member(0, FIRST), member(1, FIRST), member(2, FIRST.replace("11", "22"))));

        assertEquals(Assessment.State.DEGRADED, assessment.state());
        assertEquals(
                List.of("the journals of the gateway of partition 0 differ: positions=1-9"),
                assessment.reasons().stream().map(line -> line.split(";")[0]).toList());
    }
}
