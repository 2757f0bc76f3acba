package io.fencegate.benchmarks.peers.load;

import io.fencegate.benchmarks.driver.WrongResponseException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Checks that a reader gets each record once and in order. A payload has its record's number at both ends. */
public final class RecordCheck {
    /** The length of every payload, in bytes. */
    public static final int LENGTH = 64;

    /** The index of the second number. */
    public static final int TAIL = LENGTH - Long.BYTES;

    private final Runnable onChecked;
    private long next;
    private volatile long end = Long.MAX_VALUE;

    /** Expects the record with the number {@code first}, and calls {@code onChecked} after each record. */
    public RecordCheck(final long first, final Runnable onChecked) {
        this.next = first;
        this.onChecked = onChecked;
    }

    /** Returns the payload of the record with a number. */
    public static byte[] payload(final long number) {
        final byte[] payload = new byte[LENGTH];
        Arrays.fill(payload, (byte) 'x');
        ByteBuffer.wrap(payload)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(0, number)
                .putLong(TAIL, number);
        return payload;
    }

    /** Checks the next record. */
    public void onRecord(final byte[] payload) {
        final ByteBuffer view = ByteBuffer.wrap(payload).order(ByteOrder.LITTLE_ENDIAN);
        onRecord(payload.length, view.getLong(0), view.getLong(TAIL));
    }

    /** Checks the next record by its length and its two numbers. */
    public void onRecord(final int length, final long head, final long tail) {
        if (length != LENGTH || head != next || tail != next) {
            throw new WrongResponseException(
                    "not the next record: expected=" + next + " head=" + head + " tail=" + tail + " length=" + length);
        }
        next++;
        onChecked.run();
    }

    /** Returns the number of the record that is expected next. */
    public long next() {
        return next;
    }

    /** Returns whether a follower has had its last record. */
    public boolean isComplete() {
        return next >= end;
    }

    /** Ends a follow before a number. The writer calls it before it appends the last record. */
    void endAt(final long number) {
        end = number;
    }
}
