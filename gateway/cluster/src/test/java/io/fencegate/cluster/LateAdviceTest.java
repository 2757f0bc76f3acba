package io.fencegate.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;

/** Advice about recovery appears only in a wait that is abnormally long. */
class LateAdviceTest {
    @Test
    void aWaitBeginsWithoutAdvice() {
        final CachedNanoClock clock = new CachedNanoClock();
        final LateAdvice wait = new LateAdvice(clock);

        clock.advance(LateAdvice.DELAY_NS - 1);
        assertEquals("waits", wait.appendTo("waits", "; recover"));
        clock.advance(1);
        assertEquals("waits; recover", wait.appendTo("waits", "; recover"));
    }
}
