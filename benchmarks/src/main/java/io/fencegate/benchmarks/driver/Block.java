package io.fencegate.benchmarks.driver;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.zip.DataFormatException;
import org.HdrHistogram.Histogram;

/**
 * The result of one block of a load.
 *
 * @param elapsedNs until the last response or, in an open loop, until one interval after the last send
 * @param exchanges the messages that count, each of which had a correct response
 * @param histogram their latencies in nanoseconds, if the pace records any
 * @param behindMaxNs the longest delay in sending a message of an open loop
 */
public record Block(long elapsedNs, long exchanges, Histogram histogram, long behindMaxNs) {
    private static final long NANOS_MAX = TimeUnit.HOURS.toNanos(1);
    private static final int DIGITS = 3;
    private static final double RATE_SHARE_MIN = 0.99;
    private static final long BEHIND_AT_END_MAX_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long BEHIND_MAX_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Creates the block of a closed loop in which every message counts. */
    public Block(final long elapsedNs, final Histogram histogram) {
        this(elapsedNs, histogram.getTotalCount(), histogram, 0);
    }

    /** Returns an empty histogram of nanoseconds, which records without allocating. */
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
        final long elapsedNs = blocks.stream().mapToLong(Block::elapsedNs).sum() / blocks.size();
        return new Block(elapsedNs, blocks.stream().mapToLong(Block::exchanges).sum(), all, 0);
    }

    /** Returns the exchanges per second of all writers together. */
    public double rate() {
        return exchanges() * (double) TimeUnit.SECONDS.toNanos(1) / elapsedNs;
    }

    /**
     * Returns why an open loop has missed its rate, if it has: it reached less than 99 % and ended more than 20 ms late,
     * or it was more than 500 ms late at any time.
     */
    public Optional<String> missed(final long stated) {
        if (rate() < stated * RATE_SHARE_MIN && elapsedNs - exchanges * 1e9 / stated > BEHIND_AT_END_MAX_NS) {
            return Optional.of("the rate was missed: stated=" + stated + "/s achieved=" + Math.round(rate()) + "/s");
        }
        if (behindMaxNs > BEHIND_MAX_NS) {
            return Optional.of("the rate was missed for a while: stated=" + stated + "/s behindMs="
                    + TimeUnit.NANOSECONDS.toMillis(behindMaxNs));
        }
        return Optional.empty();
    }

    /** Returns a percentile of the latency in nanoseconds. */
    public double nanosAt(final double percentile) {
        return histogram.getValueAtPercentile(percentile);
    }

    /** Returns the median latency in microseconds. */
    public double p50Us() {
        return nanosAt(50) / 1e3;
    }

    /** Returns the 99th percentile of the latency in microseconds. */
    public double p99Us() {
        return nanosAt(99) / 1e3;
    }

    /** Encodes the block of a closed loop as three words, for another process. */
    public String toWords() {
        final ByteBuffer bytes = ByteBuffer.allocate(histogram.getNeededByteBufferCapacity());
        final int length = histogram.encodeIntoCompressedByteBuffer(bytes);
        final byte[] encoded = Arrays.copyOf(bytes.array(), length);
        return elapsedNs + " " + exchanges + " " + Base64.getEncoder().encodeToString(encoded);
    }

    /** Decodes the result of {@link #toWords}. */
    public static Block ofWords(final String words) {
        final String[] parts = words.split(" ");
        if (parts.length != 3) {
            throw new IllegalArgumentException("this is no block: words=" + words);
        }
        final ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(parts[2]));
        try {
            return new Block(
                    Long.parseLong(parts[0]),
                    Long.parseLong(parts[1]),
                    Histogram.decodeFromCompressedByteBuffer(bytes, NANOS_MAX),
                    0);
        } catch (final DataFormatException ex) {
            throw new IllegalArgumentException("this is no histogram", ex);
        }
    }
}
