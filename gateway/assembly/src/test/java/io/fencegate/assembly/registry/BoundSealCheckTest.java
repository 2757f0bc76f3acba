package io.fencegate.assembly.registry;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.client.connection.address.StatusReport;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** Which status reports allow a bound floor. */
class BoundSealCheckTest {
    private static final StatusReport EARLIER = new StatusReport(Map.of("sequencer", "a:1,b:1,c:1"), List.of());
    private static final StatusReport CURRENT =
            new StatusReport(Map.of("sequencer", "a:1,b:1,c:1", "boundFloors", "clock"), List.of());

    @Test
    void anEarlierReleaseIsFoundThroughAnotherNode() {
        final AssemblyException refused =
                assertThrows(AssemblyException.class, () -> check("0=a:1", Map.of("a", CURRENT, "c", EARLIER)));

        assertEquals(FailureKind.REFUSED, refused.kind());
        assertTrue(refused.getMessage().contains("nodes=c:1; upgrade them"), refused.getMessage());
    }

    @Test
    void nodesThatCannotBeAskedAreNoObstacle() {
        assertDoesNotThrow(() -> check("0=a:1,1=b:1", Map.of("b", CURRENT)));
        assertDoesNotThrow(() -> check("", Map.of("a", EARLIER)));
    }

    private static void check(final String endpoints, final Map<String, StatusReport> hosts) {
        new BoundSealCheck(node -> hosts.containsKey(node.host())
                        ? CompletableFuture.completedFuture(hosts.get(node.host()))
                        : CompletableFuture.failedFuture(new TimeoutException()))
                .require(endpoints);
    }
}
