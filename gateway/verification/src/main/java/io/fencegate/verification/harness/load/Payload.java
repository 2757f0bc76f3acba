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

    /** Generates the payload with a number from 1, and returns its length. */
    int fill(final long token, final long number) {
        final int length = lengthOf(token, number) + padding;
        buffer.putLong(0, number);
        buffer.putLong(Long.BYTES, token);
        long bits = mix(token, number);
        int at = HEAD_LENGTH;
        for (; at + Long.BYTES <= length; at += Long.BYTES) {
            buffer.putLong(at, bits);
            bits = bits * 0x5851F42D4C957F2DL + 0x14057B7EF767814FL;
        }
        for (; at < length; at++) {
            buffer.putByte(at, (byte) at);
        }
        return length;
    }

    /** Returns the last payload, which the next one overwrites. */
    DirectBuffer buffer() {
        return buffer;
    }

    /** Returns the number of a stored payload, or 0 if it is none of those generated for its token. */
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
        final long bits = mix(number, token) >>> 1;
        return HEAD_LENGTH + (int) (bits % LONG_EVERY == 0 ? bits % LENGTH_LONG : bits % LENGTH_SPREAD);
    }

    private static long mix(final long one, final long other) {
        final long sum = (one * 0x9E3779B97F4A7C15L ^ other) * 0xBF58476D1CE4E5B9L;
        return sum ^ sum >>> 31;
    }
}
