package io.fencegate.journal.fencelog;

import static io.fencegate.journal.fencelog.FenceLogDescriptor.ENTRIES_OFFSET;
import static io.fencegate.journal.fencelog.FenceLogDescriptor.HEADER_OFFSET;
import static io.fencegate.journal.fencelog.FenceLogDescriptor.SLOTS;
import static io.fencegate.journal.fencelog.FenceLogDescriptor.align;
import static io.fencegate.journal.fencelog.FenceLogDescriptor.slotOffset;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.journal.FenceEntryDecoder;
import io.fencegate.codecs.journal.FenceLogHeaderDecoder;
import io.fencegate.codecs.journal.MessageHeaderDecoder;
import io.fencegate.codecs.journal.NameEncodingDecoder;
import io.fencegate.codecs.journal.ReclaimEntryDecoder;
import io.fencegate.codecs.journal.SyncedPositionDecoder;
import io.fencegate.journal.recovery.EntryView;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Reads one fence log file sequentially. After damage, it continues with the next intact entry.
 *
 * <p>Not thread-safe.
 */
final class FenceLogFileReader implements AutoCloseable {
    private final FileWindow window;
    private final FenceEntryDecoder fence = new FenceEntryDecoder();
    private final ReclaimEntryDecoder reclaim = new ReclaimEntryDecoder();
    private long offset = ENTRIES_OFFSET;
    private boolean isAfterDefect;
    private long journalId;
    private long syncedPosition;
    private long syncedOffset;
    private long slotCount;

    private FenceLogFileReader(final FileWindow window) {
        this.window = window;
    }

    /** Opens a file and verifies its header and slots. */
    static FenceLogFileReader open(final Path path) throws IOException {
        final FenceLogFileReader file = new FenceLogFileReader(FileWindow.open(path));
        try {
            file.readHeader();
            file.readSlots();
            return file;
        } catch (final RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** Returns whether a slot or an entry was written since the file was created. */
    static boolean isUsed(final Path path) throws IOException {
        try (FenceLogFileReader file = open(path)) {
            return file.slotCount > 0 || file.next(0, new EntryView());
        }
    }

    private void readHeader() {
        final int index = window.find(HEADER_OFFSET);
        final MessageHeaderDecoder header = window.headerAt(HEADER_OFFSET);
        if (header.schemaId() != FenceLogHeaderDecoder.SCHEMA_ID
                || header.templateId() != FenceLogHeaderDecoder.TEMPLATE_ID) {
            throw new JournalForeignException(file(), "the file has no fence log header");
        }
        if (index < 0) {
            throw new JournalCorruptException(file(), HEADER_OFFSET, "checksum mismatch in the fence log header");
        }
        final FenceLogHeaderDecoder logHeader = new FenceLogHeaderDecoder()
                .wrap(window.buffer(), index + JournalLimits.HEADER_LENGTH, header.blockLength(), header.version());
        FenceLogDescriptor.checkFormat(file(), logHeader.format(), header.version());
        journalId = logHeader.journalId();
    }

    private void readSlots() {
        final SyncedPositionDecoder slot = new SyncedPositionDecoder();
        long countHighest = -1;
        for (int i = 0; i < SLOTS; i++) {
            final int index = window.find(slotOffset(i));
            final MessageHeaderDecoder header = window.header();
            if (index < 0 || header.templateId() != SyncedPositionDecoder.TEMPLATE_ID) {
                continue;
            }
            slot.wrap(window.buffer(), index + JournalLimits.HEADER_LENGTH, header.blockLength(), header.version());
            if (slot.count() > countHighest) {
                countHighest = slot.count();
                slotCount = slot.count();
                syncedPosition = slot.position();
                syncedOffset = slot.fileOffset();
            }
        }
        if (countHighest < 0) {
            throw new JournalCorruptException(file(), slotOffset(0), "both slots of the synced position are damaged");
        }
    }

    /**
     * Reads the next entry, or a defect, into {@code entry}.
     *
     * @param start the offset of this file's first entry, counted across all files
     * @return false if only preallocated space follows
     */
    boolean next(final long start, final EntryView entry) {
        while (offset < window.length()) {
            if (read(start, entry)) {
                return true;
            }
            if (!isAfterDefect) {
                final long used = window.firstNonZero(offset);
                if (used == window.length()) {
                    return false;
                }
                // A running gateway may have written this entry after the window was read, so read it again.
                window.invalidate();
                if (read(start, entry)) {
                    return true;
                }
                isAfterDefect = true;
                entry.defect(
                        start + offset - ENTRIES_OFFSET, "entry is damaged: first non-zero byte at offset=" + used);
                offset += JournalLimits.ENTRY_ALIGNMENT;
                return true;
            }
            offset += JournalLimits.ENTRY_ALIGNMENT;
        }
        return false;
    }

    private boolean read(final long start, final EntryView entry) {
        final int index = window.find(offset);
        if (index < 0 || !decode(index, start, entry)) {
            return false;
        }
        isAfterDefect = false;
        offset = align(offset + window.header().length());
        return true;
    }

    private boolean decode(final int index, final long start, final EntryView entry) {
        final MessageHeaderDecoder header = window.header();
        if (header.templateId() == ReclaimEntryDecoder.TEMPLATE_ID) {
            return decodeReclaim(index, start, entry);
        }
        if (header.templateId() != FenceEntryDecoder.TEMPLATE_ID) {
            return false;
        }
        final int block = index + JournalLimits.HEADER_LENGTH;
        fence.wrap(window.buffer(), block, header.blockLength(), header.version());
        final int nameLength = fence.resourceLength();
        final int nameOffset = block + header.blockLength() + NameEncodingDecoder.varDataEncodingOffset();
        if (nameLength < WireLimits.NAME_LENGTH_MIN || nameOffset + nameLength > index + header.length()) {
            return false;
        }
        final long found = start + offset - ENTRIES_OFFSET;
        entry.fence(
                        fence.handle(),
                        fence.token(),
                        fence.clientId(),
                        fence.seal(),
                        window.buffer(),
                        nameOffset,
                        nameLength)
                .found(
                        found,
                        align(found + header.length()),
                        fence.head().fileOffset(),
                        fence.head().syncedOffset());
        return true;
    }

    private boolean decodeReclaim(final int index, final long start, final EntryView entry) {
        final MessageHeaderDecoder header = window.header();
        if (header.length() < JournalLimits.HEADER_LENGTH + ReclaimEntryDecoder.BLOCK_LENGTH) {
            return false;
        }
        reclaim.wrap(window.buffer(), index + JournalLimits.HEADER_LENGTH, header.blockLength(), header.version());
        final long found = start + offset - ENTRIES_OFFSET;
        entry.reclaim(reclaim.handle(), reclaim.token())
                .found(
                        found,
                        align(found + header.length()),
                        reclaim.head().fileOffset(),
                        reclaim.head().syncedOffset());
        return true;
    }

    String file() {
        return window.file();
    }

    long journalId() {
        return journalId;
    }

    /** Returns the highest slot count: the number of slot writes since start-up, including those to earlier files. */
    long slotCount() {
        return slotCount;
    }

    long syncedPosition() {
        return syncedPosition;
    }

    long syncedOffset() {
        return syncedOffset;
    }

    @Override
    public void close() throws IOException {
        window.close();
    }
}
