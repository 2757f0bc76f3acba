package io.fencegate.transport.datagram;

import java.nio.ByteBuffer;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/** The working memory that the sealed sockets of one thread share. */
public final class SealingBuffers {
    /** Holds the longest UDP datagram, or the most that the kernel splits or joins, with the overhead of sealing. */
    private static final int CAPACITY = 68 * 1024;

    final ByteBuffer outgoing = BufferUtil.allocateDirectAligned(CAPACITY, BitUtil.CACHE_LINE_LENGTH);
    final UnsafeBuffer sealed = new UnsafeBuffer(outgoing);
    final UnsafeBuffer opened = new UnsafeBuffer(BufferUtil.allocateDirectAligned(CAPACITY, BitUtil.CACHE_LINE_LENGTH));
}
