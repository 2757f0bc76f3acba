package io.fencegate.benchmarks.peers.load;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.zip.DataFormatException;
import org.HdrHistogram.Histogram;

/**
 * The result of one block of a load.
 *
 * @param elapsedNs from the start of the first writer to the end of the last
 * @param histogram the nanoseconds of each exchange
 */
public record Block(long elapsedNs, Histogram histogram) {
    private static final long NANOS_MAX = TimeUnit.MINUTES.toNanos(2);
    private static final int DIGITS = 3;

    /** Returns an empty histogram for latencies of up to two minutes. */
    public static Histogram emptyHistogram() {
        return new Histogram(NANOS_MAX, DIGITS);
    }

    /**
     * Returns the sum of blocks that ran at the same time. It lasts for their mean time, because each ends with its own
     * last exchange, and the longest would understate the rate of a slow system.
     */
    public static Block together(final List<Block> blocks) {
        final Histogram all = emptyHistogram();
        blocks.forEach(block -> all.add(block.histogram));
        return new Block(blocks.stream().mapToLong(Block::elapsedNs).sum() / blocks.size(), all);
    }

    /** Returns the number of exchanges. */
    public long exchanges() {
        return histogram.getTotalCount();
    }

    /** Returns the exchanges per second of all writers together. */
    public double rate() {
        return exchanges() * (double) TimeUnit.SECONDS.toNanos(1) / elapsedNs;
    }

    /** Returns the median latency in microseconds. */
    public double p50Us() {
        return histogram.getValueAtPercentile(50) / 1e3;
    }

    /** Returns the 99th percentile of the latency in microseconds. */
    public double p99Us() {
        return histogram.getValueAtPercentile(99) / 1e3;
    }

    /** Encodes the block as two words, for another process. */
    public String toWords() {
        final ByteBuffer bytes = ByteBuffer.allocate(histogram.getNeededByteBufferCapacity());
        final int length = histogram.encodeIntoCompressedByteBuffer(bytes);
        final byte[] encoded = new byte[length];
        bytes.flip().get(encoded);
        return elapsedNs + " " + Base64.getEncoder().encodeToString(encoded);
    }

    /** Decodes the result of {@link #toWords}. */
    public static Block ofWords(final String words) {
        final String[] parts = words.split(" ");
        if (parts.length != 2) {
            throw new IllegalArgumentException("this is no block: words=" + words);
        }
        final ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(parts[1]));
        try {
            return new Block(Long.parseLong(parts[0]), Histogram.decodeFromCompressedByteBuffer(bytes, NANOS_MAX));
        } catch (final DataFormatException ex) {
            throw new IllegalArgumentException("this is no histogram", ex);
        }
    }
}
