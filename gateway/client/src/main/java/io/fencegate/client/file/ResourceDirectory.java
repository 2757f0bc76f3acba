package io.fencegate.client.file;

import io.fencegate.core.grant.ResourceName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The directory of one resource, and the file system calls on it. It follows no symbolic link. Thread-safe. */
final class ResourceDirectory {
    private static final int READABLE_LENGTH_MAX = 64;
    private static final int HASH_LENGTH = 16;
    private static final int ATTEMPTS_MAX = 1000;

    /** Created before any version is deleted, so that a listing without one is known to have missed it. */
    private static final String PUBLISHED = "published";

    private final String resource;
    private final Path path;

    ResourceDirectory(final Path store, final String resource) throws IOException {
        if (!ResourceName.isValid(resource)) {
            throw new IllegalArgumentException("Invalid name: " + ResourceName.RULE);
        }
        if (!Files.isDirectory(store)) {
            throw new NoSuchFileException(store.toString(), null, "the store's directory does not exist");
        }
        this.resource = resource;
        path = store.resolve(nameOf(resource));
        if (Files.isSymbolicLink(path)) {
            throw new FileSystemException(path.toString(), null, "a resource's directory must not be a symbolic link");
        }
    }

    /** The hash tells names apart, also where the file system ignores case; the rest is for people. */
    private static String nameOf(final String resource) {
        final String readable = resource.replaceAll("[^A-Za-z0-9]", "_").toLowerCase(Locale.ROOT);
        try {
            final byte[] hash = MessageDigest.getInstance("SHA-256").digest(resource.getBytes(StandardCharsets.UTF_8));
            return readable.substring(0, Math.min(readable.length(), READABLE_LENGTH_MAX)) + "-"
                    + HexFormat.of().formatHex(hash, 0, HASH_LENGTH);
        } catch (final NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-256", impossible);
        }
    }

    String resource() {
        return resource;
    }

    Entry entry(final Entry.Kind kind, final long token, final long number) {
        return Entry.of(path, kind, token, number);
    }

    void create() throws IOException {
        Files.createDirectories(path);
        sync(path.getParent());
    }

    void sync() throws IOException {
        sync(path);
    }

    /** Returns the entries of one kind, oldest first. */
    List<Entry> list(final Entry.Kind kind) throws IOException {
        return children(path).stream()
                .flatMap(child -> Entry.parse(child).stream())
                .filter(entry -> entry.kind() == kind)
                .sorted(Entry.OLDEST_FIRST)
                .toList();
    }

    void checkNotFenced(final long token) throws IOException {
        final long fence =
                list(Entry.Kind.FENCE).stream().mapToLong(Entry::token).max().orElse(0);
        if (fence > token) {
            throw new StaleFileTokenException(resource, token, fence);
        }
    }

    void markPublished() throws IOException {
        touch(path.resolve(PUBLISHED));
    }

    /**
     * Opens the newest version. Versions are deleted oldest first, so if the newest listed one still exists, no newer one
     * was deleted under the listing.
     */
    Optional<FileVersion> read() throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            final List<Entry> versions = list(Entry.Kind.DATA);
            if (versions.isEmpty() && !Files.exists(path.resolve(PUBLISHED), LinkOption.NOFOLLOW_LINKS)) {
                return Optional.empty();
            }
            final Optional<FileVersion> newest =
                    versions.isEmpty() ? Optional.empty() : open(versions.get(versions.size() - 1));
            if (newest.isPresent()) {
                return newest;
            }
        }
        throw new NoSuchFileException(
                path.toString(), null, "the resource was published, but its newest version is missing");
    }

    private static Optional<FileVersion> open(final Entry version) throws IOException {
        try {
            return Optional.of(new FileVersion(
                    version.token(),
                    version.number(),
                    Files.newInputStream(version.path(), LinkOption.NOFOLLOW_LINKS)));
        } catch (final NoSuchFileException replaced) {
            return Optional.empty();
        }
    }

    /** Deletes a staging directory with its drafts. Renaming it would not stop a rename whose path is already resolved. */
    static void remove(final Entry staging) throws IOException {
        for (int attempt = 1; ; attempt++) {
            if (Files.isDirectory(staging.path(), LinkOption.NOFOLLOW_LINKS)) {
                for (final Path draft : children(staging.path())) {
                    Files.deleteIfExists(draft);
                }
            }
            try {
                Files.deleteIfExists(staging.path());
                return;
            } catch (final DirectoryNotEmptyException refilled) {
                if (attempt == ATTEMPTS_MAX) {
                    throw refilled;
                }
            }
        }
    }

    static void touch(final Path file) throws IOException {
        try {
            Files.createFile(file);
        } catch (final FileAlreadyExistsException ignored) {
            // Only its name matters.
        }
    }

    private static List<Path> children(final Path directory) throws IOException {
        try (Stream<Path> children = Files.list(directory)) {
            return children.toList();
        } catch (final NoSuchFileException missing) {
            return List.of();
        } catch (final UncheckedIOException unreadable) {
            throw unreadable.getCause();
        }
    }

    private static void sync(final Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
