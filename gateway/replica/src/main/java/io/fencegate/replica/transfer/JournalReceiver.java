package io.fencegate.replica.transfer;

import io.fencegate.core.grant.Partition;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.kept.KeptDirectory;
import io.fencegate.replica.state.LogPoint;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.SyncFailedException;
import java.net.InetSocketAddress;
import java.net.Socket;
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

    private final Socket socket = new Socket();
    private DataInputStream in;
    private DataOutputStream out;

    /** A peer's first response: its last position, {@link Transfer#NO_JOURNAL} or {@link Transfer#UNAVAILABLE}. */
    record Greeting(long position, boolean isLeader) {
        static final Greeting UNREACHABLE = new Greeting(Transfer.UNAVAILABLE, false);
    }

    Greeting connect(final InetSocketAddress peer, final long clusterId) throws IOException {
        request(peer, Transfer.MAGIC, clusterId);
        return new Greeting(in.readLong(), in.readBoolean());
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
        return new LogPoint(in.readLong(), in.readLong(), in.readInt());
    }

    /** Makes the directory a synced copy of the peer's journal. Files that it already has are not sent again. */
    void copyTo(final Path directory) throws IOException {
        socket.setSoTimeout(Transfer.READ_TIMEOUT_MS);
        out.writeBoolean(true);
        final Set<Path> received = new HashSet<>(Set.of(directory));
        for (String name = in.readUTF(); !name.isEmpty(); name = in.readUTF()) {
            if (!Transfer.FILE_NAME.matcher(name).matches()) {
                throw new IOException("the peer sent a file that is no part of a journal");
            }
            final Path file = directory.resolve(name);
            receive(file, in.readLong());
            for (Path path = file; !path.equals(directory); path = path.getParent()) {
                received.add(path);
            }
        }
        keepOnly(directory, received);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    private void request(final InetSocketAddress peer, final int magic, final long clusterId) throws IOException {
        socket.connect(new InetSocketAddress(peer.getHostString(), peer.getPort()), CONNECT_TIMEOUT_MS);
        socket.setSoTimeout(Transfer.RESPONSE_TIMEOUT_MS);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        out = new DataOutputStream(socket.getOutputStream());
        out.writeInt(magic);
        out.writeLong(clusterId);
    }

    private void receive(final Path file, final long length) throws IOException {
        // A list of kept files ends with its own CRC, which gives all lists the same checksum.
        final boolean mayBeEqual =
                !KeptDirectory.isList(file) && Files.isRegularFile(file) && Files.size(file) == length;
        out.writeLong(mayBeEqual ? Transfer.checksum(file, length) : Transfer.NO_FILE);
        final boolean isSent = in.readBoolean();
        Files.createDirectories(file.getParent());
        try (FileOutputStream bytes = new FileOutputStream(file.toFile(), !isSent)) {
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

    private void receiveChunks(final FileOutputStream bytes) throws IOException {
        final byte[] chunk = new byte[Transfer.CHUNK_LENGTH];
        for (int count = in.readInt(); count != 0; count = in.readInt()) {
            if (count < 0 || count > chunk.length) {
                throw new IOException("the peer sent an invalid chunk: length=" + count);
            }
            in.readFully(chunk, 0, count);
            bytes.write(chunk, 0, count);
        }
    }

    private static void keepOnly(final Path directory, final Set<Path> received) throws IOException {
        final List<Path> childrenFirst;
        try (Stream<Path> paths = Files.walk(directory)) {
            childrenFirst = paths.sorted(Comparator.reverseOrder()).toList();
        }
        for (final Path path : childrenFirst) {
            if (!received.contains(path)) {
                Files.delete(path);
            } else if (Files.isDirectory(path)) {
                JournalDirectory.sync(path);
            }
        }
    }
}
