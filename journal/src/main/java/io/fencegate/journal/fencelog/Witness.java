package io.fencegate.journal.fencelog;

import io.fencegate.codecs.internal.Buffers;
import io.fencegate.journal.disk.FileSystemKind;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.CeilingRecovery;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Set;
import java.util.UUID;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A file in shared memory that holds the end of the fence log at the last open that was acknowledged without a sync.
 * It outlives the process, and has no older copy on a disk: it is either current or gone. A start that recovers the
 * fence log up to that offset has therefore lost no acknowledged fence, whatever happened to the file system. The boot
 * ID alone would not show that, because a remount or a failed write-back loses pages too.
 *
 * <pre>
 *  0 journalId   8 the kernel's boot ID   24 offset   32 the journal's real path
 * </pre>
 *
 * <p>{@link #store} belongs to the event loop, and does not allocate.
 */
final class Witness implements AutoCloseable {
    private static final String PREFIX = "fencegate-witness-";
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");
    private static final int OFFSET_AT = 24;
    private static final int LENGTH = 32;

    private final Path path;
    private final MappedByteBuffer mapping;
    private final UnsafeBuffer buffer;

    private Witness(final Path path, final MappedByteBuffer mapping) {
        this.path = path;
        this.mapping = mapping;
        buffer = new UnsafeBuffer(mapping);
    }

    /**
     * Creates a witness with a name that was never used, in a directory that must be on a tmpfs. Deletes the journal's
     * earlier ones there, which an interrupted start or a restore may have left.
     */
    static Witness create(final Path directory, final JournalDirectory journal, final long journalId)
            throws IOException {
        final FileSystemKind kind = FileSystemKind.below(directory);
        if (!kind.isMemory()) {
            throw new IOException("the shared-memory directory is not on a tmpfs: dir=" + directory + " type=" + kind);
        }
        final String prefix = PREFIX + HexFormat.of().toHexDigits(journalId) + '-';
        final String[] earlier = directory.toFile().list((parent, name) -> name.startsWith(prefix));
        for (final String name : earlier == null ? new String[0] : earlier) {
            delete(directory.resolve(name), journal);
        }
        final byte[] journalPath = pathOf(journal);
        final ByteBuffer content = ByteBuffer.allocate(LENGTH + journalPath.length);
        content.put(header(journalId)).put(journalPath).flip();
        final String unique = HexFormat.of().toHexDigits(new SecureRandom().nextLong());
        final Path path = directory.toAbsolutePath().resolve(prefix + unique);
        try (FileChannel channel = FileChannel.open(
                path,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
            // Writing allocates the page, so that a store to the mapping cannot fault.
            Buffers.write(content, channel);
            return new Witness(path, channel.map(FileChannel.MapMode.READ_WRITE, 0, LENGTH));
        } catch (final IOException e) {
            path.toFile().delete();
            throw e;
        }
    }

    /** Returns the offset in an earlier process's witness, if it has one. Anyone else's file counts as missing. */
    static long read(final Path path, final long journalId, final UserPrincipal owner) {
        try {
            if (!Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)
                    || !Files.getOwner(path, LinkOption.NOFOLLOW_LINKS).equals(owner)
                    || Files.size(path) < LENGTH) {
                return CeilingRecovery.NO_WITNESS;
            }
            final ByteBuffer found = ByteBuffer.wrap(Files.readAllBytes(path)).order(ByteOrder.nativeOrder());
            return found.slice(0, OFFSET_AT).equals(header(journalId).limit(OFFSET_AT))
                    ? found.getLong(OFFSET_AT)
                    : CeilingRecovery.NO_WITNESS;
        } catch (final IOException unreadable) {
            return CeilingRecovery.NO_WITNESS;
        }
    }

    private static ByteBuffer header(final long journalId) throws IOException {
        final UUID boot;
        try {
            boot = UUID.fromString(Files.readString(BOOT_ID).strip());
        } catch (final IllegalArgumentException malformed) {
            throw new IOException("the boot ID is malformed: file=" + BOOT_ID, malformed);
        }
        return ByteBuffer.allocate(LENGTH)
                .order(ByteOrder.nativeOrder())
                .putLong(journalId)
                .putLong(boot.getMostSignificantBits())
                .putLong(boot.getLeastSignificantBits())
                .clear();
    }

    private static byte[] pathOf(final JournalDirectory journal) throws IOException {
        return journal.root().toRealPath().toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Deletes a witness, if it is that directory's. A copy of a journal names the one that its original needs. */
    static void delete(final Path path, final JournalDirectory journal) {
        try {
            final byte[] journalPath = pathOf(journal);
            final int end = LENGTH + journalPath.length;
            if (path.toFile().getName().startsWith(PREFIX)
                    && Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)
                    && Files.size(path) == end
                    && Arrays.equals(journalPath, Arrays.copyOfRange(Files.readAllBytes(path), LENGTH, end))) {
                Files.delete(path);
            }
        } catch (final IOException unusable) {
            // One that stays is harmless, and takes one page until the next reboot.
        }
    }

    Path path() {
        return path;
    }

    void store(final long offset) {
        buffer.putLongVolatile(OFFSET_AT, offset);
    }

    /** Unmaps the file, and leaves it in place. */
    @Override
    public void close() {
        BufferUtil.free(mapping);
    }
}
