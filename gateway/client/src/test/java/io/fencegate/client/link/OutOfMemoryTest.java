package io.fencegate.client.link;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** Which errors a connection outlives. */
class OutOfMemoryTest {
    @Test
    void theErrorIsFoundBehindSeveralOthers() {
        assertTrue(OutOfMemory.isCauseOf(new BootstrapMethodError(new InternalError(new OutOfMemoryError()))));
    }

    @Test
    void aMissingMethodIsNotCausedByIt() {
        assertFalse(OutOfMemory.isCauseOf(new BootstrapMethodError(new NoSuchMethodError())));
    }

    @Test
    void aCycleOfCausesEnds() {
        final Error first = new Error();
        first.initCause(new Error(first));
        assertFalse(OutOfMemory.isCauseOf(first));
    }
}
