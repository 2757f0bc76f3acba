package io.fencegate.client.file;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/**
 * Files in an ordinary or shared directory, protected by fencing tokens. It needs no server, and takes any rising token.
 *
 * <pre>{@code
 * try (HeldLock held = gate.lock("report").acquire();
 *         FencedFile file = new FencedFileStore(directory).open("report", held.token())) {
 *     file.put(bytes);
 * }
 * }</pre>
 *
 * <p>Once {@link #open} has returned, nothing that a holder of a lower token does changes what any reader sees. The file
 * system must rename atomically, and show each change of a directory to all hosts at once.
 *
 * <p>Thread-safe.
 */
public final class FencedFileStore {
    private final Path directory;

    /**
     * Names a store, without touching it.
     *
     * @param directory which must exist when it is used: it is never created, so that an unmounted volume is an error
     */
    public FencedFileStore(final Path directory) {
        this.directory = Objects.requireNonNull(directory, "directory").toAbsolutePath();
    }

    /**
     * Raises a resource's fence, durably, and shuts out all lower tokens. The same token may open it again.
     *
     * @param resource 1 to 128 bytes of UTF-8 without control characters; a slash or a dot has no special meaning
     * @param token the fencing token of the lock that the caller holds
     * @return the holder's access; close it
     * @throws StaleFileTokenException if a higher token has opened the resource
     * @throws IOException if the directory is missing or cannot be written
     * @throws IllegalArgumentException if the name is invalid, or the token is not positive
     */
    public FencedFile open(final String resource, final long token) throws IOException {
        if (token <= 0) {
            throw new IllegalArgumentException("The token must be positive: token=" + token);
        }
        return FencedFile.open(new ResourceDirectory(directory, resource), token, step -> {});
    }

    /**
     * Opens a resource's newest version, without a lock. It changes nothing.
     *
     * @param resource the resource name
     * @return the version, or nothing if none was ever published
     * @throws IOException if the directory is missing or cannot be read
     * @throws IllegalArgumentException if the name is invalid
     */
    public Optional<FileVersion> read(final String resource) throws IOException {
        return new ResourceDirectory(directory, resource).read();
    }
}
