package io.fencegate.storage.replay;

import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.packed.ResourceEntries;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.ResourcesEncoder;
import io.fencegate.core.access.DataRights;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.index.JournalIndex;
import io.fencegate.journal.index.NameOrder;
import io.fencegate.journal.index.ResourceLog;
import io.fencegate.journal.index.segment.IndexPendingException;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes the pages of a list. Lengths exclude the message's header.
 *
 * <p>The replay agent's thread.
 */
final class ListPublisher {
    private static final int ENTRIES = WireLimits.RESOURCES_FIXED_LENGTH;
    private static final int ENTRY_LENGTH_MAX = ResourceEntries.HEAD_LENGTH + WireLimits.NAME_LENGTH_MAX;

    /** A page that has a few entries ends early after this long, so that other readers do not wait for it. */
    private static final long PAGE_NS = 10_000_000L;

    private static final int PAGE_COUNT_MIN = 16;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ResourcesEncoder resources = new ResourcesEncoder();
    private final ResourceEntries.Encoder entry = new ResourceEntries.Encoder();
    private final RecordView last = new RecordView();
    private final UnsafeBuffer nameStart = new UnsafeBuffer(0, 0);
    private final JournalIndex index;
    private final UnsafeBuffer message;

    ListPublisher(final JournalIndex index, final UnsafeBuffer message) {
        this.index = index;
        this.message = message;
    }

    /** Encodes the resources after a name that have a prefix and may be read, and returns the length. */
    int page(
            final long correlationId,
            final DirectBuffer prefix,
            final DataRights allowed,
            final DirectBuffer after,
            final int countMax) {
        final long startNs = System.nanoTime();
        final NameOrder names = index.names();
        int handle = NameOrder.compare(after, prefix) < 0 ? names.next(prefix, true) : names.next(after, false);
        int end = ENTRIES;
        int count = 0;
        while (handle != RecordView.NO_HANDLE) {
            final ResourceLog log = index.log().select(handle);
            final DirectBuffer name = log.resource().name();
            final DirectBuffer readable = startsWith(name, prefix) ? allowed.readableFrom(name) : null;
            if (readable == null) {
                break;
            }
            if (readable != name) {
                handle = names.next(readable, true);
                continue;
            }
            final boolean isFull = count == countMax
                    || end + ENTRY_LENGTH_MAX > message.capacity()
                    || count >= PAGE_COUNT_MIN && System.nanoTime() - startNs > PAGE_NS;
            final int entryEnd = isFull ? end : tryPut(log, end);
            if (entryEnd == end) {
                return finish(correlationId, Verdict.FOUND, true, end);
            }
            end = entryEnd;
            count++;
            handle = names.next(name, false);
        }
        return finish(correlationId, Verdict.FOUND, false, end);
    }

    boolean startsWith(final DirectBuffer name, final DirectBuffer prefix) {
        nameStart.wrap(name, 0, Math.min(name.capacity(), prefix.capacity()));
        return NameOrder.compare(nameStart, prefix) == 0;
    }

    /** Returns the offset after the entry. If the index needs time, a page that has entries ends without it. */
    private int tryPut(final ResourceLog log, final int at) {
        try {
            final FenceState resource = log.locate().resource();
            return entry.wrap(message, at)
                    .offsetFirst(log.offsetFirst())
                    .offsetNext(resource.offsetNext())
                    .bytes(log.payloadLength())
                    .fenceToken(resource.token())
                    .timestampNs(timestampLastNs(log))
                    .isKept(resource.isKept())
                    .name(resource.name(), 0, resource.name().capacity());
        } catch (final IndexPendingException later) {
            if (at == ENTRIES) {
                throw later;
            }
            return at;
        }
    }

    private long timestampLastNs(final ResourceLog log) {
        try {
            return log.tryReadLast(last) ? last.timestampNs() : 0;
        } catch (final JournalCorruptException damaged) {
            // One damaged record must not hide all later names. A read of it reports the damage.
            return 0;
        }
    }

    int refusal(final long correlationId, final Verdict verdict) {
        return finish(correlationId, verdict, false, ENTRIES);
    }

    private int finish(final long correlationId, final Verdict verdict, final boolean hasMore, final int end) {
        resources
                .wrapAndApplyHeader(message, 0, header)
                .correlationId(correlationId)
                .verdict((short) verdict.code())
                .hasMore((short) (hasMore ? 1 : 0));
        message.putInt(ENTRIES - Integer.BYTES, end - ENTRIES, ByteOrder.LITTLE_ENDIAN);
        return end - WireLimits.HEADER_LENGTH;
    }
}
