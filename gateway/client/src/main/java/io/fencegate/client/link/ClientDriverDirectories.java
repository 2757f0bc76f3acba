package io.fencegate.client.link;

import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.exceptions.AeronException;
import io.fencegate.codecs.internal.FileTree;
import io.fencegate.transport.heartbeat.DriverProbe;
import io.fencegate.transport.wakeup.DoorbellAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.HexFormat;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Names the directories of embedded media drivers, and removes those that killed clients left. Thread-safe. */
public final class ClientDriverDirectories {

    private static final String PREFIX = "fencegate-command-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "([0-9a-f]{16}|[0-9a-f-]{36})");
    private static final long HEARTBEAT_STALE_MS = TimeUnit.SECONDS.toMillis(10);
    private static final long START_TIMEOUT_MS = TimeUnit.MINUTES.toMillis(1);

    private ClientDriverDirectories() {}

    /**
     * Returns the settings of a small driver in a new directory under {@code parent}, which should be in shared memory.
     */
    public static MediaDriver.Context newContext(final Path parent) {
        // The name is short because the path of the driver's wake-up socket is limited to about 100 bytes.
        // Without that socket, the driver polls every millisecond.
        final String name =
                PREFIX + HexFormat.of().toHexDigits(UUID.randomUUID().getLeastSignificantBits());
        final MediaDriver.Context context = new MediaDriver.Context()
                .aeronDirectoryName(parent.resolve(name).toString())
                .dirDeleteOnShutdown(true);
        if (System.getProperty(Configuration.COUNTERS_VALUES_BUFFER_LENGTH_PROP_NAME) == null) {
            // 8,192 counters take 5 MiB with their labels. Aeron's default takes 40 MiB.
            context.counterValuesBufferLength(Configuration.COUNTERS_VALUES_BUFFER_LENGTH_MIN);
        }
        return context;
    }

    /**
     * Removes this user's driver directories under {@code parent} whose process has ended. A paused process keeps its
     * directory. One that cannot be read or removed is left for a later call.
     *
     * @return the number of directories removed
     */
    public static int reclaim(final Path parent) {
        int removed = 0;
        final String[] names =
                parent.toFile().list((directory, name) -> NAME.matcher(name).matches());
        for (final String name : names == null ? new String[0] : names) {
            removed += tryReclaim(parent.resolve(name)) ? 1 : 0;
        }
        return removed;
    }

    private static boolean tryReclaim(final Path directory) {
        try {
            return isOurs(directory) && isDead(directory) && FileTree.tryDelete(directory);
        } catch (final IOException
                | UncheckedIOException
                | AeronException
                | IllegalStateException
                | UnsupportedOperationException unknown) {
            return false;
        }
    }

    private static boolean isOurs(final Path directory) throws IOException {
        final PosixFileAttributes found =
                Files.readAttributes(directory, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        return found.isDirectory()
                && found.owner().equals(Files.getOwner(Path.of("/proc/self")))
                && !found.permissions().contains(PosixFilePermission.OTHERS_WRITE);
    }

    /** Needs two signs: a pid may be reused or belong to another container, and a paused driver has no heartbeat. */
    private static boolean isDead(final Path directory) throws IOException {
        try (DriverProbe driver = DriverProbe.open(directory.toString())) {
            if (driver == null) {
                return System.currentTimeMillis()
                                - Files.getLastModifiedTime(directory).toMillis()
                        > START_TIMEOUT_MS;
            }
            final boolean isGone = ProcessHandle.of(driver.pid()).isEmpty();
            final boolean isSilent = driver.heartbeatAgeMs() > HEARTBEAT_STALE_MS;
            final UnixDomainSocketAddress doorbell =
                    DoorbellAddress.ofDriver(directory.toString()).socket();
            return Files.exists(doorbell.getPath()) ? (isGone || isSilent) && isRefused(doorbell) : isGone && isSilent;
        }
    }

    private static boolean isRefused(final UnixDomainSocketAddress doorbell) throws IOException {
        try (SocketChannel socket = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.configureBlocking(false);
            socket.connect(doorbell);
            return false;
        } catch (final ConnectException refused) {
            return true;
        }
    }
}
