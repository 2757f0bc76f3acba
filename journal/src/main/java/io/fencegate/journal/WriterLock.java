package io.fencegate.journal;

import io.fencegate.journal.disk.JournalDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Makes a gateway the only writer of a journal, with a file lock that the operating system releases when the process
 * ends. The file holds the writer's process ID. During start-up the writer also locks a byte far beyond the end of the
 * file, so that other processes do not report as damage what it is about to truncate or replace.
 *
 * <p>Any thread. Closing any channel of a file releases all of the process's locks on it, so a second attempt from this
 * process is refused before it opens the file.
 */
final class WriterLock implements AutoCloseable {
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();
    private static final String PID_FORMAT = "pid %-19d\n";
    private static final int PID_LENGTH = 24;
    private static final long STARTUP_LOCK_OFFSET = 1L << 62;
    private static final long CHECK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final Path path;
    private final Object fileKey;
    private final FileChannel channel;
    private final FileLock startupLock;
    private long lastCheckNs;

    private WriterLock(final Path path, final FileChannel channel) throws IOException {
        fileKey = keyOf(path);
        // A blocking lock, because checkNotStarting in another process holds it briefly.
        startupLock = channel.lock(STARTUP_LOCK_OFFSET, 1, false);
        this.path = path;
        this.channel = channel;
    }

    static synchronized WriterLock acquire(final JournalDirectory directory) {
        BackupGuard.requireOutside(directory.root());
        final Path path = pathOf(directory);
        if (!HELD.add(path)) {
            throw new JournalInUseException(directory.root(), "this process");
        }
        FileChannel channel = null;
        try {
            channel = FileChannel.open(
                    path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
            final FileLock lock = channel.tryLock(0, STARTUP_LOCK_OFFSET, false);
            if (lock == null) {
                throw new JournalInUseException(
                        directory.root(), readPid(channel).strip());
            }
            final String pid = String.format(
                    Locale.ROOT, PID_FORMAT, ProcessHandle.current().pid());
            channel.write(StandardCharsets.US_ASCII.encode(pid), 0);
            return new WriterLock(path, channel);
        } catch (final IOException e) {
            release(path, channel);
            throw new UncheckedIOException("cannot acquire the writer lock: file=" + path, e);
        } catch (final RuntimeException e) {
            release(path, channel);
            throw e;
        }
    }

    private static Path pathOf(final JournalDirectory directory) {
        try {
            return directory.root().toRealPath().resolve(directory.writerLock().getFileName());
        } catch (final IOException e) {
            throw new UncheckedIOException("directory cannot be read: directory=" + directory.root(), e);
        }
    }

    /** Throws while another process is recovering or truncating the journal, when apparent damage may be transient. */
    static synchronized void checkNotStarting(final JournalDirectory directory) {
        if (Files.notExists(directory.writerLock()) || HELD.contains(pathOf(directory))) {
            return;
        }
        try (FileChannel channel = FileChannel.open(directory.writerLock(), StandardOpenOption.READ);
                FileLock lock = channel.tryLock(STARTUP_LOCK_OFFSET, 1, true)) {
            if (lock == null) {
                throw JournalInUseException.starting(
                        directory.root(), readPid(channel).strip());
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read the writer lock: directory=" + directory.root(), e);
        }
    }

    /** Releases the start-up lock. From now on the journal is only appended to. */
    void releaseStartupLock() {
        try {
            startupLock.release();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot release the start-up lock: file=" + path, e);
        }
    }

    /**
     * Calls {@link #check} once a second. For one thread only.
     *
     * @param nowNs monotonic time
     */
    void checkPeriodically(final long nowNs) {
        if (nowNs - lastCheckNs < CHECK_INTERVAL_NS) {
            return;
        }
        lastCheckNs = nowNs;
        check();
    }

    /**
     * Checks that the path still names the locked file. Otherwise a second gateway could lock a new file there.
     *
     * @throws IllegalStateException if the file was removed or replaced; the process must stop
     */
    void check() {
        try {
            if (fileKey.equals(keyOf(path))) {
                return;
            }
        } catch (final NoSuchFileException removed) {
            throw lost("removed");
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot check the writer lock: file=" + path, e);
        }
        throw lost("replaced");
    }

    private IllegalStateException lost(final String how) {
        return new IllegalStateException(
                "the lock file was " + how + ", so another gateway could write this journal too: file=" + path);
    }

    /** Does not open the file, because closing it would release the lock. */
    private static Object keyOf(final Path path) throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    }

    /** Reads through the given channel, because closing another one would release the lock. */
    private static String readPid(final FileChannel channel) throws IOException {
        final ByteBuffer bytes = ByteBuffer.allocate(PID_LENGTH);
        channel.read(bytes, 0);
        return StandardCharsets.US_ASCII.decode(bytes.flip()).toString();
    }

    private static void release(final Path path, final FileChannel channel) {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot close the writer lock: file=" + path, e);
        } finally {
            HELD.remove(path);
        }
    }

    @Override
    public void close() {
        release(path, channel);
    }
}
