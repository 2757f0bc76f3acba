package io.fencegate.client.file;

import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One holder's access to a resource of a {@link FencedFileStore}.
 *
 * <p>A version is published by renaming it out of the holder's own staging directory. A newer holder deletes that
 * directory when it opens the resource, so the file system itself refuses a stale rename, however late it comes.
 *
 * <p>Thread-safe; puts run one at a time.
 */
public final class FencedFile implements Closeable {
    private static final long STAGING_NUMBER_BOUND = 1_000_000_000_000_000_000L;

    private final ResourceDirectory directory;
    private final long token;
    private final Entry staging;
    private final Consumer<Step> steps;
    private boolean isClosed;

    private FencedFile(final ResourceDirectory directory, final long token, final Consumer<Step> steps) {
        this.directory = directory;
        this.token = token;
        this.steps = steps;
        staging = directory.entry(Entry.Kind.STAGING, token, new SecureRandom().nextLong(STAGING_NUMBER_BOUND));
    }

    static FencedFile open(final ResourceDirectory directory, final long token, final Consumer<Step> steps)
            throws IOException {
        directory.create();
        directory.checkNotFenced(token);
        steps.accept(Step.OPEN_CHECKED);
        final FencedFile file = new FencedFile(directory, token, steps);
        try {
            file.raiseFence();
            return file;
        } catch (final IOException failure) {
            try (file) {
                throw failure;
            }
        }
    }

    /** Each holder writes before it lists. So of two, the older sees the newer's fence, or the newer the older's staging. */
    private void raiseFence() throws IOException {
        Files.createDirectory(staging.path());
        steps.accept(Step.STAGING_CREATED);
        ResourceDirectory.touch(directory.entry(Entry.Kind.FENCE, token, 0).path());
        steps.accept(Step.FENCE_CREATED);
        directory.checkNotFenced(token);
        steps.accept(Step.FENCES_LISTED);
        for (final Entry other : directory.list(Entry.Kind.STAGING)) {
            if (other.token() < token) {
                ResourceDirectory.remove(other);
            }
        }
        directory.sync();
        steps.accept(Step.OLDER_HOLDERS_REVOKED);
        // Only now, because a holder whose listing misses a deleted fence must have been revoked.
        for (final Entry fence : directory.list(Entry.Kind.FENCE)) {
            if (fence.token() < token) {
                Files.deleteIfExists(fence.path());
            }
        }
        steps.accept(Step.OPENED);
    }

    /** {@return the token with which the resource was opened} */
    public long token() {
        return token;
    }

    /**
     * Opens the newest version. No older holder can change what this returns.
     *
     * @return the version, or nothing if none was ever published
     * @throws IOException if the directory cannot be read
     */
    public Optional<FileVersion> read() throws IOException {
        return directory.read();
    }

    /**
     * Publishes a version, as {@link #put(InputStream)} does.
     *
     * @param content its bytes
     * @return its sequence under this token, from 1
     * @throws IOException if it is refused or fails
     */
    public long put(final byte[] content) throws IOException {
        return put(new ByteArrayInputStream(content));
    }

    /**
     * Publishes a version atomically, syncs it, and deletes older ones.
     *
     * @param content read to its end, and not closed
     * @return the version's sequence under this token, from 1
     * @throws StaleFileTokenException if a higher token has opened the resource; nothing was published
     * @throws IOException on any other failure; readers then see either the previous version or the whole new one
     * @throws IllegalStateException if this file is closed
     */
    public synchronized long put(final InputStream content) throws IOException {
        if (isClosed) {
            throw new IllegalStateException("The file is closed: resource=" + directory.resource());
        }
        final Path draft = staging.path().resolve("draft");
        final long sequence;
        try {
            write(content, draft);
            sequence = nextSequence();
            directory.checkNotFenced(token);
            steps.accept(Step.PUT_CHECKED);
            Files.move(draft, directory.entry(Entry.Kind.DATA, token, sequence).path(), StandardCopyOption.ATOMIC_MOVE);
        } catch (final NoSuchFileException revoked) {
            directory.checkNotFenced(token);
            throw revoked;
        } finally {
            Files.deleteIfExists(draft);
        }
        steps.accept(Step.RENAMED);
        syncAndCleanUp();
        return sequence;
    }

    private void write(final InputStream content, final Path draft) throws IOException {
        directory.checkNotFenced(token);
        try (FileChannel channel = FileChannel.open(draft, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            steps.accept(Step.DRAFT_CREATED);
            content.transferTo(Channels.newOutputStream(channel));
            channel.force(true);
        }
        steps.accept(Step.DRAFT_SYNCED);
    }

    private long nextSequence() throws IOException {
        final Optional<FileVersion> newest = directory.read();
        if (newest.isEmpty()) {
            return 1;
        }
        try (FileVersion version = newest.get()) {
            return version.token() == token ? version.sequence() + 1 : 1;
        }
    }

    /** Lists before it syncs, so that the version which it keeps is on disk. */
    private void syncAndCleanUp() throws IOException {
        final List<Entry> versions = directory.list(Entry.Kind.DATA);
        directory.sync();
        directory.markPublished();
        steps.accept(Step.PUBLISHED);
        for (final Entry old : versions.subList(0, Math.max(0, versions.size() - 1))) {
            Files.deleteIfExists(old.path());
            steps.accept(Step.OLD_VERSION_DELETED);
        }
    }

    /** Removes this holder's staging directory. The fence stays. */
    @Override
    public synchronized void close() throws IOException {
        isClosed = true;
        ResourceDirectory.remove(staging);
    }
}
