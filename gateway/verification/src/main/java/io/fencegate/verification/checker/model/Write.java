package io.fencegate.verification.checker.model;

import io.fencegate.client.Receipt;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.RefusedException;
import java.util.function.Supplier;

/** A write or deletion that a client has sent, and what is known of its outcome. Thread-safe. */
public final class Write {
    /** The token of a write whose caller never sees it. Its content is unique. */
    public static final long ANY_TOKEN = 0;

    private static final long IN_DOUBT = 0;
    private static final long ABSENT = -1;

    private final long token;
    private final long content;
    private volatile long position = IN_DOUBT;
    private volatile long offset = -1;
    private volatile boolean mayBeDropped;

    Write(final long token, final long content) {
        this.token = token;
        this.content = content;
    }

    /** Makes the call that sends it, and records the outcome. It throws what the call throws. */
    public Receipt send(final Supplier<Receipt> call) {
        try {
            return onReceipt(call.get());
        } catch (final RefusedException | LockLostException notWritten) {
            onAbsent();
            throw notWritten;
        }
    }

    /** From now on, it must be stored at the receipt's position and offset. Returns the receipt. */
    public Receipt onReceipt(final Receipt receipt) {
        onOffset(receipt.offset());
        onAcknowledged(receipt.position());
        return receipt;
    }

    /** From now on, it must be stored at this position. */
    public void onAcknowledged(final long acknowledged) {
        position = acknowledged;
    }

    /** Records the offset in its receipt. */
    public void onOffset(final long acknowledged) {
        offset = acknowledged;
    }

    /** From now on, it must not be stored: it was refused, or a restore has dropped it. */
    public void onAbsent() {
        position = ABSENT;
    }

    /** A restore may have dropped it, although a reader has got it. */
    void onRestoreInDoubt() {
        mayBeDropped = true;
    }

    boolean mayBeDropped() {
        return mayBeDropped;
    }

    /** Returns the acknowledged position, or a value below 1. */
    long position() {
        return position;
    }

    long token() {
        return token;
    }

    long offset() {
        return offset;
    }

    boolean isDeletion() {
        return content == StoredRecord.DELETION;
    }

    boolean isInDoubt() {
        return position == IN_DOUBT;
    }

    boolean isAcknowledgedIn(final long from, final long to) {
        return position >= Math.max(1, from) && position <= to;
    }

    boolean matches(final StoredRecord record) {
        return isSentAs(record) && (isInDoubt() || position == record.position());
    }

    /** Like {@link #matches}, for a record whose position is unknown. */
    boolean mayBe(final StoredRecord record) {
        return isSentAs(record) && position != ABSENT;
    }

    private boolean isSentAs(final StoredRecord record) {
        return (token == ANY_TOKEN || token == record.token()) && content == record.content();
    }

    @Override
    public String toString() {
        return (isDeletion() ? "deletion" : "write") + " token=" + token + " position=" + position;
    }
}
