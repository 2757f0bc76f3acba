package io.fencegate.replica.transfer;

import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.core.grant.Partition;
import io.fencegate.journal.kept.KeptDirectory;
import io.fencegate.replica.state.LogPoint;
import io.fencegate.transport.link.Link;
import io.fencegate.transport.link.Sealing;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.SyncFailedException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** One connection to a peer's {@link JournalServer}. Another thread may close it. */
final class JournalReceiver implements AutoCloseable {
    private static final int CONNECT_TIMEOUT_MS = 1000;

    private final Link link;
    private final Set<Path> received = new HashSet<>();
    private DataInputStream in;
    private DataOutputStream out;

    /** A peer's first response: its last position, {@link Transfer#NO_JOURNAL} or {@link Transfer#UNAVAILABLE}. */
    record Greeting(long position, boolean isLeader) {
        static final Greeting UNREACHABLE = new Greeting(Transfer.UNAVAILABLE, false);
    }

    JournalReceiver(final Sealing sealing) {
        link = new Link(sealing);
    }

    Greeting connect(final InetSocketAddress peer, final long clusterId) throws IOException {
        request(peer, Transfer.MAGIC, clusterId);
        final Greeting greeting = new Greeting(in.readLong(), in.readBoolean());
        // Only a member of this cluster responds.
        link.followPeersSealing();
        return greeting;
    }

    Partition queryPartition(final InetSocketAddress peer, final long clusterId) throws IOException {
        request(peer, Transfer.PARTITION_QUERY, clusterId);
        try {
            return new Partition(in.readInt(), in.readInt());
        } catch (final IllegalArgumentException invalid) {
            throw new IOException("the peer sent an invalid partition", invalid);
        }
    }

    LogPoint queryEnd(final InetSocketAddress peer, final long clusterId) throws IOException {
        request(peer, Transfer.END_QUERY, clusterId);
        return Transfer.readPoint(in);
    }

    void connectForPasses(final InetSocketAddress peer, final long clusterId) throws IOException {
        request(peer, Transfer.PASSES_MAGIC, clusterId);
    }

    /** Brings the directory up to date. Returns the end of the peer's log if that was retired before, and else zeros. */
    LogPoint pass(final Path directory) throws IOException {
        link.timeoutMs(Transfer.READ_TIMEOUT_MS);
        out.writeByte(Transfer.WITH_CHAIN);
        out.flush();
        final LogPoint end = Transfer.readPoint(in);
        link.followPeersSealing();
        receiveFiles(directory);
        return end;
    }

    /** Makes the directory a synced copy of the peer's journal. Files that it already has are not sent again. */
    void copyTo(final Path directory) throws IOException {
        link.timeoutMs(Transfer.READ_TIMEOUT_MS);
        out.writeByte(Transfer.WITH_CHAIN);
        out.flush();
        receiveFiles(directory);
    }

    private void receiveFiles(final Path directory) throws IOException {
        final Set<Path> changed = new HashSet<>();
        for (String name = in.readUTF(); !name.isEmpty(); name = in.readUTF()) {
            if (name.startsWith(Transfer.DISCARD)) {
                received.remove(directory.resolve(name.substring(Transfer.DISCARD.length())));
                continue;
            }
            if (!Transfer.FILE_NAME.matcher(name).matches()) {
                throw new IOException("the peer sent a file that is no part of a journal");
            }
            final Path file = directory.resolve(name);
            receive(file, in.readLong());
            received.add(file);
            addParents(file, directory, changed);
        }
        deleteOthers(directory, changed);
        for (final Path path : changed) {
            if (Files.isDirectory(path)) {
                SyncedFile.sync(path);
            }
        }
    }

    @Override
    public void close() {
        link.close();
    }

    private void request(final InetSocketAddress peer, final int magic, final long clusterId) throws IOException {
        final String purpose = magic == Transfer.END_QUERY ? Peers.QUERY_PURPOSE : Transfer.PURPOSE;
        link.connect(peer, purpose, CONNECT_TIMEOUT_MS, Transfer.RESPONSE_TIMEOUT_MS);
        in = link.in();
        out = link.out();
        out.writeInt(magic);
        out.writeLong(clusterId);
        out.flush();
    }

    private void receive(final Path file, final long length) throws IOException {
        // A list of kept files ends with its own CRC, which gives all lists the same checksum.
        final boolean mayBeEqual =
                !KeptDirectory.isList(file) && Files.isRegularFile(file) && Files.size(file) == length;
        out.writeLong(mayBeEqual ? Transfer.checksum(file, length) : Transfer.NO_FILE);
        out.flush();
        final boolean isSent = in.readBoolean();
        Files.createDirectories(file.getParent());
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            if (isSent) {
                receiveChunks(bytes);
            }
            bytes.getFD().sync();
        } catch (final SyncFailedException failed) {
            // The page cache may hold what the disk lacks, so the next attempt must not find the file equal.
            Files.delete(file);
            throw failed;
        }
    }

    private void receiveChunks(final RandomAccessFile bytes) throws IOException {
        final byte[] chunk = new byte[Transfer.CHUNK_LENGTH];
        for (int count = in.readInt(); count != 0; count = in.readInt()) {
            if (count > chunk.length || bytes.getFilePointer() - count > bytes.length()) {
                throw new IOException("the peer sent an invalid chunk: length=" + count);
            }
            if (count < 0) {
                bytes.seek(bytes.getFilePointer() - count);
            } else {
                in.readFully(chunk, 0, count);
                bytes.write(chunk, 0, count);
            }
        }
        if (bytes.length() > bytes.getFilePointer()) {
            bytes.setLength(bytes.getFilePointer());
        }
    }

    private static void addParents(final Path file, final Path directory, final Set<Path> parents) {
        for (Path path = file.getParent(); path != null && path.startsWith(directory); path = path.getParent()) {
            parents.add(path);
        }
    }

    private void deleteOthers(final Path directory, final Set<Path> changed) throws IOException {
        final Set<Path> kept = new HashSet<>(received);
        received.forEach(file -> addParents(file, directory, kept));
        final List<Path> childrenFirst;
        try (Stream<Path> paths = Files.walk(directory)) {
            childrenFirst = paths.sorted(Comparator.reverseOrder()).toList();
        }
        for (final Path path : childrenFirst) {
            if (!kept.contains(path) && !path.equals(directory)) {
                Files.delete(path);
                changed.add(path.getParent());
            }
        }
    }
}
