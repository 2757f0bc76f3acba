package io.fencegate.client.file;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Files in an ordinary or shared directory, protected by fencing tokens. It needs no server, and takes any rising
 * token.
 * <pre>{@code
 * try (HeldLock held = gate.lock("report").acquire();
 *         FencedFile file = new FencedFileStore(directory).open("report", held.token())) {
 *     file.put(bytes);
 * }
 * }</pre>
 *
 * <p>Once {@link #open} has returned, nothing that a holder of a lower token does changes what any reader sees. The
 * file system must rename atomically, and show each change of a directory to all hosts at once.
 *
 * <p>An empty directory is a new store, unless it is known to lack its volume: {@code /etc/fstab} lists an unmounted
 * volume there, or this user has opened a store there while it was a mount point. That is recorded in
 * {@code ~/.local/state/fencegate-mount-points}. To be safe on every host, keep the store in a directory below the
 * mount point, or use {@link #existing}.
 *
 * <p>Thread-safe.
 */
public final class FencedFileStore {
    private final Path directory;
    private final boolean mustExist;
    private final MountCheck mountCheck;

    /**
     * Refers to a store, without accessing the file system.
     *
     * @param directory the store's directory; it is never created, so it must exist when the store is used
     */
    public FencedFileStore(final Path directory) {
        this(directory, false, MountCheck.ofHost());
    }

    FencedFileStore(final Path directory, final boolean mustExist, final MountCheck mountCheck) {
        this.directory = Objects.requireNonNull(directory, "directory").toAbsolutePath();
        this.mustExist = mustExist;
        this.mountCheck = mountCheck;
    }

    /**
     * Refers to a store in which some resource has been opened before, without accessing the file system.
     *
     * @param directory the store's directory
     * @return a store whose methods throw an {@link IOException} while the directory has no resources
     */
    public static FencedFileStore existing(final Path directory) {
        return new FencedFileStore(directory, true, MountCheck.ofHost());
    }

    /**
     * Raises a resource's fence, durably, and shuts out all lower tokens. The same token may open it again.
     *
     * @param resource 1 to 128 bytes of UTF-8 without control characters; a slash or a dot has no special meaning
     * @param token the fencing token of the lock that the caller holds
     * @return the holder's access; close it
     * @throws StaleFileTokenException if a higher token has opened the resource
     * @throws IOException if the store is missing or cannot be written
     * @throws IllegalArgumentException if the name is invalid, or the token is not positive
     */
    public FencedFile open(final String resource, final long token) throws IOException {
        if (token <= 0) {
            throw new IllegalArgumentException("The token must be positive: token=" + token);
        }
        final ResourceDirectory found = find(resource);
        mountCheck.remember(directory);
        return FencedFile.open(found, token, step -> {});
    }

    /**
     * Opens a resource's newest version, without a lock. It changes nothing.
     *
     * @param resource the resource name
     * @return the version, or nothing if none was ever published
     * @throws IOException if the store is missing or cannot be read
     * @throws IllegalArgumentException if the name is invalid
     */
    public Optional<FileVersion> read(final String resource) throws IOException {
        return find(resource).read();
    }

    /**
     * Opens one of a resource's {@linkplain #versions versions}, without a lock. It changes nothing.
     *
     * @param resource the resource name
     * @param token of the holder that published it
     * @param sequence its number under that token
     * @return the version, or nothing if it was never published or is no longer kept
     * @throws IOException if the store is missing or cannot be read
     * @throws IllegalArgumentException if the name is invalid
     */
    public Optional<FileVersion> read(final String resource, final long token, final long sequence) throws IOException {
        return ResourceDirectory.open(find(resource).entry(Entry.Kind.DATA, token, sequence));
    }

    /**
     * Lists the versions that a resource {@linkplain FencedFile#keepVersions keeps}, without a lock. It changes
     * nothing.
     *
     * @param resource the resource name
     * @return the versions, oldest first; empty if none was ever published
     * @throws IOException if the store is missing or cannot be read
     * @throws IllegalArgumentException if the name is invalid
     */
    public List<FileVersionInfo> versions(final String resource) throws IOException {
        return find(resource).versions();
    }

    private ResourceDirectory find(final String resource) throws IOException {
        final ResourceDirectory found = new ResourceDirectory(directory, resource);
        if (!found.exists() && !ResourceDirectory.existsAnyIn(directory)) {
            if (mustExist) {
                throw new FileSystemException(
                        directory.toString(), null, "the directory holds no store; check that its volume is mounted");
            }
            mountCheck.checkMounted(directory);
        }
        return found;
    }
}
