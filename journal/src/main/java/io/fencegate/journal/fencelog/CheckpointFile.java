package io.fencegate.journal.fencelog;

import static io.fencegate.journal.fencelog.FenceLogDescriptor.HEADER_OFFSET;
import static io.fencegate.journal.fencelog.FenceLogDescriptor.align;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.internal.Buffers;
import io.fencegate.codecs.journal.CheckpointDecoder;
import io.fencegate.codecs.journal.MessageHeaderDecoder;
import io.fencegate.codecs.journal.NameEncodingDecoder;
import io.fencegate.codecs.journal.ResourceEntryDecoder;
import io.fencegate.journal.disk.Background;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Reads a checkpoint file sequentially, or writes a complete one.
 *
 * <p>Not thread-safe.
 */
final class CheckpointFile implements AutoCloseable {
    /** A temporary file is private to its owner by default, but every reader of the journal needs its checkpoints. */
    private static final FileAttribute<?> DEFAULT_PERMISSIONS =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-rw-rw-"));

    private static final int BATCH_LENGTH = 64 << 10;

    private final FileWindow window;
    private final ResourceEntryDecoder entry = new ResourceEntryDecoder();
    private long journalId;
    private Checkpoint checkpoint;
    private boolean hasOffsets;
    private boolean isNumbered;
    private long offset;

    private CheckpointFile(final FileWindow window) {
        this.window = window;
    }

    /** Opens a checkpoint and verifies its header. */
    static CheckpointFile open(final Path path) throws IOException {
        final CheckpointFile file = new CheckpointFile(FileWindow.open(path));
        try {
            file.readHeader();
            return file;
        } catch (final RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** Returns whether any message in the file is missing or has a wrong checksum. */
    static boolean isDamaged(final Path path) throws IOException {
        try (FileWindow window = FileWindow.open(path)) {
            if (window.find(HEADER_OFFSET) < 0) {
                return true;
            }
        }
        try (CheckpointFile file = open(path)) {
            final FenceState resource = new FenceState();
            int intact = 0;
            while (file.next(resource)) {
                intact++;
            }
            return intact != file.checkpoint().resources();
        }
    }

    private void readHeader() {
        final int index = window.find(HEADER_OFFSET);
        final MessageHeaderDecoder header = window.headerAt(HEADER_OFFSET);
        if (header.schemaId() != CheckpointDecoder.SCHEMA_ID || header.templateId() != CheckpointDecoder.TEMPLATE_ID) {
            throw new JournalForeignException(window.file(), "the file has no checkpoint header");
        }
        if (index < 0) {
            throw new JournalCorruptException(
                    window.file(), HEADER_OFFSET, "checksum mismatch in the checkpoint header");
        }
        final CheckpointDecoder decoder = new CheckpointDecoder()
                .wrap(window.buffer(), index + JournalLimits.HEADER_LENGTH, header.blockLength(), header.version());
        FenceLogDescriptor.checkFormat(window.file(), decoder.format(), header.version());
        journalId = decoder.journalId();
        hasOffsets = header.version() >= CheckpointDecoder.numberedSinceVersion();
        isNumbered = hasOffsets && decoder.numbered() != 0;
        checkpoint = new Checkpoint(
                decoder.generationLast(),
                decoder.generation(),
                decoder.position(),
                decoder.locator(),
                (int) decoder.crc(),
                decoder.syncedPosition(),
                decoder.entryOffset(),
                decoder.floor(),
                decoder.resources());
        offset = align(header.length());
    }

    String file() {
        return window.file();
    }

    long journalId() {
        return journalId;
    }

    Checkpoint checkpoint() {
        return checkpoint;
    }

    /** Returns false if the file is from a release without offsets, so that {@link #next} only estimates them. */
    boolean hasOffsets() {
        return hasOffsets;
    }

    boolean isNumbered() {
        return isNumbered;
    }

    /** Reads the next resource. Returns false at the end, or at a damaged entry. */
    boolean next(final FenceState resource) {
        final int index = window.find(offset);
        final MessageHeaderDecoder header = window.header();
        if (index < 0 || header.templateId() != ResourceEntryDecoder.TEMPLATE_ID) {
            return false;
        }
        final int block = index + JournalLimits.HEADER_LENGTH;
        entry.wrap(window.buffer(), block, header.blockLength(), header.version());
        final int nameLength = entry.resourceLength();
        final int nameOffset = block + header.blockLength() + NameEncodingDecoder.varDataEncodingOffset();
        final boolean knowsReclaims = header.version() >= ResourceEntryDecoder.reclaimedTokenSinceVersion();
        if (nameLength < WireLimits.NAME_LENGTH_MIN && !knowsReclaims
                || nameOffset + nameLength > index + header.length()) {
            return false;
        }
        resource.named(entry.handle(), window.buffer(), nameOffset, nameLength)
                .fence(entry.token(), entry.clientId(), entry.seal(), entry.journaled() != 0)
                .last(entry.lastToken(), entry.lastSequence(), (int) entry.lastPayloadCrc(), (int) entry.runningCrc())
                .lastRecord(entry.lastGeneration(), entry.lastPosition(), entry.lastLocator());
        if (knowsReclaims) {
            resource.reclaimed(entry.reclaimedToken(), entry.reclaimJournaled() != 0);
        }
        if (hasOffsets) {
            resource.offsets(entry.offsetTrimmed(), entry.offsetNext(), entry.incarnation(), false)
                    .kept(entry.kept());
        } else {
            resource.estimateOffsets();
        }
        offset = align(offset + header.length());
        return true;
    }

    @Override
    public void close() throws IOException {
        window.close();
    }

    /**
     * Writes and syncs a checkpoint in a temporary file beside {@code path}. Returns that file, for the caller to
     * rename.
     */
    static Path write(final Path path, final long journalId, final Checkpoint checkpoint, final FenceLedger table)
            throws IOException {
        // The name must be unique, because a command and a gateway may each be writing a checkpoint.
        final Path temporary =
                Files.createTempFile(path.getParent(), path.getFileName() + "-", ".new", DEFAULT_PERMISSIONS);
        try (FileChannel channel = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
            final EntryEncoder encoder = new EntryEncoder();
            final ByteBuffer batch = ByteBuffer.allocateDirect(BATCH_LENGTH);
            final FenceState resource = new FenceState();
            batch.put(encoder.checkpoint(journalId, checkpoint, table.isNumbered()));
            for (int handle = 0; handle < table.size(); handle++) {
                final ByteBuffer encoded = encoder.resource(table.read(handle, resource));
                if (encoded.remaining() > batch.remaining()) {
                    flush(batch, channel);
                }
                batch.put(encoded);
            }
            flush(batch, channel);
            channel.force(true);
        } catch (final IOException e) {
            Files.deleteIfExists(temporary);
            throw e;
        }
        return temporary;
    }

    private static void flush(final ByteBuffer batch, final FileChannel channel) throws IOException {
        batch.flip();
        Background.rest();
        Buffers.write(batch, channel);
        batch.clear();
    }
}
