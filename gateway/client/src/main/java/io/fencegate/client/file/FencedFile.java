package io.fencegate.client.file;

import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * One holder's access to a resource of a {@link FencedFileStore}.
 *
 * <p>A version is published by renaming it out of the holder's own staging directory. A newer holder deletes that
 * directory when it opens the resource, so the file system itself refuses a stale rename, however late it comes.
 *
 * <p>Thread-safe; puts run one at a time. Several threads or processes may also open a resource with the same token:
 * each put gets a sequence of its own, and none waits for a paused one.
 */
public final class FencedFile implements Closeable {
    private static final long STAGING_NUMBER_BOUND = 1_000_000_000_000_000_000L;
    private static final long BACKOFF_MIN_NS = 100_000;
    private static final long BACKOFF_MAX_NS = 100_000_000;

    private final ResourceDirectory directory;
    private final long token;
    private final StagingDirectory staging;
    private final Consumer<Step> steps;
    private boolean isClosed;

    private FencedFile(final ResourceDirectory directory, final long token, final Consumer<Step> steps) {
        this.directory = directory;
        this.token = token;
        this.steps = steps;
        final long number = new SecureRandom().nextLong(STAGING_NUMBER_BOUND);
        staging = new StagingDirectory(
                directory.entry(Entry.Kind.STAGING, token, number).path());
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

    /**
     * Each holder creates its entries before it lists the directory. Of two concurrent holders, either the older sees
     * the newer's fence, or the newer sees the older's staging directory.
     */
    private void raiseFence() throws IOException {
        Files.createDirectory(staging.path());
        steps.accept(Step.STAGING_CREATED);
        ResourceDirectory.touch(directory.entry(Entry.Kind.FENCE, token, 0).path());
        steps.accept(Step.FENCE_CREATED);
        directory.checkNotFenced(token);
        steps.accept(Step.FENCES_LISTED);
        for (final Entry other : directory.list(Entry.Kind.STAGING)) {
            if (other.token() < token) {
                new StagingDirectory(other.path()).delete();
            }
        }
        directory.sync();
        steps.accept(Step.OLDER_HOLDERS_REVOKED);
        // Older fences are deleted last, so that a holder whose listing misses one has already been revoked.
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
     * Sets how many versions the resource keeps. The setting is stored with the resource, so it also applies to later
     * holders. Versions beyond it are deleted by the next put.
     *
     * @param count of versions, including the newest; a resource keeps 1 until this is called
     * @throws StaleFileTokenException if a higher token has opened the resource; nothing was changed
     * @throws IOException on any other failure
     * @throws IllegalArgumentException if the count is not positive
     * @throws IllegalStateException if this file is closed
     */
    public synchronized void keepVersions(final int count) throws IOException {
        if (count < 1) {
            throw new IllegalArgumentException("At least one version must be kept: count=" + count);
        }
        checkUsable();
        try {
            staging.writeDraft(new ByteArrayInputStream((count + "\n").getBytes(StandardCharsets.US_ASCII)), steps);
            staging.moveDraftTo(directory.keepFile());
        } catch (final NoSuchFileException revoked) {
            directory.checkNotFenced(token);
            throw revoked;
        } finally {
            staging.deleteDraft();
        }
        directory.sync();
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
     * Publishes a version atomically, syncs it, and deletes those that are no longer {@linkplain #keepVersions kept}.
     *
     * @param content read to its end, and not closed; if it throws, nothing is published
     * @return the version's sequence under this token, from 1
     * @throws StaleFileTokenException if a higher token has opened the resource; nothing was published
     * @throws IOException on any other failure; readers then see either the previous version or the whole new one
     * @throws IllegalStateException if this file is closed
     */
    public synchronized long put(final InputStream content) throws IOException {
        checkUsable();
        final int keepCountBefore = directory.keepCount();
        final Entry version;
        try {
            staging.writeDraft(content, steps);
            version = publishDraft();
        } catch (final NoSuchFileException revoked) {
            directory.checkNotFenced(token);
            throw revoked;
        } finally {
            staging.deleteDraft();
        }
        steps.accept(Step.RENAMED);
        directory.sync();
        directory.markPublished();
        steps.accept(Step.PUBLISHED);
        // The earlier read rejected a damaged keep file before publishing. Read it again, because another holder of
        // this token may have raised the count since.
        deleteOldVersions(version, Math.max(keepCountBefore, directory.keepCount()));
        return version.number();
    }

    private void checkUsable() throws IOException {
        if (isClosed) {
            throw new IllegalStateException("The file is closed: resource=" + directory.resource());
        }
        directory.checkNotFenced(token);
    }

    /**
     * A put claims its draft, cancels the other claims under its token, and only then chooses its sequence. Of two
     * puts, the one that claimed first has either published before the other chooses, or fails to rename and tries
     * again.
     */
    private Entry publishDraft() throws IOException {
        for (long backoffNs = BACKOFF_MIN_NS; ; backoffNs = Math.min(2 * backoffNs, BACKOFF_MAX_NS)) {
            staging.claim();
            for (final Entry other : directory.list(Entry.Kind.STAGING)) {
                if (other.token() == token && !other.path().equals(staging.path())) {
                    new StagingDirectory(other.path()).cancelClaim();
                }
            }
            final Entry version = directory.entry(Entry.Kind.DATA, token, nextSequence());
            directory.checkNotFenced(token);
            steps.accept(Step.PUT_CHECKED);
            if (staging.tryPublishClaimed(version.path())) {
                return version;
            }
            LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(backoffNs));
        }
    }

    private long nextSequence() throws IOException {
        return directory
                        .newest()
                        .filter(newest -> newest.token() == token)
                        .map(Entry::number)
                        .orElse(0L)
                + 1;
    }

    /** Counts back from this put's version, which is on disk; no older version can appear during the listing. */
    private void deleteOldVersions(final Entry version, final int keepCount) throws IOException {
        final List<Entry> older = directory.versionsBefore(version);
        for (final Entry old : older.subList(0, Math.max(0, older.size() - (keepCount - 1)))) {
            staging.discard(old.path());
            steps.accept(Step.OLD_VERSION_DELETED);
        }
    }

    /** Removes this holder's staging directory. The fence stays. */
    @Override
    public synchronized void close() throws IOException {
        isClosed = true;
        staging.delete();
    }
}
