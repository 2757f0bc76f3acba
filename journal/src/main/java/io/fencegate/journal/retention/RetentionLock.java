package io.fencegate.journal.retention;

import io.fencegate.journal.kept.KeptDirectory;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Internal: lets one thread of one process at a time apply retention to a journal. It ends with its process. */
public final class RetentionLock implements AutoCloseable {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** A file lock belongs to the whole process, and closing any channel to its file would release it. */
    private static final Set<Path> LOCKED = ConcurrentHashMap.newKeySet();

    private final Path journal;
    private FileChannel channel;

    private RetentionLock(final Path journal) {
        this.journal = journal;
    }

    /** Waits for the lock. */
    public static RetentionLock acquire(final KeptDirectory directory) throws IOException {
        RetentionLock lock;
        while ((lock = tryAcquire(directory)) == null) {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException("interrupted while waiting for another retention");
            }
            LockSupport.parkNanos(POLL_NS);
        }
        return lock;
    }

    /** Returns the lock, or null if another thread or process has it. */
    public static RetentionLock tryAcquire(final KeptDirectory directory) throws IOException {
        final RetentionLock lock = new RetentionLock(directory.journal().root().toRealPath());
        if (!LOCKED.add(lock.journal)) {
            return null;
        }
        boolean isLocked = false;
        try {
            lock.channel = FileChannel.open(directory.lock(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            directory.adoptOwner(directory.lock());
            isLocked = lock.channel.tryLock() != null;
            return isLocked ? lock : null;
        } finally {
            if (!isLocked) {
                lock.close();
            }
        }
    }

    @Override
    public void close() throws IOException {
        try {
            if (channel != null) {
                channel.close();
            }
        } finally {
            LOCKED.remove(journal);
        }
    }
}
