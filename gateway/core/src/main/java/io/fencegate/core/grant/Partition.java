package io.fencegate.core.grant;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One gateway's share of the resource names, written {@code index/count}.
 *
 * <p>A name's hash is the 64-bit FNV-1a of its UTF-8 bytes, passed through the finalizer of SplitMix64. Its partition
 * is that hash, unsigned, modulo the count. This never changes.
 *
 * <p>Immutable and thread-safe.
 *
 * @param index from 0
 * @param count of partitions, 1 to {@link #COUNT_MAX}
 */
public record Partition(int index, int count) {
    /** The largest number of partitions. */
    public static final int COUNT_MAX = 1024;

    /** The only partition of an unpartitioned gateway, which serves every name. */
    public static final Partition WHOLE = new Partition(0, 1);

    private static final long FNV_BASIS = 0xCBF2_9CE4_8422_2325L;
    private static final long FNV_PRIME = 0x100_0000_01B3L;

    /**
     * Validates the numbers.
     *
     * @param index from 0
     * @param count of partitions, 1 to {@link #COUNT_MAX}
     * @throws IllegalArgumentException if one is out of range
     */
    public Partition {
        if (count < 1 || count > COUNT_MAX || index < 0 || index >= count) {
            throw new IllegalArgumentException("a partition is INDEX/COUNT, with a count from 1 to " + COUNT_MAX
                    + " and an index from 0 to the count minus 1");
        }
    }

    /**
     * Parses a partition.
     *
     * @param text {@code index/count}
     * @return the partition
     * @throws IllegalArgumentException if the text is invalid
     */
    public static Partition parse(final String text) {
        if (!text.matches("\\d{1,9} */ *\\d{1,9}")) {
            throw new IllegalArgumentException("a partition is INDEX/COUNT, such as 0/4");
        }
        final String[] numbers = text.split(" */ *");
        return new Partition(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]));
    }

    /**
     * Routes a name.
     *
     * @param resource the resource name
     * @param count of partitions
     * @return the index of the partition that has it; 0 for an invalid name
     */
    public static int indexOf(final String resource, final int count) {
        if (count == 1 || !ResourceName.isValid(resource)) {
            return 0;
        }
        final UnsafeBuffer name = new UnsafeBuffer(new byte[ResourceName.LENGTH_MAX]);
        return indexOf(name, 0, ResourceName.encode(resource, name, 0), count);
    }

    /**
     * Checks whether a name belongs to this partition. Does not allocate.
     *
     * @param name the buffer containing the resource name
     * @param offset of its first byte
     * @param length in bytes
     * @return true if it does
     */
    public boolean contains(final DirectBuffer name, final int offset, final int length) {
        return count == 1 || indexOf(name, offset, length, count) == index;
    }

    /**
     * Internal: routes an encoded name. Does not allocate.
     *
     * @param name the buffer containing the resource name
     * @param offset of its first byte
     * @param length in bytes
     * @param count of partitions
     * @return the index of the partition that has it
     */
    public static int indexOf(final DirectBuffer name, final int offset, final int length, final int count) {
        long hash = FNV_BASIS;
        for (int i = 0; i < length; i++) {
            hash = (hash ^ name.getByte(offset + i) & 0xFF) * FNV_PRIME;
        }
        hash = (hash ^ hash >>> 30) * 0xBF58_476D_1CE4_E5B9L;
        hash = (hash ^ hash >>> 27) * 0x94D0_49BB_1331_11EBL;
        return (int) Long.remainderUnsigned(hash ^ hash >>> 31, count);
    }

    @Override
    public String toString() {
        return index + "/" + count;
    }
}
