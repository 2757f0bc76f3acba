package io.fencegate.benchmarks.peers.load;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.HdrHistogram.Histogram;

/**
 * One of several processes that acquire and release the same lock. They share a memory-mapped file, in which each holder
 * checks that it is alone and that its token is higher than the last holder's. One thread.
 */
final class Contender implements AutoCloseable {
    private static final VarHandle LONGS = MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());
    private static final int HOLDER_OFFSET = 0;
    private static final int TOKEN_OFFSET = Long.BYTES;
    private static final int LENGTH = 2 * Long.BYTES;
    private static final long NOBODY = 0;
    private static final int UNCOUNTED_PART = 10;

    private final ByteBuffer shared;
    private final PeerClient client;
    private final PeerLock lock;
    private long ownToken = -1;

    /** Takes ownership of the client. The file is created if it is missing. */
    Contender(final PeerClient client, final Path file) throws Exception {
        this.client = client;
        shared = map(file);
        lock = client.lock("contended");
    }

    private static ByteBuffer map(final Path file) throws IOException {
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            return channel.map(FileChannel.MapMode.READ_WRITE, 0, LENGTH);
        }
    }

    /**
     * Measures one block, after a tenth of its time without counting. Only hand-overs count: cycles whose previous
     * holder was another process.
     */
    Block run(final long durationNs) throws Exception {
        final Histogram histogram = Block.emptyHistogram();
        final long awakeNs = System.nanoTime() + durationNs / UNCOUNTED_PART;
        while (System.nanoTime() - awakeNs < 0) {
            cycle();
        }
        final long startNs = System.nanoTime();
        long nowNs = startNs;
        do {
            final long beganNs = nowNs;
            final boolean isHandOver = cycle();
            nowNs = System.nanoTime();
            if (isHandOver) {
                histogram.recordValue(nowNs - beganNs);
            }
        } while (nowNs - startNs < durationNs);
        return new Block(nowNs - startNs, histogram);
    }

    private boolean cycle() throws Exception {
        final long token = lock.acquire();
        try {
            return enter(token);
        } finally {
            lock.release();
        }
    }

    private boolean enter(final long token) {
        final long other = (long) LONGS.compareAndExchange(shared, HOLDER_OFFSET, NOBODY, token);
        if (other != NOBODY) {
            throw new WrongReplyException("two processes hold the lock: token=" + token + " other=" + other);
        }
        final long before = (long) LONGS.getAndSet(shared, TOKEN_OFFSET, token);
        LONGS.setVolatile(shared, HOLDER_OFFSET, NOBODY);
        LockLoad.checkRises(token, before);
        final boolean isHandOver = before != ownToken;
        ownToken = token;
        return isHandOver;
    }

    @Override
    public void close() {
        lock.close();
        client.close();
    }
}
