package io.fencegate.core.grant;

import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;
import org.agrona.checksum.Crc32c;

/**
 * Internal: computes the CRC32C of a payload, and the running CRC over one token's records.
 *
 * <p>Not thread-safe. Does not allocate after construction.
 */
public final class PayloadCrc {
    /** The checksum field of a deletion. A deletion has no payload, and the checksum of an empty payload is 0. */
    public static final int DELETION = -1;

    private static final int POLYNOMIAL_REVERSED = 0x82F63B78;
    private static final int BYTE_VALUES = 256;

    /**
     * Slicing-by-4: one table for each byte of a word, the last byte's first, so that the four look-ups are
     * independent.
     */
    private static final int[] TABLE = new int[Integer.BYTES * BYTE_VALUES];

    static {
        for (int i = 0; i < TABLE.length; i++) {
            int crc = i < BYTE_VALUES ? i : TABLE[i - BYTE_VALUES];
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                crc = (crc & 1) == 0 ? crc >>> 1 : (crc >>> 1) ^ POLYNOMIAL_REVERSED;
            }
            TABLE[i] = crc;
        }
    }

    private final CRC32C heapCrc = new CRC32C();

    /** Creates a calculator for use by one thread. */
    public PayloadCrc() {}

    /**
     * Computes the CRC-32C of a payload, on or off the heap.
     *
     * @param buffer the buffer containing the payload; may be null if the payload is empty
     * @param offset the offset of the first byte
     * @param length the length in bytes, from 0
     * @return the CRC, 0 for an empty payload
     * @throws IndexOutOfBoundsException if the payload does not lie within the buffer
     */
    public int compute(final DirectBuffer buffer, final int offset, final int length) {
        if (length == 0) {
            return 0;
        }
        buffer.boundsCheck(offset, length);
        final byte[] array = buffer.byteArray();
        if (array == null) {
            return Crc32c.INSTANCE.compute(buffer.addressOffset(), offset, length);
        }
        heapCrc.reset();
        heapCrc.update(array, buffer.wrapAdjustment() + offset, length);
        return (int) heapCrc.getValue();
    }

    /**
     * Adds one record to a running CRC: the CRC-32C over all payload CRCs so far, each as four little-endian bytes.
     *
     * @param runningCrc the value before this record; 0 for the first
     * @param payloadCrc this record's payload CRC
     * @return the value after this record
     */
    public static int fold(final int runningCrc, final int payloadCrc) {
        final int bits = ~runningCrc ^ payloadCrc;
        return ~(TABLE[3 * BYTE_VALUES + (bits & 0xFF)]
                ^ TABLE[2 * BYTE_VALUES + (bits >>> 8 & 0xFF)]
                ^ TABLE[BYTE_VALUES + (bits >>> 16 & 0xFF)]
                ^ TABLE[bits >>> 24]);
    }

    /**
     * Checks whether a write deletes its resource.
     *
     * @param payloadCrc the write's checksum field
     * @param payloadLength in bytes
     * @return true if it is empty and carries {@link #DELETION}
     */
    public static boolean isDeletion(final int payloadCrc, final int payloadLength) {
        return payloadLength == 0 && payloadCrc == DELETION;
    }
}
