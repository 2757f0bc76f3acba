package io.fencegate.benchmarks.peers.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

/** The window and the count of a pipelined block. */
class PipelinedLoopTest {
    @Test
    void fillsItsWindowAndDrainsIt() throws Exception {
        final Counting pipeline = new Counting(true);
        new PipelinedLoop(pipeline, new Payload(1, 64), 8).run(1_000_000);
        assertEquals(8, pipeline.pendingMax);
        assertEquals(0, pipeline.pending);
    }

    @Test
    void aRefusedWriteVoidsTheBlock() {
        final PipelinedLoop loop = new PipelinedLoop(new Counting(false), new Payload(1, 64), 8);
        assertThrows(WrongReplyException.class, () -> loop.run(1_000_000));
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
