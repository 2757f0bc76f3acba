package io.fencegate.benchmarks.peers.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.fencegate.benchmarks.driver.WrongResponseException;
import org.junit.jupiter.api.Test;

/** The window and the count of a pipelined block. */
class PipelinedWritesTest {
    @Test
    void fillsItsWindowAndDrainsIt() throws Exception {
        final Counting pipeline = new Counting(true);
        new PipelinedWrites(pipeline, new Payload(1, 64)).block(1_000_000, 8);
        assertEquals(8, pipeline.pendingMax);
        assertEquals(0, pipeline.pending);
    }

    @Test
    void aRefusedWriteVoidsTheBlock() {
        final PipelinedWrites loop = new PipelinedWrites(new Counting(false), new Payload(1, 64));
        assertThrows(WrongResponseException.class, () -> loop.block(1_000_000, 8));
    }

    private static final class Counting implements Pipeline {
        private final boolean accepts;
        private int pending;
        private int pendingMax;

        Counting(final boolean accepts) {
            this.accepts = accepts;
        }

        @Override
        public void send(final byte[] payload) {
            pendingMax = Math.max(pendingMax, ++pending);
        }

        @Override
        public boolean receive() {
            pending--;
            return accepts;
        }
    }
}
