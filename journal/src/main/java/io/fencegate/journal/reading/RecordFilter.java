package io.fencegate.journal.reading;

import io.fencegate.journal.recovery.RecordView;
import org.agrona.DirectBuffer;

/**
 * Selects the records that a reader delivers. A name is resolved to its handle at the resource's first fence; before
 * that, only refusals that carry the name can match.
 *
 * <p>Not thread-safe. {@link #matches} does not allocate.
 */
public final class RecordFilter {
    private static final int KINDS_ALL = -1;

    private byte[] name;
    private int handle = RecordView.NO_HANDLE;
    private long positionFrom = 1;
    private long positionTo = Long.MAX_VALUE;
    private int kinds = KINDS_ALL;

    public void resource(final byte[] newName) {
        name = newName;
    }

    public void positions(final long from, final long to) {
        if (from > to) {
            throw new IllegalArgumentException("range is empty: positions from=" + from + " to=" + to);
        }
        positionFrom = Math.max(1, from);
        positionTo = to;
    }

    public void kinds(final RecordView.Kind... wanted) {
        kinds = 0;
        for (final RecordView.Kind kind : wanted) {
            kinds |= 1 << kind.ordinal();
        }
    }

    public long positionFrom() {
        return positionFrom;
    }

    public long positionTo() {
        return positionTo;
    }

    /** Adopts the handle if it belongs to the selected name. */
    public void resolveHandle(final int newHandle, final DirectBuffer newName) {
        if (name != null && isNamed(newName)) {
            handle = newHandle;
        } else if (newHandle == handle) {
            clearHandle();
        }
    }

    /** Returns whether a name is selected whose handle is not known. */
    public boolean needsNames() {
        return name != null && handle == RecordView.NO_HANDLE;
    }

    /** Clears the handle of the selected name. */
    public void clearHandle() {
        handle = RecordView.NO_HANDLE;
    }

    /** Clears the handle when it is reclaimed. Call it after {@link #matches}, for every record. */
    public void onRecord(final RecordView record) {
        if (record.kind() == RecordView.Kind.FENCE_RECLAIMED && record.handle() == handle) {
            clearHandle();
        }
    }

    public boolean matches(final RecordView record) {
        if (record.kind() == RecordView.Kind.FENCE_RAISED) {
            resolveHandle(record.handle(), record.bytes());
        }
        return (kinds & 1 << record.kind().ordinal()) != 0
                && record.position() >= positionFrom
                && (name == null || isOfResource(record));
    }

    private boolean isOfResource(final RecordView record) {
        if (record.handle() != RecordView.NO_HANDLE) {
            return record.handle() == handle;
        }
        return record.kind() == RecordView.Kind.REQUEST_REFUSED && isNamed(record.bytes());
    }

    private boolean isNamed(final DirectBuffer bytes) {
        if (bytes.capacity() != name.length) {
            return false;
        }
        for (int i = 0; i < name.length; i++) {
            if (bytes.getByte(i) != name[i]) {
                return false;
            }
        }
        return true;
    }
}
