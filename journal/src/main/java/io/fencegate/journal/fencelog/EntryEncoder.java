package io.fencegate.journal.fencelog;

import static io.fencegate.journal.fencelog.FenceLogDescriptor.CHECKPOINT_MAGIC;
import static io.fencegate.journal.fencelog.FenceLogDescriptor.MAGIC;
import static io.fencegate.journal.fencelog.FenceLogDescriptor.align;
import static io.fencegate.journal.fencelog.FenceLogDescriptor.checksum;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.codecs.journal.CheckpointEncoder;
import io.fencegate.codecs.journal.FenceEntryEncoder;
import io.fencegate.codecs.journal.FenceLogHeaderEncoder;
import io.fencegate.codecs.journal.MessageHeaderEncoder;
import io.fencegate.codecs.journal.ReclaimEntryEncoder;
import io.fencegate.codecs.journal.ResourceEntryEncoder;
import io.fencegate.codecs.journal.SyncedPositionEncoder;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.FenceState;
import java.nio.ByteBuffer;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes one fence log or checkpoint message, with its checksum, into a reused buffer that is valid until the next
 * call.
 *
 * <p>Not thread-safe. Does not allocate.
 */
final class EntryEncoder {
    private static final long UNSIGNED = 0xFFFF_FFFFL;

    private final ByteBuffer bytes =
            BufferUtil.allocateDirectAligned((int) align(JournalLimits.RESOURCE_LENGTH_MAX), Long.BYTES);
    private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final FenceLogHeaderEncoder logHeader = new FenceLogHeaderEncoder();
    private final FenceEntryEncoder fence = new FenceEntryEncoder();
    private final ReclaimEntryEncoder reclaim = new ReclaimEntryEncoder();
    private final SyncedPositionEncoder synced = new SyncedPositionEncoder();
    private final CheckpointEncoder checkpointHeader = new CheckpointEncoder();
    private final ResourceEntryEncoder entry = new ResourceEntryEncoder();
    private long fileOffset;
    private long syncedOffset;

    EntryEncoder at(final long newFileOffset, final long newSyncedOffset) {
        fileOffset = newFileOffset;
        syncedOffset = newSyncedOffset;
        return this;
    }

    ByteBuffer logHeader(final long journalId) {
        clear();
        logHeader
                .wrapAndApplyHeader(buffer, 0, header)
                .journalId(journalId)
                .format(JournalLimits.FORMAT_VERSION)
                .putMagic(MAGIC, 0);
        return finish(logHeader.limit());
    }

    ByteBuffer fence(
            final int handle,
            final long token,
            final long clientId,
            final long seal,
            final DirectBuffer nameBuffer,
            final int nameOffset,
            final int nameLength) {
        clear();
        fence.wrapAndApplyHeader(buffer, 0, header);
        fence.head().fileOffset(fileOffset).syncedOffset(syncedOffset);
        fence.token(token).clientId(clientId).seal(seal).handle(handle).putResource(nameBuffer, nameOffset, nameLength);
        return finish(fence.limit());
    }

    ByteBuffer reclaim(final int handle, final long token) {
        clear();
        reclaim.wrapAndApplyHeader(buffer, 0, header).token(token).handle(handle);
        reclaim.head().fileOffset(fileOffset).syncedOffset(syncedOffset);
        return finish(reclaim.limit());
    }

    ByteBuffer synced(final long count, final long position, final long offset) {
        clear();
        synced.wrapAndApplyHeader(buffer, 0, header)
                .count(count)
                .position(position)
                .fileOffset(offset);
        return finish(synced.limit());
    }

    ByteBuffer checkpoint(final long journalId, final Checkpoint checkpoint, final boolean isNumbered) {
        clear();
        checkpointHeader
                .wrapAndApplyHeader(buffer, 0, header)
                .journalId(journalId)
                .generationLast(checkpoint.generationLast())
                .generation(checkpoint.generation())
                .position(checkpoint.position())
                .locator(checkpoint.locator())
                .syncedPosition(checkpoint.syncedPosition())
                .entryOffset(checkpoint.entryOffset())
                .floor(checkpoint.floor())
                .crc(checkpoint.crc() & UNSIGNED)
                .resources(checkpoint.resources())
                .format(JournalLimits.FORMAT_VERSION)
                .numbered((short) (isNumbered ? 1 : 0))
                .putMagic(CHECKPOINT_MAGIC, 0);
        return finish(checkpointHeader.limit());
    }

    ByteBuffer resource(final FenceState resource) {
        clear();
        final DirectBuffer name = resource.name();
        entry.wrapAndApplyHeader(buffer, 0, header)
                .token(resource.token())
                .clientId(resource.clientId())
                .seal(resource.seal())
                .lastToken(resource.lastToken())
                .lastSequence(resource.lastSequence())
                .lastGeneration(resource.lastGeneration())
                .lastPosition(resource.lastPosition())
                .lastLocator(resource.lastLocator())
                .lastPayloadCrc(resource.lastPayloadCrc() & UNSIGNED)
                .runningCrc(resource.runningCrc() & UNSIGNED)
                .handle(resource.handle())
                .journaled((short) (resource.isJournaled() ? 1 : 0))
                .reclaimJournaled((short) (resource.isReclaimJournaled() ? 1 : 0))
                .reclaimedToken(resource.reclaimedToken())
                .kept((short) resource.kept())
                .offsetTrimmed(resource.offsetTrimmed())
                .offsetNext(resource.offsetNext())
                .incarnation(resource.incarnation())
                .putResource(name, 0, name.capacity());
        return finish(entry.limit());
    }

    private void clear() {
        buffer.setMemory(0, buffer.capacity(), (byte) 0);
    }

    private ByteBuffer finish(final int length) {
        header.length(length);
        header.crc(checksum(buffer.addressOffset(), 0, length) & UNSIGNED);
        return bytes.limit((int) align(length)).position(0);
    }
}
