package io.fencegate.cluster.membership;

import io.fencegate.cluster.integrity.CorruptFileException;
import io.fencegate.codecs.internal.Buffers;
import io.fencegate.codecs.internal.SyncedFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The state with which the log of a resized cluster begins: the final snapshot of the epoch before. Each founder stores
 * it in {@code cluster/origin}, behind its CRC-32C. A member that has copied the log has a later snapshot instead.
 *
 * <p>Methods throw {@link UncheckedIOException}.
 */
public final class Origin {
    private static final String FILE_NAME = "origin";

    private Origin() {}

    /**
     * Makes an unused directory that of a founder, which votes without having copied a log. Call it at most once for each
     * member of an epoch, unless the earlier directory has never run.
     *
     * @param cluster the node's directory {@code cluster/}
     * @param founders an ID other than 0 for each member, the same on all of them
     */
    public static Membership found(
            final Path cluster, final int memberId, final List<Long> founders, final byte[] state) {
        final Path file = cluster.resolve(FILE_NAME);
        try {
            final ByteBuffer content = ByteBuffer.allocate(Integer.BYTES + state.length);
            SyncedFile.replaceWithDirectory(
                    file, content.putInt(checksum(state)).put(state).array());
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write the state of the last epoch: file=" + file, e);
        }
        final Membership membership =
                new Membership(memberId, founders.size(), DirectoryState.MEMBER, founders.get(memberId), founders);
        membership.writeFounder(cluster);
        return membership;
    }

    /**
     * Returns the state, if the directory is a founder's.
     *
     * @throws CorruptFileException if it is damaged
     */
    public static Optional<byte[]> read(final Path cluster) {
        final Path file = cluster.resolve(FILE_NAME);
        final byte[] content;
        try {
            content = Files.readAllBytes(file);
        } catch (final NoSuchFileException none) {
            return Optional.empty();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read the state of the last epoch: file=" + file, e);
        }
        final byte[] state = Arrays.copyOfRange(content, Math.min(Integer.BYTES, content.length), content.length);
        if (state.length == 0 || ByteBuffer.wrap(content).getInt() != checksum(state)) {
            throw new CorruptFileException(file, "checksum mismatch");
        }
        return Optional.of(state);
    }

    /**
     * Returns the state of a node that starts without a snapshot; empty if its log begins with nothing.
     *
     * @throws CorruptFileException if it is damaged or missing
     */
    public static Optional<byte[]> require(final Path cluster, final int epoch) {
        final Optional<byte[]> state = read(cluster);
        if (state.isEmpty() && epoch > 0) {
            throw new CorruptFileException(cluster.resolve(FILE_NAME), "missing");
        }
        return state;
    }

    private static int checksum(final byte[] state) {
        return Buffers.crc(ByteBuffer.wrap(state));
    }
}
