package io.fencegate.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.cluster.client.ClusterEvent;
import io.aeron.exceptions.ConductorServiceTimeoutException;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.AgentTerminationException;
import org.junit.jupiter.api.Test;

/** Which errors of a running node are counted, and which are told. */
class NodeErrorsTest {
    private final List<String> told = new ArrayList<>();
    private final NodeErrors errors = new NodeErrors(told::add);

    @Test
    void eachIsCountedAndTheFirstOfItsKindIsTold() {
        errors.onError(new IllegalStateException("no address: attempt=1"));
        errors.onError(new IllegalStateException("no address: attempt=2"));
        errors.onError(new IllegalStateException("no space"));

        assertEquals(3, errors.count());
        assertEquals(
                List.of(
                        "continues after an error: java.lang.IllegalStateException: no address: attempt=1",
                        "continues after an error: java.lang.IllegalStateException: no space"),
                told);
    }

    @Test
    void aLongPauseIsNamed() {
        final Throwable timeout = new ConductorServiceTimeoutException("service interval exceeded");
        errors.onError(timeout);

        assertEquals(List.of("was paused or starved for too long, and needs a restart: " + timeout), told);
    }

    @Test
    void warningsAndTheEndOfAThreadAreNone() {
        errors.onError(new ClusterEvent("a follower is slow"));
        errors.onError(new AgentTerminationException("closed"));

        assertEquals(0, errors.count());
        assertEquals(List.of(), told);
    }
}
