package io.fencegate.benchmarks.peers.client;

import io.fencegate.benchmarks.peers.load.Pipeline;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.WriteListener;
import io.fencegate.core.grant.Verdict;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/** Pipelines writes with {@code offer} and {@code poll}, and idles as the client's blocking calls do. One thread. */
final class GatewayPipeline implements Pipeline, WriteListener {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private final IdleStrategy idle = ClientConfig.IDLE_STRATEGIES_DEFAULT.get();
    private final UnsafeBuffer buffer = new UnsafeBuffer(0, 0);
    private final FencedWriter writer;
    private int unreceived;
    private boolean isFenced;
    private String failure;

    GatewayPipeline(final FencedWriter writer) {
        this.writer = writer;
    }

    @Override
    public void send(final byte[] payload) throws IOException {
        buffer.wrap(payload);
        long result = writer.offer(buffer, 0, payload.length);
        if (result < 0) {
            final long startNs = System.nanoTime();
            idle.reset();
            while (result == FencedWriter.BACK_PRESSURED || result == FencedWriter.WINDOW_FULL) {
                poll(startNs);
                result = writer.offer(buffer, 0, payload.length);
            }
        }
        if (result < 0) {
            throw new IOException("the writer takes no writes: offer=" + result + " stopReason=" + writer.stopReason());
        }
    }

    @Override
    public boolean receive() throws IOException {
        if (unreceived == 0) {
            final long startNs = System.nanoTime();
            idle.reset();
            while (unreceived == 0 && !isFenced) {
                poll(startNs);
            }
            if (unreceived == 0) {
                return false;
            }
        }
        unreceived--;
        return true;
    }

    private void poll(final long startNs) throws IOException {
        idle.idle(writer.poll(this, Integer.MAX_VALUE));
        if (failure != null) {
            throw new IOException(failure);
        }
        if (System.nanoTime() - startNs > TIMEOUT_NS) {
            throw new IOException("no response from the gateway: pending=" + writer.pending());
        }
    }

    @Override
    public void onAccepted(final long sequence, final Verdict verdict, final long generation, final long position) {
        unreceived++;
    }

    @Override
    public void onRefused(
            final long sequence,
            final Verdict verdict,
            final long fenceToken,
            final long fenceClientId,
            final long sequenceExpected) {
        if (verdict == Verdict.STALE_TOKEN) {
            isFenced = true;
        } else {
            failure = "a write was refused: sequence=" + sequence + " verdict=" + verdict;
        }
    }

    @Override
    public void onInDoubt(final long sequence, final Verdict verdict, final long fenceToken, final long fenceClientId) {
        failure = "a write is in doubt: sequence=" + sequence + " verdict=" + verdict;
    }

    @Override
    public void onTimedOut(final long sequence) {
        failure = "a write timed out: sequence=" + sequence;
    }

    @Override
    public void onConnectionLost(final String reason) {
        // The writer reconnects by itself, and the delay counts in the block.
    }
}
