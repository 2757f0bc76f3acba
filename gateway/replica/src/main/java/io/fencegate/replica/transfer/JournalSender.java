package io.fencegate.replica.transfer;

import io.fencegate.journal.backup.LiveCopy;
import io.fencegate.journal.backup.LiveCopy.SourceFile;
import io.fencegate.journal.chain.ChainFiles;
import io.fencegate.journal.disk.FileBytes;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.queue.SegmentLocator;
import io.fencegate.transport.link.Link;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.agrona.BitUtil;
import org.agrona.collections.IntArrayList;

/** Sends a {@link LiveCopy} of a journal while it is being written, checkpointed and trimmed. */
final class JournalSender implements LiveCopy.Target {
    private static final int DOCUMENT_LENGTH_MASK = 0x3FFF_FFFF;

    private final ByteBuffer chunk = ByteBuffer.allocate(Transfer.CHUNK_LENGTH);
    private final JournalDirectory journal;
    private final Link link;
    private final DataInputStream in;
    private final DataOutputStream out;
    private final LiveCopy copy;

    /** The checksums of the chunks of the segment that was open in the last pass. Null if there are no passes. */
    private IntArrayList sentChunks;

    private String sentSegment = "";
    private boolean isChainWanted;

    /** The offset of the terminator in the file being sent, if the gateway may have appended there since. */
    private long zerosFrom;

    JournalSender(final Path directory, final Link link) {
        journal = new JournalDirectory(directory);
        this.link = link;
        in = link.in();
        out = link.out();
        copy = new LiveCopy(journal.root(), this);
    }

    /** Sends a pass whenever the receiver asks for one. */
    void sendPasses(final Donor donor) throws IOException {
        sentChunks = new IntArrayList();
        for (int request = in.read(); request > 0; request = in.read()) {
            link.requireCurrent();
            Transfer.write(donor.retiredEnd(), out);
            send(donor, request);
        }
    }

    /** Sends the files that the receiver has asked for with the byte {@code request}. */
    void send(final Donor donor, final int request) throws IOException {
        isChainWanted = request >= Transfer.WITH_CHAIN;
        copy.run(() -> endOf(donor));
        final Path origin = journal.writerOrigin();
        if (Files.exists(origin)) {
            try (FileChannel channel = FileChannel.open(origin)) {
                copy(new SourceFile(origin.getFileName().toString(), channel, new byte[0]), Long.MAX_VALUE);
            }
        }
        out.writeUTF("");
        out.flush();
    }

    @Override
    public void copy(final SourceFile file, final long end) throws IOException {
        if (!Transfer.FILE_NAME.matcher(file.name()).matches()
                || !isChainWanted && file.name().matches(ChainFiles.NAMES)) {
            return;
        }
        final long length = file.length(end);
        zerosFrom = file.name().endsWith(JournalDirectory.QUEUE_FILE) ? end : Long.MAX_VALUE;
        out.writeUTF(file.name());
        out.writeLong(length);
        out.flush();
        final long checksum = in.readLong();
        final boolean isNeeded = checksum == Transfer.NO_FILE || checksum != checksum(file, length);
        out.writeBoolean(isNeeded);
        if (isNeeded) {
            sendChunks(file, length);
        }
    }

    @Override
    public void discard(final String name) throws IOException {
        // Otherwise the receiver keeps it. Readers ignore superseded files, and its next checkpoint or retention
        // removes them.
        if (sentChunks != null) {
            out.writeUTF(Transfer.DISCARD + name);
        }
    }

    private void sendChunks(final SourceFile file, final long length) throws IOException {
        final IntArrayList sent = file.name().equals(sentSegment) ? sentChunks : new IntArrayList();
        final IntArrayList checksums = new IntArrayList();
        int count;
        for (long offset = 0; (count = readChunk(file, offset, length)) > 0; offset += count) {
            final int index = checksums.size();
            final CRC32C crc = new CRC32C();
            crc.update(chunk.array(), 0, count);
            checksums.addInt((int) crc.getValue());
            // The last chunk of a pass may be short, and so is never kept.
            if (index < sent.size() - 1 && sent.getInt(index) == checksums.getInt(index)) {
                out.writeInt(-count);
            } else {
                out.writeInt(count);
                out.write(chunk.array(), 0, count);
            }
        }
        out.writeInt(0);
        if (sentChunks != null && zerosFrom != Long.MAX_VALUE) {
            sentSegment = file.name();
            sentChunks = checksums;
        }
    }

    private long checksum(final SourceFile file, final long length) throws IOException {
        final CRC32C crc = new CRC32C();
        int count;
        for (long offset = 0; (count = readChunk(file, offset, length)) > 0; offset += count) {
            crc.update(chunk.array(), 0, count);
        }
        return crc.getValue();
    }

    /** A segment may get shorter meanwhile, when its unused space is released. */
    private int readChunk(final SourceFile file, final long offset, final long length) throws IOException {
        chunk.clear().limit((int) Math.min(length - offset, chunk.capacity()));
        final int count = FileBytes.fill(chunk, file.channel(), offset);
        if (offset + count > zerosFrom) {
            Arrays.fill(chunk.array(), (int) Math.max(0, zerosFrom - offset), count, (byte) 0);
        }
        if (offset == 0) {
            chunk.clear().put(file.head());
        }
        return count;
    }

    private LiveCopy.End endOf(final Donor donor) throws IOException {
        final long locator = donor.lastLocator();
        final int segment = SegmentLocator.segment(locator);
        final long offset = SegmentLocator.offset(locator);
        try (FileChannel file = FileChannel.open(journal.segmentFile(donor.generation(), segment))) {
            final ByteBuffer header = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
            FileBytes.fill(header, file, offset);
            final int length = BitUtil.align(header.getInt(0) & DOCUMENT_LENGTH_MASK, Integer.BYTES);
            return new LiveCopy.End(donor.position(), donor.generation(), segment, offset + Integer.BYTES + length);
        } catch (final NoSuchFileException removed) {
            return null;
        }
    }
}
