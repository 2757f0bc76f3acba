package io.fencegate.benchmarks.peers.load;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.LoadDriver;
import io.fencegate.benchmarks.driver.Pace;
import io.fencegate.benchmarks.driver.SystemUnderTest;
import io.fencegate.benchmarks.driver.WrongResponseException;

/** Adapts a pipeline to the load driver. Every write must be accepted. One thread. */
record PipelinedWrites(Pipeline pipeline, Payload payload) implements SystemUnderTest {
    /** Measures one block with so many writes pending. It starts and ends with none. */
    Block block(final long durationNs, final int window) throws Exception {
        return new LoadDriver(this, new Pace.Closed(window, 0)).block(durationNs);
    }

    @Override
    public boolean offer(final int writer) throws Exception {
        pipeline.send(payload.next());
        return true;
    }

    @Override
    public int poll(final Responses responses) throws Exception {
        if (!pipeline.receive()) {
            throw new WrongResponseException("a pipelined write of the only holder was refused");
        }
        responses.onResponse(0);
        return 1;
    }
}
