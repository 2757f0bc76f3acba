package io.fencegate.benchmarks.peers.client;

import io.fencegate.benchmarks.peers.load.FencedWrites;
import io.fencegate.benchmarks.peers.load.Pipeline;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.error.StaleTokenException;

/**
 * Fenced writes through the polling client.
 *
 * @param writer open on the resource
 */
record GatewayWrites(FencedWriter writer) implements FencedWrites {
    @Override
    public boolean write(final byte[] payload) {
        try {
            return writer.write(payload).verdict().isSuccess();
        } catch (final StaleTokenException fenced) {
            return false;
        }
    }

    @Override
    public Pipeline pipeline() {
        return new GatewayPipeline(writer);
    }

    @Override
    public void close() {
        writer.close();
    }
}
