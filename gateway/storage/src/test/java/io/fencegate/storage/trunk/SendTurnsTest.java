package io.fencegate.storage.trunk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Streams that always have a response to send compete for a trunk. */
class SendTurnsTest {
    private final List<Integer> senders = new ArrayList<>();
    private int room;
    private final SendTurns turns = new SendTurns(() -> room > 0);

    @Test
    void eachStreamGetsItsTurnInAFullTrunk() {
        for (int i = 0; i < 6; i++) {
            room = 1;
            for (int cycle = 0; cycle < 3; cycle++) {
                runDutyCycle(1, 2, 3);
            }
        }
        assertEquals(List.of(1, 2, 3, 1, 2, 3), senders);
    }

    @Test
    void aStreamThatHasEndedDelaysTheOthersForOneDutyCycle() {
        runDutyCycle(1, 2);
        room = 1;
        runDutyCycle(2);
        runDutyCycle(2);
        assertEquals(List.of(2), senders);
    }

    private void runDutyCycle(final int... streams) {
        turns.onDutyCycle();
        for (final int stream : streams) {
            while (turns.tryTake(stream)) {
                room--;
                senders.add(stream);
            }
        }
    }
}
