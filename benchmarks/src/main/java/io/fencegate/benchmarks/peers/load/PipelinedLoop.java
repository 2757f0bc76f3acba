package io.fencegate.benchmarks.peers.load;

import org.HdrHistogram.Histogram;

/** Keeps a fixed number of writes pending on one pipeline. A block starts and ends with none. One thread. */
final class PipelinedLoop {
    private static final int UNCOUNTED_PART = 10;

    private final Pipeline pipeline;
    private final Payload payload;
    private final long[] sentNs;

    PipelinedLoop(final Pipeline pipeline, final Payload payload, final int window) {
        this.pipeline = pipeline;
        this.payload = payload;
        sentNs = new long[window];
    }

    /** Measures one block, after a tenth of its time without counting. Every write must be accepted. */
    Block run(final long durationNs) throws Exception {
        block(durationNs / UNCOUNTED_PART);
        return block(durationNs);
    }

    private Block block(final long durationNs) throws Exception {
        final Histogram histogram = Block.emptyHistogram();
        final long startNs = System.nanoTime();
        long nowNs = startNs;
        long sent = 0;
        long received = 0;
        do {
            while (sent - received < sentNs.length && (sent == 0 || nowNs - startNs < durationNs)) {
                sentNs[(int) (sent++ % sentNs.length)] = System.nanoTime();
                pipeline.send(payload.next());
            }
            if (!pipeline.receive()) {
                throw new WrongReplyException("a pipelined write of the only holder was refused");
            }
            nowNs = System.nanoTime();
            histogram.recordValue(nowNs - sentNs[(int) (received++ % sentNs.length)]);
        } while (received < sent || nowNs - startNs < durationNs);
        return new Block(nowNs - startNs, histogram);
    }
}
