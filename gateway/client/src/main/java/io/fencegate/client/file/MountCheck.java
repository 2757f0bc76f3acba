package io.fencegate.client.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Distinguishes a new store from one whose volume is not mounted. Both are a directory without resources, so the
 * evidence has to come from outside it. Without a table of mounts, as on systems other than Linux, there is none.
 * That table also shows the file systems on which a fence would not hold.
 *
 * <p>Thread-safe.
 */
final class MountCheck {
    private static final String RECORDS = "fencegate-mount-points";
    private static final Pattern OCTAL_ESCAPE = Pattern.compile("\\\\([0-7]{3})");

    /** Their renames are not atomic, or their listings are cached. A mount's type or source names them. */
    private static final Pattern OBJECT_STORE =
            Pattern.compile("(fuse\\.)?(s3fs|mountpoint-s3|goofys|geesefs|gcsfuse|blobfuse2?|rclone)");

    private static final List<String> NFS_OPTIONS = List.of("noac", "lookupcache=none");

    private final Path mounts;
    private final Path fstab;
    private final Path records;
    private volatile boolean isChecked;
    private volatile boolean wasMountPoint;

    /**
     * Creates a check.
     *
     * @param mounts the table of mounted file systems
     * @param fstab the table of configured file systems
     * @param records a directory with an empty file for each store that was seen to be a mount point; none is written
     *     if this path is relative
     */
    MountCheck(final Path mounts, final Path fstab, final Path records) {
        this.mounts = mounts;
        this.fstab = fstab;
        this.records = records;
    }

    static MountCheck ofHost() {
        return new MountCheck(
                Path.of("/proc/self/mounts"),
                Path.of("/etc/fstab"),
                stateDirectory().resolve(RECORDS));
    }

    private static Path stateDirectory() {
        final String state = System.getenv().getOrDefault("XDG_STATE_HOME", "");
        final String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
        try {
            return state.isEmpty() ? Path.of(home, ".local", "state") : Path.of(state);
        } catch (final InvalidPathException notInThisLocale) {
            return Path.of("");
        }
    }

    /**
     * Throws if the store's file system is known to be unsafe. Records the store if it is a mount point. A store below
     * one needs no record: it disappears with its volume.
     */
    void remember(final Path store) throws IOException {
        if (isChecked) {
            return;
        }
        final Path real = store.toRealPath();
        checkFileSystem(real);
        if (mountPoints(mounts).contains(tableForm(real))) {
            wasMountPoint = true;
            writeRecord(real);
        }
        isChecked = true;
    }

    private void checkFileSystem(final Path store) throws FileSystemException {
        final Map<String, String[]> mounted = entries(mounts);
        Path point = store;
        while (point.getParent() != null && !mounted.containsKey(tableForm(point))) {
            point = point.getParent();
        }
        final String[] columns = mounted.get(tableForm(point));
        if (columns == null || columns.length < 4) {
            return;
        }
        final String type = columns[2];
        if (OBJECT_STORE.matcher(type.equals("fuse") ? columns[0] : type).matches()) {
            throw unsafe(point, "it is a mount of an object store; use a local file system");
        }
        if (type.matches("nfs4?") && !List.of(columns[3].split(",")).containsAll(NFS_OPTIONS)) {
            throw unsafe(point, "NFS caches its directories; mount it with " + String.join(",", NFS_OPTIONS));
        }
    }

    private static FileSystemException unsafe(final Path point, final String reason) {
        return new FileSystemException(
                point.toString(), null, "the store's volume cannot shut out a stale holder: " + reason);
    }

    /** Throws if a volume is known to belong at or above the store, and is not mounted. */
    void checkMounted(final Path store) throws IOException {
        final Set<String> mounted = mountPoints(mounts);
        if (mounted.isEmpty()) {
            return;
        }
        final Path real = store.toRealPath();
        final Set<String> configured = mountPoints(fstab);
        for (Path point = real;
                point.getParent() != null && !mounted.contains(tableForm(point));
                point = point.getParent()) {
            if (configured.contains(tableForm(point))) {
                throw notMounted(point, "remove its line from " + fstab);
            }
        }
        if (!mounted.contains(tableForm(real)) && (wasMountPoint || Files.exists(record(real)))) {
            throw notMounted(real, "delete " + record(real));
        }
    }

    private void writeRecord(final Path store) {
        try {
            if (records.isAbsolute()) {
                Files.createDirectories(records);
                ResourceDirectory.touch(record(store));
            }
        } catch (final IOException ignored) {
            // A user without a writable home directory can still use the store.
        }
    }

    private Path record(final Path store) {
        return records.resolve(ResourceDirectory.nameOf(store.toString()));
    }

    private static FileSystemException notMounted(final Path point, final String remedy) {
        return new FileSystemException(
                point.toString(),
                null,
                "the store's volume is not mounted; mount it, or " + remedy + " if no volume belongs there any more");
    }

    private static Set<String> mountPoints(final Path table) {
        return entries(table).keySet();
    }

    /** Returns the columns of each mount point's last line in a table like fstab, or nothing if it cannot be read. */
    private static Map<String, String[]> entries(final Path table) {
        try (Stream<String> lines = Files.lines(table, StandardCharsets.ISO_8859_1)) {
            return lines.map(line -> line.trim().split("[ \t]+"))
                    .filter(columns -> columns.length > 1 && !columns[0].startsWith("#"))
                    .collect(Collectors.toMap(
                            columns -> unescape(columns[1]).replaceAll("(?<=.)/+$", ""),
                            columns -> columns,
                            (hidden, visible) -> visible));
        } catch (final IOException | UncheckedIOException unreadable) {
            return Map.of();
        }
    }

    private static String unescape(final String column) {
        return OCTAL_ESCAPE
                .matcher(column)
                .replaceAll(octal -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(octal.group(1), 8))));
    }

    /** Tables are read with one character for each byte, because they may hold names in any encoding. */
    private static String tableForm(final Path path) {
        return new String(path.toString().getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }
}
