package io.fencegate.transport.datagram;

/** Remembers which of the latest numbers were seen. Older ones count as seen. Not thread-safe; does not allocate. */
final class ReplayWindow {
    static final int LENGTH = 2048;

    /** A ring of bits. The word of the highest number is partly unused, so there is one more than the length needs. */
    private final long[] words = new long[LENGTH / Long.SIZE + 1];

    private long highest = -1;

    boolean isNew(final long number) {
        return number > highest
                || number >= 0 && highest - number < LENGTH && (words[index(number)] & 1L << number) == 0;
    }

    /** Marks a number that {@link #isNew}, once its message has proved to be authentic. */
    void add(final long number) {
        final long word = number / Long.SIZE;
        for (long next = Math.max(highest / Long.SIZE, word - words.length) + 1; next <= word; next++) {
            words[(int) (next % words.length)] = 0;
        }
        words[index(number)] |= 1L << number;
        highest = Math.max(highest, number);
    }

    long highest() {
        return highest;
    }

    private int index(final long number) {
        return (int) (number / Long.SIZE % words.length);
    }
}
