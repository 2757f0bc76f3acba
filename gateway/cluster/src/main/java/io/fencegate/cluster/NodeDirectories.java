package io.fencegate.cluster;

import io.aeron.CncFileDescriptor;
import io.aeron.cluster.RecordingLog;
import io.fencegate.cluster.aeron.files.DirectoryCheck;
import io.fencegate.cluster.aeron.files.FirstStart;
import io.fencegate.cluster.aeron.files.MetadataCopy;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.cluster.integrity.CommitMark;
import io.fencegate.cluster.integrity.CorruptFileException;
import io.fencegate.cluster.integrity.DamagedDirectoryException;
import io.fencegate.cluster.membership.DirectoryState;
import io.fencegate.cluster.membership.LogPositions;
import io.fencegate.cluster.membership.Membership;
import io.fencegate.cluster.membership.RollbackMark;
import io.fencegate.cluster.progress.ProgressTracker;
import io.fencegate.codecs.internal.FileTree;
import io.fencegate.codecs.internal.PrivateDirectory;
import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.transport.heartbeat.Heartbeat;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.BufferUtil;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;

/**
 * A node's directories, locked exclusively while it runs. The lock ends with the process, and stale Aeron mark files
 * are removed, so a node that was killed can restart at once.
 * <pre>
 *   directory/node.lock   the lock
 *            /archive/    the log and the snapshots
 *            /cluster/    the last vote, the recording log, the membership, the progress and the marks of rollbacks
 *            /run/        mark files and error logs of the running process; the metadata copy and commit mark
 *            /raft-aside/ the last archive/, cluster/ and run/ that were set aside
 *   aeronDirectory/       the media driver's buffers
 * </pre>
 *
 * <p>Not thread-safe.
 */
final class NodeDirectories implements AutoCloseable {
    /** Three intervals of Aeron's default heartbeat, and sixty of a node's. */
    private static final long DRIVER_SILENCE_MS = 3_000;

    /** The names in a media driver's directory, of which a killed process can leave any. */
    private static final Pattern DRIVER_FILE = Pattern.compile(
            "publications|images|loss-report\\.dat|fencegate-gateway-errors\\.dat|[-\\w]+\\.(sock|wake)");

    private final Path directory;
    private final FileChannel lockFile;
    private Membership membership;
    private MetadataCopy metadataCopy;
    private CommitMark commitMark;

    private NodeDirectories(final Path directory, final FileChannel lockFile) {
        this.directory = directory;
        this.lockFile = lockFile;
    }

    /**
     * Creates, locks and verifies a node's directories.
     *
     * @throws DirectoryInUseException if another process, or another node in this one, is using them
     * @throws IllegalArgumentException if they belong to another member, or are incomplete or corrupt
     * @throws UncheckedIOException if they cannot be created or read
     */
    static NodeDirectories open(final NodeConfig config) {
        final Path directory = config.storage().directory();
        FileChannel lockFile = null;
        try {
            Files.createDirectories(directory);
            PrivateDirectory.restrict(directory);
            lockFile = openLockFile(directory);
            lock(lockFile, directory);
            checkAeronDirectory(config.storage().aeronDirectory());
            final NodeDirectories directories = new NodeDirectories(directory, lockFile);

            directories.membership = directories.loadMembership(
                    config.role().name(), config.memberId(), config.members().size());
            directories.verify(config.storage().fileSyncLevel() > 0);
            return directories;
        } catch (final IOException e) {
            CloseHelper.quietClose(lockFile);
            throw new UncheckedIOException("cannot use the node directory: directory=" + directory, e);
        } catch (final RuntimeException e) {
            CloseHelper.quietClose(lockFile);
            throw e;
        }
    }

    /**
     * Bootstraps the membership of a cluster whose nodes are all in this process, if none of them has a log yet.
     *
     * @param all the directories of all its nodes
     * @return whether all belong to one cluster and none was rolled back, so that the nodes may vote without a status exchange
     */
    static boolean confirmMembership(final List<NodeDirectories> all) {
        if (all.stream().allMatch(node -> node.membership.state() == DirectoryState.EMPTY && !node.isRolledBack())) {
            final List<Long> initialIncarnations =
                    all.stream().map(node -> node.membership.incarnation()).toList();
            all.forEach(node -> node.storeMembership(node.membership.with(DirectoryState.MEMBER, initialIncarnations)));
        }
        final List<Long> initialIncarnations = all.get(0).membership.initialIncarnations();
        final boolean isOneCluster = all.stream()
                .allMatch(node -> node.membership.state() == DirectoryState.MEMBER
                        && node.membership.initialIncarnations().equals(initialIncarnations));
        if (isOneCluster) {
            ProgressTracker.markRolledBack(
                    all.stream().map(node -> node.cluster().toPath()).toList());
        }
        return isOneCluster && all.stream().noneMatch(NodeDirectories::isRolledBack);
    }

    /** Implements {@link ClusterNode#setAside}. */
    static Path setAside(final Path directory) {
        final Path aside = directory.resolve("raft-aside");
        try (FileChannel lockFile = openLockFile(directory)) {
            lock(lockFile, directory);
            FileTree.delete(aside);
            Files.createDirectories(aside);
            // The membership file moves first, so that what a crash leaves is never mistaken for a member's directory.
            for (final String name : List.of("cluster", "archive", "run")) {
                if (Files.exists(directory.resolve(name))) {
                    Files.move(directory.resolve(name), aside.resolve(name), StandardCopyOption.ATOMIC_MOVE);
                }
            }
            SyncedFile.sync(directory);
            return aside;
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot set the Raft directory aside: directory=" + directory, e);
        }
    }

    File archive() {
        return directory.resolve("archive").toFile();
    }

    File cluster() {
        return directory.resolve("cluster").toFile();
    }

    File run() {
        return directory.resolve("run").toFile();
    }

    @Override
    public void close() {
        CloseHelper.close(lockFile);
    }

    /**
     * Records what the next start checks the files against. Call it only after the consensus module has created them.
     *
     * @param clockMs the node's clock, or empty once the consensus module has stopped
     */
    void recordProgress(final LogPositions log, final Optional<LongSupplier> clockMs) {
        try {
            commitMark.update(Math.min(log.committed(), log.end()));
            if (clockMs.isPresent()) {
                metadataCopy.update(log.end(), clockMs.get());
            } else {
                metadataCopy.update(log.end());
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot record the node's progress: directory=" + run(), e);
        }
    }

    /**
     * The metadata copy and commit mark are in run/ because older releases empty it, so a rollback leaves no stale
     * ones.
     */
    private void verify(final boolean isSynced) throws IOException {
        final Path run = Files.createDirectories(run().toPath());
        FirstStart.discardUnfinishedFiles(archive().toPath(), cluster().toPath(), run);
        final boolean isMember = membership.state() == DirectoryState.MEMBER;
        if (isMember) {
            DirectoryCheck.verify(archive().toPath(), cluster().toPath(), run);
        }
        final Set<String> kept = isMember ? Set.of(MetadataCopy.FILE_NAME, CommitMark.FILE_NAME) : Set.of();
        try (Stream<Path> files = Files.list(run)) {
            files.map(Path::toFile)
                    .filter(file -> !kept.contains(file.getName()))
                    .forEach(file -> FileTree.tryDelete(file.toPath()));
        }
        metadataCopy = new MetadataCopy(cluster().toPath(), run);
        commitMark = new CommitMark(run, isSynced);
    }

    /** Reads or creates the membership file and checks it against this node. Discards an unfinished log copy. */
    private Membership loadMembership(final String role, final int memberId, final int members) {
        final Membership found = Membership.read(cluster().toPath());
        final boolean hasLog = new File(cluster(), RecordingLog.RECORDING_LOG_FILE_NAME).length() > 0;
        final boolean hasArchive = new File(archive(), "archive.catalog").exists();
        if (found == null) {
            return createMembership(memberId, members, hasLog, hasArchive);
        }
        if (found.memberId() == memberId && found.members() != members && members > 1 && isUnused(found, hasLog)) {
            // It started while the size was set wrongly. A cluster of one would bootstrap, and so stays refused.
            FileTree.tryDelete(archive().toPath());
            FileTree.tryDelete(cluster().toPath());
            return storeMembership(Membership.empty(memberId, members));
        }
        if (found.memberId() != memberId || found.members() != members) {
            throw new IllegalArgumentException("the directory belongs to another member: directory=" + directory
                    + " is member " + found.memberId() + " of " + found.members() + ", but this node is member "
                    + memberId + " of " + members + "; check --node, --dir and " + role + ".members"
                    + (found.members() == members
                            ? ""
                            : ". A cluster keeps its size, so list " + found.members() + " again"));
        }
        if (found.state() == DirectoryState.SEEDING && !isRolledBack()) {
            FileTree.tryDelete(archive().toPath());
            FileTree.tryDelete(cluster().toPath());
            return storeMembership(found.with(DirectoryState.EMPTY, Membership.noIncarnations(members)));
        }
        if (hasLog && !archive().exists()) {
            throw new DamagedDirectoryException("archive/ is missing, but cluster/ lists recordings: directory="
                    + directory + "; restore archive/, or move the directory away so that the node copies the log"
                    + " from the other members");
        }
        return found;
    }

    private boolean isUnused(final Membership found, final boolean hasLog) {
        return found.state() == DirectoryState.EMPTY && !hasLog && !isRolledBack();
    }

    private boolean isRolledBack() {
        return RollbackMark.exists(cluster().toPath());
    }

    private Membership createMembership(
            final int memberId, final int members, final boolean hasLog, final boolean hasArchive) {
        if (!hasLog && hasArchive) {
            throw new DamagedDirectoryException("archive/ has recordings, but cluster/ has no recording log: directory="
                    + directory + "; restore cluster/, or move the directory away so that the node copies the log"
                    + " from the other members");
        }
        if (hasLog && new File(run(), MetadataCopy.FILE_NAME).exists()) {
            throw new CorruptFileException(cluster().toPath().resolve(Membership.FILE_NAME), "missing");
        }
        final Membership empty = Membership.empty(memberId, members);
        return storeMembership(hasLog ? empty.with(DirectoryState.MEMBER, empty.initialIncarnations()) : empty);
    }

    private Membership storeMembership(final Membership updated) {
        updated.write(cluster().toPath());
        membership = updated;
        return updated;
    }

    private static FileChannel openLockFile(final Path directory) throws IOException {
        return FileChannel.open(directory.resolve("node.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    private static void lock(final FileChannel lockFile, final Path directory) throws IOException {
        FileLock lock = null;
        try {
            lock = lockFile.tryLock();
        } catch (final OverlappingFileLockException e) {
            throw new DirectoryInUseException(
                    "the directory is in use by another node in this process: directory=" + directory);
        }
        if (lock == null) {
            throw new DirectoryInUseException("the directory is in use by another process: directory=" + directory);
        }
    }

    private static void checkAeronDirectory(final Path aeronDirectory) {
        final File directory = aeronDirectory.toFile();
        final String[] names = directory.list();
        if (names == null || names.length == 0) {
            return;
        }
        final File cncFile = new File(directory, CncFileDescriptor.CNC_FILE);
        if (!cncFile.exists() && !Stream.of(names).allMatch(DRIVER_FILE.asMatchPredicate())) {
            throw new IllegalArgumentException(
                    "aeronDirectory contains unrelated files and would be emptied at start-up: aeronDirectory="
                            + aeronDirectory + "; choose an empty directory");
        }
        if (cncFile.length() > CncFileDescriptor.META_DATA_LENGTH) {
            checkNoActiveDriver(aeronDirectory, cncFile);
        }
    }

    private static void checkNoActiveDriver(final Path aeronDirectory, final File cncFile) {
        final MappedByteBuffer cnc = IoUtil.mapExistingFile(cncFile, "CnC file");
        try {
            final long pid = CncFileDescriptor.pid(CncFileDescriptor.createMetaDataBuffer(cnc));
            final boolean isProcessAlive = ProcessHandle.of(pid).isPresent();
            if (isProcessAlive && Heartbeat.advances(aeronDirectory, DRIVER_SILENCE_MS)) {
                throw new DirectoryInUseException("the directory is in use by another media driver: aeronDirectory="
                        + aeronDirectory + " pid=" + pid);
            }
        } finally {
            BufferUtil.free(cnc);
        }
    }
}
