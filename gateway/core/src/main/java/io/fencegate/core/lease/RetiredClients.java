package io.fencegate.core.lease;

import io.fencegate.core.lease.command.CachedCommandKind;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.core.lease.order.IntrusiveList;
import java.util.Arrays;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * What remains of the idle clients that have made room for new ones: enough to recognise a late copy of an acquire, or of
 * its cancellation. A renewal or a release needs nothing, because the lease that it names has ended.
 *
 * <p>A mark is the highest of a run of request IDs. A native client has one run, and a Redis client one for each name.
 *
 * <p>Not thread-safe.
 */
final class RetiredClients {
    /** It bounds the work of a command, and is twice the responses that a client has by default. */
    private static final int MARKS_PER_CLIENT_MAX = 512;

    private final Long2ObjectHashMap<Entry> byId = new Long2ObjectHashMap<>();
    private final IntrusiveList<Entry> byAge = new IntrusiveList<>();
    private int markCount;

    boolean isFull() {
        return markCount >= LeaseLimits.RETIRED_MARKS_MAX;
    }

    /** Adds the marks of a client, which must have become idle no earlier than those before it. */
    void add(final ClientEntry client) {
        add(client.id(), client.evictedHighest(), client.idleSinceMs());
        for (RequestEntry request = client.firstResponded(); request != null; request = request.next()) {
            if (request.kind() == CachedCommandKind.ACQUIRE) {
                add(client.id(), request.id(), client.idleSinceMs());
            }
        }
    }

    void add(final long clientId, final long requestId, final long idleSinceMs) {
        Entry entry = byId.get(clientId);
        if (entry == null) {
            entry = new Entry(clientId);
            byId.put(clientId, entry);
        } else {
            byAge.remove(entry);
        }
        byAge.append(entry);
        entry.idleSinceMs = idleSinceMs;
        if (!entry.covers(requestId)) {
            markCount -= entry.marks.length;
            entry.mark(requestId);
            markCount += entry.marks.length;
        }
    }

    /** Returns whether an acquire may have been applied before its client was retired. */
    boolean covers(final long clientId, final long requestId) {
        final Entry entry = byId.get(clientId);
        return entry != null && entry.covers(requestId);
    }

    /** Forgets the oldest client if it was idle at the given log time already. Returns whether it did. */
    boolean forgetOne(final long idleAtMs) {
        final Entry oldest = byAge.first();
        if (oldest == null || oldest.idleSinceMs > idleAtMs) {
            return false;
        }
        byAge.remove(oldest);
        byId.remove(oldest.clientId);
        markCount -= oldest.marks.length;
        return true;
    }

    void visit(final LeaseStateVisitor visitor) {
        for (Entry entry = byAge.first(); entry != null; entry = entry.next()) {
            for (final long mark : entry.marks) {
                visitor.onRetired(entry.clientId, mark, entry.idleSinceMs);
            }
        }
    }

    /** One client's marks, oldest first. None covers another. */
    private static final class Entry extends IntrusiveList.Link<Entry> {
        private final long clientId;
        private long idleSinceMs;
        private long[] marks = {};

        Entry(final long clientId) {
            this.clientId = clientId;
        }

        boolean covers(final long requestId) {
            for (final long mark : marks) {
                if (requestId == mark || ClientEntry.precedes(requestId, mark)) {
                    return true;
                }
            }
            return false;
        }

        void mark(final long requestId) {
            int kept = 0;
            for (final long mark : marks) {
                if (!ClientEntry.precedes(mark, requestId)) {
                    marks[kept++] = mark;
                }
            }
            marks = Arrays.copyOfRange(marks, kept == MARKS_PER_CLIENT_MAX ? 1 : 0, kept + 1);
            marks[marks.length - 1] = requestId;
        }
    }
}
