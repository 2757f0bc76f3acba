package io.fencegate.tuning;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.agrona.SystemUtil;

/** Checks the shared memory for term buffers, the socket buffer limits, and the journal's volume. */
final class VolumeChecks {
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");
    private static final long MIB = 1L << 20;
    private static final long GIB = 1L << 30;
    private static final Set<String> MEMORY_ONLY = Set.of("tmpfs", "ramfs", "overlay");
    private static final Set<String> COPY_ON_WRITE = Set.of("btrfs", "zfs", "bcachefs");
    private static final Set<String> NETWORK =
            Set.of("nfs", "nfs4", "cifs", "smb3", "smbfs", "9p", "ceph", "glusterfs", "fuse.sshfs", "fuse.glusterfs");

    private final HostInfo host;
    private final Map<String, String> settings;
    private final boolean server;

    VolumeChecks(final HostInfo host, final Profile profile) {
        this.host = host;
        settings = profile.values();
        server = "false".equals(settings.get("aeron.term.buffer.sparse.file"));
    }

    Finding sharedMemory() {
        final Optional<HostInfo.Volume> volume =
                host.volume(SHARED_MEMORY).filter(v -> v.type().equals("tmpfs"));
        final long recommended = server ? 2 * GIB : 256 * MIB;
        final long minimum = server ? GIB : 32 * MIB;
        final long usable = volume.map(HostInfo.Volume::usableBytes).orElse(0L);
        final Health health = usable < minimum ? Health.FAIL : usable < recommended ? Health.WARN : Health.OK;
        return Finding.of(
                "shared-memory",
                health,
                "/dev/shm total=" + volume.map(HostInfo.Volume::totalBytes).orElse(0L) + " free=" + usable + " wanted="
                        + recommended,
                "each media driver keeps three term buffers per stream there, and crashes with SIGBUS if"
                        + " it fills up; containers often get only 64 MiB",
                "mount -o remount,size=" + Math.max(2, 2 * recommended / GIB) + "g /dev/shm");
    }

    Finding socketBuffers() {
        final long receive = SystemUtil.parseSize("so_rcvbuf", settings.get("aeron.socket.so_rcvbuf"));
        final long send = SystemUtil.parseSize("so_sndbuf", settings.get("aeron.socket.so_sndbuf"));
        final long receiveMax = limit("/proc/sys/net/core/rmem_max");
        final long sendMax = limit("/proc/sys/net/core/wmem_max");
        return Finding.of(
                "socket-buffers",
                receiveMax < receive || sendMax < send ? Health.FAIL : Health.OK,
                "net.core.rmem_max=" + receiveMax + " wanted=" + receive + " net.core.wmem_max=" + sendMax + " wanted="
                        + send,
                "the media driver refuses a stream whose window exceeds the socket buffer;"
                        + " small buffers also drop packets in bursts, causing retransmissions",
                "sysctl -w net.core.rmem_max=" + receive + " net.core.wmem_max=" + send);
    }

    private long limit(final String path) {
        return host.text(path)
                .filter(text -> text.matches("\\d+"))
                .map(Long::parseLong)
                .orElse(0L);
    }

    Finding journal(final Path directory) {
        final Optional<HostInfo.Volume> volume = host.volume(directory);
        final String type = volume.map(HostInfo.Volume::type).orElse("unknown");
        final long usable = volume.map(HostInfo.Volume::usableBytes).orElse(0L);
        final long segment = SystemUtil.parseSize("journal.segment.length", settings.get("journal.segment.length"));
        final long minimum = 4 * segment;
        final boolean network = NETWORK.contains(type);
        final boolean isVolatile = MEMORY_ONLY.contains(type);
        final Health health;
        if (network || usable < minimum) {
            health = Health.FAIL;
        } else {
            health = isVolatile || usable < 10 * minimum ? Health.WARN : Health.OK;
        }
        final String found = "directory=" + directory + " type=" + type + " free=" + usable + " least=" + minimum;
        if (health != Health.FAIL && COPY_ON_WRITE.contains(type)) {
            return Finding.of(
                    "journal",
                    Health.WARN,
                    found,
                    "a copy-on-write file system can need new space to write to preallocated files, so a full disk may"
                            + " stop the gateway; on btrfs the journal turns copy-on-write off, but a snapshot undoes that",
                    "start the server with --dir DIRECTORY_ON_EXT4_OR_XFS");
        }
        return Finding.of(
                "journal",
                health,
                found,
                "the journal needs a local, persistent file system for its locks, memory mapping and"
                        + " syncs; writes are refused when the disk is full",
                network || isVolatile
                        ? "start the server with --dir /var/lib/fencegate"
                        : "start the server with --dir DIRECTORY_ON_A_LARGER_VOLUME");
    }
}
