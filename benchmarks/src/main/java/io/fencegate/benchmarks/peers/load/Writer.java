package io.fencegate.benchmarks.peers.load;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.BlockingCalls;
import io.fencegate.benchmarks.driver.Exchange;
import io.fencegate.benchmarks.driver.WrongResponseException;

/** One writer: a connection, a resource of its own, and a token under which all its writes must be accepted. One thread at a time. */
final class Writer implements Exchange, AutoCloseable {
    private static final long TOKEN = 1_000;

    private final PeerClient client;
    private final String resource;
    private final Payload payload;
    private final FencedWrites writes;

    /** Takes ownership of the client. */
    Writer(final PeerClient client, final int number, final int length, final String run) throws Exception {
        this.client = client;
        resource = run + "-" + number;
        payload = new Payload(number, length);
        writes = client.open(resource, TOKEN);
    }

    @Override
    public void exchange() throws Exception {
        if (!writes.write(payload.next())) {
            throw new WrongResponseException("the write of the only holder was refused: resource=" + resource);
        }
    }

    /** Measures one pipelined block. A blocking write follows, because not every peer applies pending writes in order. */
    Block pipeline(final long durationNs, final int window) throws Exception {
        final Block block = new PipelinedWrites(writes.pipeline(), payload).block(durationNs, window);
        exchange();
        check();
        return block;
    }

    /** Lets a newer holder open the resource. A pipelined write of this writer must then be refused. */
    void fencePipeline(final Peer peer) throws Exception {
        try (PeerClient newer = peer.connect();
                FencedWrites taken = newer.open(resource, TOKEN + 1)) {
            FenceProof.accepted(taken, payload);
            final Pipeline pipeline = writes.pipeline();
            pipeline.send(payload.next());
            if (pipeline.receive()) {
                throw new WrongResponseException("a pipelined write under a stale token was accepted");
            }
        }
    }

    /** Writes once, and then measures one block of reads, at most {@code rate} a second unless that is 0. */
    Block read(final long durationNs, final int rate) throws Exception {
        exchange();
        return BlockingCalls.driver(() -> payload.check(client.read(resource)), rate)
                .block(durationNs);
    }

    /** Reads back what was written last. */
    void check() throws Exception {
        payload.checkStored(client, resource);
    }

    /** Lets a newer holder open the resource, and tries once more: this very writer must be refused now. */
    void fence(final PeerClient newer) throws Exception {
        try (FencedWrites taken = newer.open(resource, TOKEN + 1)) {
            FenceProof.refused(writes, payload, "by a writer that was measured");
            FenceProof.accepted(taken, payload);
        }
    }

    @Override
    public void close() {
        try {
            writes.close();
        } finally {
            client.close();
        }
    }
}
