package io.fencegate.verification.harness.load;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Generates payloads from a token and a number, so that each can be recognised in a journal. Most are short, and a few
 * span several pages. Not thread-safe.
 */
public final class Payload {
    private static final int HEAD_LENGTH = 2 * Long.BYTES;
    private static final int LENGTH_SPREAD = 240;
    private static final int LENGTH_LONG = 20_000;
    private static final int LONG_EVERY = 1_000;

    private final UnsafeBuffer buffer;
    private final int padding;

    /** Creates a generator whose payloads are each longer by {@code padding} bytes. */
    public Payload(final int padding) {
        this.padding = padding;
        buffer = new UnsafeBuffer(new byte[HEAD_LENGTH + LENGTH_LONG + padding]);
    }

    /** Makes the payload of a number. @param token of its writer @param number from 1 @return its length in bytes */
    int fill(final long token, final long number) {
        final int length = lengthOf(token, number) + padding;
        buffer.putLong(0, number);
        buffer.putLong(Long.BYTES, token);
        long chance = mix(token, number);
        int at = HEAD_LENGTH;
        for (; at + Long.BYTES <= length; at += Long.BYTES) {
            buffer.putLong(at, chance);
            chance = chance * 0x5851F42D4C957F2DL + 0x14057B7EF767814FL;
        }
        for (; at < length; at++) {
            buffer.putByte(at, (byte) at);
        }
        return length;
    }

    /** The payload that was made last. @return valid until the next one is made */
    DirectBuffer buffer() {
        return buffer;
    }

    /**
     * The number of a payload that was found.
     *
     * @param found bytes of any kind
     * @param token under which they were found
     * @return from 1; 0 if this is no payload that was ever made for this token
     */
    long numberOf(final DirectBuffer found, final long token) {
        if (found.capacity() < HEAD_LENGTH || found.getLong(Long.BYTES) != token) {
            return 0;
        }
        final long number = found.getLong(0);
        final int length = fill(token, number);
        if (length != found.capacity()) {
            return 0;
        }
        for (int at = HEAD_LENGTH; at < length; at++) {
            if (found.getByte(at) != buffer.getByte(at)) {
                return 0;
            }
        }
        return number;
    }

    private static int lengthOf(final long token, final long number) {
        final long chance = mix(number, token) >>> 1;
        return HEAD_LENGTH + (int) (chance % LONG_EVERY == 0 ? chance % LENGTH_LONG : chance % LENGTH_SPREAD);
    }

    private static long mix(final long one, final long other) {
        final long sum = (one * 0x9E3779B97F4A7C15L ^ other) * 0xBF58476D1CE4E5B9L;
        return sum ^ sum >>> 31;
    }
}
