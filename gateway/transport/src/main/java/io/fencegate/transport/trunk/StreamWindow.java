package io.fencegate.transport.trunk;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One end of a trunk's stream: the messages that it has received and not consumed, and the credit in both directions. A
 * message counts as its length plus four bytes. Not thread-safe.
 */
public final class StreamWindow {
    private static final int CREDIT_LENGTH_MIN = TrunkProtocol.WINDOW_LENGTH / 4;

    private final BufferPool pool;

    /** Null while it is empty. Each message follows its length. */
    private UnsafeBuffer buffer;

    private int head;
    private int tail;
    private int consumed;
    private long sent;
    private long credited;

    public StreamWindow(final BufferPool pool) {
        this.pool = pool;
    }

    public boolean maySend() {
        return sent - credited < TrunkProtocol.WINDOW_LENGTH;
    }

    public void onSent(final int length) {
        sent += Integer.BYTES + length;
    }

    /** Takes the other end's credit. Returns false if it exceeds what was sent. */
    public boolean tryCredit(final int length) {
        final boolean isValid = length > 0 && length <= sent - credited;
        credited += isValid ? length : 0;
        return isValid;
    }

    /** Returns how many bytes the other end is known to have consumed. */
    public long credited() {
        return credited;
    }

    /** Queues a received message. Returns false if the other end had no credit for it. */
    public boolean tryAdd(final DirectBuffer source, final int offset, final int length) {
        if (queuedLength() + consumed >= TrunkProtocol.WINDOW_LENGTH) {
            return false;
        }
        reserve(Integer.BYTES + length);
        buffer.putInt(tail, length);
        buffer.putBytes(tail + Integer.BYTES, source, offset, length);
        tail += Integer.BYTES + length;
        return true;
    }

    /** Leaves as much room as it copies, so that copying costs no more than adding. */
    private void reserve(final int added) {
        if (buffer == null) {
            buffer = pool.take(added);
        } else if (buffer.capacity() - tail < added) {
            final int length = queuedLength();
            final UnsafeBuffer next = pool.take(length + Math.max(length, added));
            next.putBytes(0, buffer, head, length);
            clear();
            buffer = next;
            tail = length;
        }
    }

    public boolean isEmpty() {
        return buffer == null;
    }

    public int queuedLength() {
        return tail - head;
    }

    /** Returns the buffer that holds the first message, until the next change. */
    public DirectBuffer buffer() {
        return buffer;
    }

    public int firstOffset() {
        return head + Integer.BYTES;
    }

    public int firstLength() {
        return buffer.getInt(head);
    }

    public void removeFirst() {
        final int length = Integer.BYTES + firstLength();
        consumed += length;
        head += length;
        if (head == tail) {
            clear();
        }
    }

    /** Returns the credit that should be sent now, or 0. */
    public int creditDue() {
        return consumed >= CREDIT_LENGTH_MIN ? consumed : 0;
    }

    public void onCreditSent() {
        consumed = 0;
    }

    /** Discards the queued messages. */
    public void clear() {
        if (buffer != null) {
            pool.giveBack(buffer);
        }
        buffer = null;
        head = 0;
        tail = 0;
    }
}
