package io.fencegate.sequencer.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** A warm-up whose commands are refused would compile the wrong path, and nothing else would show that. */
class ServiceWarmUpTest {
    @Test
    void everyLeaseIsGrantedAndReleased() {
        assertEquals(ServiceWarmUp.CYCLES, ServiceWarmUp.run());
    }
}
