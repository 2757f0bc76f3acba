package io.fencegate.journal.recovery;

/**
 * The running CRC of a token's writes: CRC-32C over their payload CRCs, each as four little-endian bytes, starting from
 * 0. The gateway reports it in {@code OPENED}, so it must match what clients compute.
 */
final class RunningCrc {
    private static final int POLYNOMIAL_REVERSED = 0x82F63B78;
    private static final int BYTE_VALUES = 1 << Byte.SIZE;
    private static final int[] LAST_BYTE = new int[BYTE_VALUES];
    private static final int[] THIRD_BYTE = new int[BYTE_VALUES];
    private static final int[] SECOND_BYTE = new int[BYTE_VALUES];
    private static final int[] FIRST_BYTE = new int[BYTE_VALUES];

    static {
        for (int i = 0; i < BYTE_VALUES; i++) {
            LAST_BYTE[i] = shiftedOut(i);
            THIRD_BYTE[i] = shiftedOut(LAST_BYTE[i]);
            SECOND_BYTE[i] = shiftedOut(THIRD_BYTE[i]);
            FIRST_BYTE[i] = shiftedOut(SECOND_BYTE[i]);
        }
    }

    private RunningCrc() {}

    private static int shiftedOut(final int value) {
        int crc = value;
        for (int bit = 0; bit < Byte.SIZE; bit++) {
            crc = (crc & 1) == 0 ? crc >>> 1 : crc >>> 1 ^ POLYNOMIAL_REVERSED;
        }
        return crc;
    }

    /**
     * Returns the running CRC after one more write. The four table lookups are independent, so they can run in
     * parallel.
     */
    static int fold(final int runningCrc, final int payloadCrc) {
        final int bits = ~runningCrc ^ payloadCrc;
        return ~(FIRST_BYTE[bits & 0xFF]
                ^ SECOND_BYTE[bits >>> 8 & 0xFF]
                ^ THIRD_BYTE[bits >>> 16 & 0xFF]
                ^ LAST_BYTE[bits >>> 24]);
    }
}
