package io.fencegate.verification.checker.model;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What one resource must contain: its writes in the order in which they were sent. The checks throw a {@link
 * CommandException} with VIOLATION. Thread-safe.
 */
public final class ResourceModel implements History {
    private final String name;
    private final List<Write> writes = new ArrayList<>();

    /** Creates the model of a resource without records. */
    public ResourceModel(final String name) {
        this.name = name;
    }

    @Override
    public String name() {
        return name;
    }

    /** Adds a write that is about to be sent. It is in doubt until its outcome is recorded. */
    public synchronized Write add(final long token, final long content) {
        final Write write = new Write(token, content);
        writes.add(write);
        return write;
    }

    /** Returns the position of the last acknowledged write or deletion, or 0. */
    public synchronized long positionLast() {
        for (int i = writes.size() - 1; i >= 0; i--) {
            if (writes.get(i).position() > 0) {
                return writes.get(i).position();
            }
        }
        return 0;
    }

    /** Returns whether a write with a higher token is acknowledged. */
    public synchronized boolean hasWriteAfter(final long token) {
        return writes.stream().anyMatch(write -> write.position() > 0 && write.token() > token);
    }

    /** Drops the writes after a position, as a restore does. */
    public synchronized void truncate(final long positionLast) {
        writes.stream().filter(write -> write.position() > positionLast).forEach(Write::onAbsent);
        writes.stream().filter(Write::isInDoubt).forEach(Write::onRestoreInDoubt);
    }

    /**
     * Checks that the records were all written, are in order without a repeat, and include every write that was
     * acknowledged between two positions.
     *
     * @param source where the records come from, for the message
     */
    public synchronized void checkHistory(
            final String source, final List<StoredRecord> records, final long from, final long to) {
        int next = 0;
        for (final StoredRecord record : records) {
            final int found = indexOf(record, next);
            if (found < 0) {
                throw violation(source, "has a record that was not written, or is out of order: " + record);
            }
            checkNoneRequired(source, writes.subList(next, found), from, to);
            next = found + 1;
        }
        checkNoneRequired(source, writes.subList(next, writes.size()), from, to);
    }

    /** Checks the result of a read from a journal that ends at a position. */
    public synchronized void checkLast(final String source, final Optional<StoredRecord> last, final long to) {
        for (int i = writes.size() - 1; i >= 0; i--) {
            final Write write = writes.get(i);
            final boolean isAcknowledged = write.isAcknowledgedIn(1, to);
            if ((isAcknowledged || write.isInDoubt())
                    && last.map(write::matches).orElse(write.isDeletion())) {
                return;
            }
            if (isAcknowledged) {
                throw violation(source, "reads " + last + ", but the last is the " + write);
            }
        }
        if (last.isPresent()) {
            throw violation(source, "reads a record that was not written: " + last.get());
        }
    }

    /** Checks that the receipts, and the given records, count the writes since the last deletion. */
    public synchronized void checkOffsets(final String source, final List<OffsetRecord> records) {
        // Writes in doubt leave a range for the next offset.
        long lowest = 0;
        long highest = 0;
        int next = 0;
        for (final Write write : writes) {
            final boolean isRead =
                    next < records.size() && write.matches(records.get(next).stored());
            final boolean isAcknowledged = write.position() > 0;
            if (write.isDeletion()) {
                lowest = isAcknowledged || write.isInDoubt() ? 0 : lowest;
                highest = isAcknowledged ? 0 : highest;
            } else if (isRead || isAcknowledged) {
                final long offset = isRead ? records.get(next++).offset() : write.offset();
                if (offset < lowest || offset > highest || isAcknowledged && offset != write.offset()) {
                    throw violation(
                            source,
                            "has offset " + offset + " for the " + write + ", whose receipt has " + write.offset()
                                    + ", instead of " + lowest + " to " + highest);
                }
                lowest = offset + 1;
                highest = lowest;
            } else if (write.isInDoubt()) {
                highest++;
            }
        }
    }

    @Override
    public synchronized boolean mayStartWith(final OffsetRecord first) {
        return indexOf(first) >= 0;
    }

    @Override
    public synchronized boolean mayContinueWith(final OffsetRecord last, final OffsetRecord next) {
        final int from = indexOf(last);
        final int to = indexOf(next);
        return from >= 0 && to > from && next.offset() == offsetAfter(last) && hasNoneAcknowledged(from + 1, to);
    }

    @Override
    public synchronized boolean mayEndWith(final OffsetRecord last) {
        final int index = indexOf(last);
        return index >= 0 && hasNoneAcknowledged(index + 1, writes.size());
    }

    /** A deletion counts even if a restore has dropped it, because a reader may have met it before that. */
    @Override
    public synchronized boolean mayHaveEnded(final OffsetRecord last) {
        final int index = indexOf(last);
        return index < 0
                || writes.get(index).mayBeDropped()
                || writes.subList(index, writes.size()).stream().anyMatch(Write::isDeletion);
    }

    @Override
    public long offsetAfter(final OffsetRecord last) {
        return last.offset() + 1;
    }

    private boolean hasNoneAcknowledged(final int from, final int to) {
        return writes.subList(from, to).stream().noneMatch(write -> write.position() > 0);
    }

    /** Finds a record whose position is unknown among the writes that may be stored. */
    private int indexOf(final OffsetRecord record) {
        int index = writes.size() - 1;
        while (index >= 0 && !writes.get(index).mayBe(record.stored())) {
            index--;
        }
        return index;
    }

    private int indexOf(final StoredRecord record, final int from) {
        for (int i = from; i < writes.size(); i++) {
            if (writes.get(i).matches(record)) {
                return i;
            }
        }
        return -1;
    }

    private void checkNoneRequired(final String source, final List<Write> skipped, final long from, final long to) {
        for (final Write write : skipped) {
            if (write.isAcknowledgedIn(from, to)) {
                throw violation(source, "lacks the acknowledged " + write + ", in positions " + from + " to " + to);
            }
        }
    }

    private CommandException violation(final String source, final String problem) {
        return new CommandException(ExitCode.VIOLATION, source + " " + problem + ": resource=" + name);
    }
}
