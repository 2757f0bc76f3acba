package io.fencegate.journal.segment;

import io.fencegate.journal.disk.Background;
import io.fencegate.journal.disk.Libc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The memory mapping of a segment, and the background work that keeps page faults and TLB flushes away from the event
 * loop. A page that the file system has no space for is reported, because a store to it would end the process. Other
 * errors in this work only cost time.
 *
 * <p>The mapping has its own file descriptor, because the kernel reports a failed write-back once per descriptor, and
 * the segment's sync must see it.
 */
final class SegmentPages {
    static final int AHEAD_LENGTH = 16 << 20;

    private static final int STEP_LENGTH = 256 << 10;
    private static final int HUGE_PAGE_LENGTH = 2 << 20;
    private static final int SYNCED_AHEAD_LENGTH = 4 << 20;
    private static final int MS_SYNC = 4;
    private static final int MADV_RANDOM = 1;
    private static final int MADV_DONTNEED = 4;
    private static final int MADV_HUGEPAGE = 14;
    private static final int MADV_POPULATE_READ = 22;
    private static final int MADV_POPULATE_WRITE = 23;

    /** The error that populating returns instead of raising SIGBUS. */
    private static final int EFAULT = 14;

    /** The error of a kernel that cannot populate. */
    private static final int EINVAL = 22;

    private final MappedByteBuffer mapping;
    private final UnsafeBuffer buffer;
    private final int length;
    private boolean isSynced;
    private volatile int prepared;
    private boolean isRefused;
    private boolean canPopulate = true;

    SegmentPages(final Path file, final int length) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            mapping = channel.map(FileChannel.MapMode.READ_WRITE, 0, length);
        } catch (final IOException e) {
            throw new UncheckedIOException("segment cannot be mapped: file=" + file, e);
        }
        this.buffer = new UnsafeBuffer(mapping);
        this.length = length;
    }

    UnsafeBuffer buffer() {
        return buffer;
    }

    /** A sync writes a dirty folio whole, so frequent syncs need small ones. Otherwise huge pages are the cheapest. */
    void expectSyncs(final boolean areFrequent) {
        isSynced = areFrequent;
        advise(0, length, areFrequent ? MADV_RANDOM : MADV_HUGEPAGE);
    }

    /** Prepares the next few pages after the last record. Returns false if enough are ready, or if they are refused. */
    boolean prepareAhead(final int end) {
        if (prepared >= Math.min(length, (long) end + aheadLength())) {
            return false;
        }
        final int offset = Math.max(prepared, end & -STEP_LENGTH);
        final int step = Math.min(STEP_LENGTH, length - offset);
        isRefused = lacksSpace(offset, step);
        if (isRefused) {
            return false;
        }
        if (isSynced) {
            // The first write of an allocated block changes the file's metadata, which would slow the sync of a record.
            writeBack(offset, step);
            advise(offset, step, MADV_POPULATE_READ);
        }
        prepared = offset + step;
        return true;
    }

    /** Returns whether the file system had no space for the pages last requested. */
    boolean isRefused() {
        return isRefused;
    }

    /** Returns the offset up to which pages are prepared. Any thread. */
    int preparedEnd() {
        return prepared;
    }

    /** Returns whether appends will soon reach pages that are not prepared. */
    boolean isUrgent(final int end) {
        return prepared < length && prepared - end < aheadLength() / 2;
    }

    /** Writes a full segment in steps, so that its sync does not keep a core busy for long. */
    void writeBack(final int end) {
        for (int offset = 0; offset < end; offset += HUGE_PAGE_LENGTH) {
            writeBack(offset, Math.min(HUGE_PAGE_LENGTH, length - offset));
            Background.rest();
        }
    }

    /** Later accesses fail their bounds check, and nothing more is prepared. */
    void unmap() {
        prepared = length;
        buffer.wrap(0, 0);
        BufferUtil.free(mapping);
    }

    /** Populates a range, and returns whether the file system had no space for it. */
    private boolean lacksSpace(final int offset, final int rangeLength) {
        if (!canPopulate || advise(offset, rangeLength, MADV_POPULATE_WRITE) == 0) {
            return false;
        }
        final int error = Libc.madviseError(buffer.addressOffset() + offset, rangeLength, MADV_POPULATE_WRITE);
        canPopulate = error != EINVAL;
        return error == EFAULT;
    }

    /** Dropping the pages first takes one TLB flush. Write-back of mapped pages interrupts the event loop for each page. */
    private void writeBack(final int offset, final int rangeLength) {
        advise(offset, rangeLength, MADV_DONTNEED);
        Libc.msync(buffer.addressOffset() + offset, rangeLength, MS_SYNC);
    }

    private int advise(final int offset, final int rangeLength, final int advice) {
        return Libc.madvise(buffer.addressOffset() + offset, rangeLength, advice);
    }

    private int aheadLength() {
        return isSynced ? SYNCED_AHEAD_LENGTH : AHEAD_LENGTH;
    }
}
