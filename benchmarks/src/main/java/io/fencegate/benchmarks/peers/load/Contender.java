package io.fencegate.benchmarks.peers.load;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.BlockingCalls;
import io.fencegate.benchmarks.driver.LoadDriver;
import io.fencegate.benchmarks.driver.WrongResponseException;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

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

    private final ByteBuffer shared;
    private final PeerClient client;
    private final PeerLock lock;
    private long ownToken = -1;
    private long handOvers;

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

    /** Measures one block, whose rate counts only hand-overs: cycles whose previous holder was another process. */
    Block run(final long durationNs) throws Exception {
        final LoadDriver driver = BlockingCalls.driver(this::cycle, 0);
        driver.runIn(Long.MAX_VALUE, durationNs);
        handOvers = 0;
        driver.run(Long.MAX_VALUE, durationNs);
        final Block cycles = driver.result();
        return new Block(cycles.elapsedNs(), handOvers, cycles.histogram(), 0);
    }

    private void cycle() throws Exception {
        final long token = lock.acquire();
        try {
            enter(token);
        } finally {
            lock.release();
        }
    }

    private void enter(final long token) {
        final long other = (long) LONGS.compareAndExchange(shared, HOLDER_OFFSET, NOBODY, token);
        if (other != NOBODY) {
            throw new WrongResponseException("two processes hold the lock: token=" + token + " other=" + other);
        }
        final long before = (long) LONGS.getAndSet(shared, TOKEN_OFFSET, token);
        LONGS.setVolatile(shared, HOLDER_OFFSET, NOBODY);
        LockProof.checkRises(token, before);
        if (before != ownToken) {
            handOvers++;
        }
        ownToken = token;
    }

    @Override
    public void close() {
        lock.close();
        client.close();
    }
}
