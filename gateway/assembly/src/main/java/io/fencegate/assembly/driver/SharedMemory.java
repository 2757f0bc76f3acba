package io.fencegate.assembly.driver;

import io.aeron.CncFileDescriptor;
import io.aeron.driver.MediaDriver;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.client.link.ClientDriverDirectories;
import io.fencegate.codecs.internal.FileTree;
import io.fencegate.transport.driver.DriverLogs;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.agrona.BitUtil;
import org.agrona.concurrent.status.CountersReader;

/**
 * The shared-memory directory in which media drivers keep their buffers. Each driver has a subdirectory, whose name
 * contains a checksum of the data directory's path and so is the same at every start:
 * <pre>
 *   fencegate-driver-CRC            a gateway and the clients on its host
 *   fencegate-sequencer-CRC-node0   a sequencer node, if all run in one process
 *   fencegate-node0-CRC             a sequencer node in its own process
 *   fencegate-gateway0-CRC          a member of a replicated gateway
 *   fencegate-proxy0-CRC            the counters of a proxy
 * </pre>
 *
 * <p>Used by the main thread.
 */
public final class SharedMemory {
    private static final Path MEMORY = Path.of("/dev/shm");
    private static final long MIB = 1L << 20;

    /** The space allowed for the log buffers of a few clients, or of a node's cluster traffic. */
    private static final long LOGS_LENGTH = 16 * MIB;

    /** What a gateway member needs on top of that for its longer Raft log, and a replay of it. */
    private static final long MEMBER_LOGS_LENGTH = 18 * MIB;

    /**
     * A file system below this size, such as a container's default of 64 MiB, is kept for the gateway and its clients.
     */
    private static final long SMALL_LENGTH = 256 * MIB;

    /** A Java client that looks for the leaders has up to nine connections, each with about 14 counters. */
    private static final int JAVA_CLIENT_COUNTERS_LENGTH = 128 * CountersReader.COUNTER_LENGTH;

    /** Java clients have connections of their own only to servers of an earlier release, which served about this many. */
    private static final int UNSHARED_JAVA_CLIENTS_MAX = 256;

    private final Path parent;

    private SharedMemory(final Path parent) {
        this.parent = parent;
    }

    /** Uses {@code memory.directory}, else {@code /dev/shm} if it is writable, else the temporary directory. */
    public static SharedMemory of(final Configuration configuration) {
        return new SharedMemory(configuration
                .get(Settings.MEMORY_DIRECTORY)
                .orElseGet(() -> Files.isWritable(MEMORY) ? MEMORY : Path.of(System.getProperty("java.io.tmpdir"))));
    }

    /**
     * Returns the directory of the driver that a gateway and its clients share. It may not exist.
     *
     * @param directory the data directory
     */
    Path driver(final Path directory) {
        return parent.resolve("fencegate-driver-" + crc(directory));
    }

    /**
     * Returns the path prefix for the drivers of sequencer nodes in one process; each node appends {@code -node0} and
     * so on. If shared memory is small, the path is in the data directory.
     *
     * @param directory the sequencer's directory
     */
    public Path embeddedNodes(final Path directory) {
        return (isSmall(parent) ? overflow(directory) : parent).resolve("fencegate-sequencer-" + crc(directory));
    }

    /**
     * Returns the driver directory of a sequencer node in its own process. It may not exist.
     *
     * @param directory the sequencer's directory
     */
    public Path deployedNode(final Path directory, final int node) {
        return parent.resolve("fencegate-node" + node + "-" + crc(directory));
    }

    /**
     * Returns the driver directory of a gateway member. It may not exist, and is in the data directory if shared memory
     * is small.
     *
     * @param directory the data directory
     */
    public Path gatewayMember(final Path directory, final int id) {
        return (isSmall(parent) ? overflow(DataDirectory.sequencer(directory)) : parent)
                .resolve("fencegate-gateway" + id + "-" + crc(directory));
    }

    /**
     * Creates the private directory for a proxy's counters, unless it exists.
     *
     * @param directory the data directory
     * @throws AssemblyException INVALID if another user has created it
     */
    Path createForProxy(final Path directory, final int number) throws IOException {
        final Path own = Files.createDirectories(parent).resolve("fencegate-proxy" + number + "-" + crc(directory));
        if (Files.notExists(own, LinkOption.NOFOLLOW_LINKS)) {
            Files.createDirectory(
                    own, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
        requireOurs(own);
        return own;
    }

    /** Returns where a driver puts log buffers once it has mapped half of the shared memory, if that is small. */
    Optional<DriverLogs.Overflow> driverOverflow(final Path directory) {
        final Path logs = overflow(DataDirectory.sequencer(directory)).resolve("driver");
        return isSmall(parent) ? Optional.of(overflow(logs, 2)) : Optional.empty();
    }

    /**
     * Returns where a proxy's driver puts log buffers once it has mapped a quarter of the shared memory. It removes those
     * of drivers that are gone.
     */
    DriverLogs.Overflow proxyOverflow(final Path directory, final Path aeronDirectory) {
        final Path proxies = overflow(DataDirectory.sequencer(directory)).resolve("proxies");
        for (final File left : Objects.requireNonNullElse(proxies.toFile().listFiles(), new File[0])) {
            if (Files.notExists(parent.resolve(left.getName()))) {
                FileTree.tryDelete(left.toPath());
            }
        }
        return overflow(proxies.resolve(aeronDirectory.getFileName()), 4);
    }

    /** A file system without a limit reports a size of 0. */
    private DriverLogs.Overflow overflow(final Path logs, final int divisor) {
        final long length = parent.toFile().getTotalSpace();
        return new DriverLogs.Overflow(
                logs, length == 0 ? Long.MAX_VALUE : length / divisor, SharedMemory::protect, FileTree::tryDelete);
    }

    /**
     * Returns the directory in which the sequencer nodes of {@code up} have their drivers.
     *
     * @param directory the data directory
     */
    SharedMemory besideNodes(final Path directory) {
        return new SharedMemory(
                embeddedNodes(DataDirectory.sequencer(directory)).getParent());
    }

    /** Configures the embedded driver of one command, and checks that it has enough space. */
    MediaDriver.Context command() {
        return command(0);
    }

    /** Like {@link #command()}, with counters for the connections of a proxy's Java clients. */
    MediaDriver.Context command(final int javaClients) {
        prepare(parent);
        final MediaDriver.Context context = ClientDriverDirectories.newContext(parent);
        if (!isSmall(parent)) {
            context.counterValuesBufferLength(Math.max(
                    context.counterValuesBufferLength(),
                    BitUtil.findNextPositivePowerOfTwo(
                            Math.min(javaClients, UNSHARED_JAVA_CLIENTS_MAX) * JAVA_CLIENT_COUNTERS_LENGTH)));
        }
        require(List.of(Path.of(context.aeronDirectoryName())), driverLength(context));
        return context;
    }

    /**
     * Lists the existing driver directories of a sequencer's nodes, sorted by name.
     *
     * @param directory the sequencer's directory
     */
    public List<Path> nodes(final Path directory) {
        return Stream.of(parent, overflow(directory))
                .distinct()
                .flatMap(base -> nodesIn(base, directory).stream())
                .toList();
    }

    private static Path overflow(final Path sequencerDirectory) {
        return sequencerDirectory.toAbsolutePath().resolveSibling("buffers");
    }

    private static boolean isSmall(final Path base) {
        if (Files.notExists(base) && base.getParent() != null) {
            return isSmall(base.getParent());
        }
        final long length = base.toFile().getTotalSpace();
        return length > 0 && length < SMALL_LENGTH;
    }

    /**
     * Frees what killed clients left. On a small file system, lowers Aeron's defaults for the drivers of this process.
     */
    private static void prepare(final Path base) {
        ClientDriverDirectories.reclaim(base);
        if (isSmall(base)) {
            System.getProperties()
                    .putIfAbsent(io.aeron.driver.Configuration.COUNTERS_VALUES_BUFFER_LENGTH_PROP_NAME, "1m");
            System.getProperties()
                    .putIfAbsent(io.aeron.driver.Configuration.LOW_FILE_STORE_WARNING_THRESHOLD_PROP_NAME, "8m");
        }
    }

    private static List<Path> nodesIn(final Path base, final Path directory) {
        final String crc = crc(directory);
        final Pattern ours = Pattern.compile("fencegate-sequencer-" + crc + "-node\\d|fencegate-node\\d-" + crc);
        try (Stream<Path> entries = Files.list(base)) {
            return entries.filter(entry ->
                            ours.matcher(entry.getFileName().toString()).matches())
                    .sorted()
                    .toList();
        } catch (final IOException missing) {
            return List.of();
        }
    }

    /**
     * Checks that there is space for drivers before the first is launched, because a driver without space dies of
     * SIGBUS. Files from an earlier run count as free, since the new drivers remove them.
     *
     * @throws AssemblyException INVALID if there is not enough space; the message gives the needed and free amounts
     */
    public static void require(final List<Path> aeronDirectories) {
        prepare(aeronDirectories.get(0).getParent());
        require(aeronDirectories, driverLength(new MediaDriver.Context()));
    }

    /** Like {@link #require(List)}, for the drivers of gateway members. */
    public static void requireForMembers(final List<Path> aeronDirectories) {
        prepare(aeronDirectories.get(0).getParent());
        require(aeronDirectories, driverLength(new MediaDriver.Context()) + MEMBER_LOGS_LENGTH);
    }

    private static void require(final List<Path> aeronDirectories, final long driverLength) {
        final long needed = aeronDirectories.size() * driverLength;
        final Path base = aeronDirectories.get(0).getParent();
        try {
            Files.createDirectories(base);
            for (final Path aeronDirectory : aeronDirectories) {
                requireOurs(aeronDirectory);
            }
            long free = Files.getFileStore(base).getUsableSpace();
            for (final Path aeronDirectory : aeronDirectories) {
                free += length(aeronDirectory);
            }
            if (free < needed) {
                throw new AssemblyException(
                        FailureKind.INVALID,
                        "no space in the shared-memory directory: dir=" + base + " needed=" + needed / MIB + "m free="
                                + free / MIB + "m drivers=" + aeronDirectories.size()
                                + "; free some, enlarge it (mount -o remount,size=512m " + base
                                + ", or docker run --shm-size=512m), or set memory.directory to another directory");
            }
        } catch (final IOException unusable) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "cannot use the shared-memory directory: dir=" + base + " reason="
                            + unusable.getClass().getSimpleName() + ": " + unusable.getMessage()
                            + "; set memory.directory to another directory");
        }
    }

    /**
     * Refuses a directory that another user may have planted. A driver empties its directory at start, including any
     * links, and the name is predictable in a world-writable parent.
     */
    private static void requireOurs(final Path aeronDirectory) throws IOException {
        if (!Files.exists(aeronDirectory, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        final Object owner = Files.getAttribute(aeronDirectory, "unix:uid", LinkOption.NOFOLLOW_LINKS);
        if (!Files.isDirectory(aeronDirectory, LinkOption.NOFOLLOW_LINKS)
                || !owner.equals(Files.getAttribute(Path.of("/proc/self"), "unix:uid"))
                || permissions(aeronDirectory).contains(PosixFilePermission.OTHERS_WRITE)) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "the media driver's path is not a private directory of this user, so it is" + " not reused: dir="
                            + aeronDirectory + " ownerUid=" + owner
                            + "; check who created it and remove it, or set memory.directory to a directory that"
                            + " only you can write");
        }
    }

    /**
     * Denies other users access to a newly launched driver's directory, because seals pass through it. If the group has
     * write access, the driver is shared on purpose (a umask of 0007), and the group keeps it.
     *
     * @throws AssemblyException INVALID if the permissions cannot be set
     */
    public static void protect(final Path aeronDirectory) {
        try {
            final boolean isShared = permissions(aeronDirectory).contains(PosixFilePermission.GROUP_WRITE);
            Files.setPosixFilePermissions(
                    aeronDirectory, PosixFilePermissions.fromString(isShared ? "rwxrwx---" : "rwx------"));
        } catch (final IOException unusable) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "cannot restrict access to the media driver's directory: dir=" + aeronDirectory + " reason="
                            + unusable.getMessage() + "; set memory.directory to another directory");
        }
    }

    private static Set<PosixFilePermission> permissions(final Path directory) throws IOException {
        return Files.getPosixFilePermissions(directory, LinkOption.NOFOLLOW_LINKS);
    }

    /** Returns the bytes that a driver allocates at start, plus space for log buffers. */
    private static long driverLength(final MediaDriver.Context context) {
        final int values = context.counterValuesBufferLength();
        return CncFileDescriptor.META_DATA_LENGTH
                + context.conductorBufferLength()
                + context.toClientsBufferLength()
                + 4L * values
                + values
                + context.errorBufferLength()
                + context.lossReportBufferLength()
                + LOGS_LENGTH;
    }

    private static long length(final Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return 0;
        }
        try (Stream<Path> files = Files.walk(directory)) {
            return files.map(Path::toFile)
                    .filter(java.io.File::isFile)
                    .mapToLong(java.io.File::length)
                    .sum();
        }
    }

    private static String crc(final Path directory) {
        final byte[] path = directory.toAbsolutePath().normalize().toString().getBytes(StandardCharsets.UTF_8);
        final CRC32C crc = new CRC32C();
        crc.update(path, 0, path.length);
        return Long.toHexString(crc.getValue());
    }
}
