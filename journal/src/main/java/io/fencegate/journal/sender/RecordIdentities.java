package io.fencegate.journal.sender;

import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Finds the label and principal of each record that a reader reads. A write or a trim stores neither, so it gets those
 * of the session that opened its resource last: that of the fence, or of a later reopen. An open before the reader's
 * start is looked up once. An identity is null if it is not stored, or is in a damaged segment.
 *
 * <p>A journal may have millions of resources. Each takes one slot in a page, and equal identities share an object.
 *
 * <p>Not thread-safe.
 */
public final class RecordIdentities {
    private static final int PAGE_LENGTH = 1024;
    private static final int SHARED_MAX = 4096;

    /** The result of a lookup that found nothing. It is compared by reference. */
    private static final Identity UNKNOWN = new Identity("", "");

    private final Int2ObjectHashMap<Page> pages = new Int2ObjectHashMap<>();
    private final Map<Identity, Identity> shared = new HashMap<>();
    private final StoredOpens earlier;

    /** The fences of consecutive handles. An identity is null until it has been seen or looked up. */
    private static final class Page {
        private final long[] tokens = new long[PAGE_LENGTH];
        private final Identity[] holders = new Identity[PAGE_LENGTH];
        private final Identity[] senders = new Identity[PAGE_LENGTH];
    }

    public RecordIdentities(final StoredOpens earlier) {
        this.earlier = earlier;
    }

    /** Call it for each record, in journal order. */
    public void onRecord(final RecordView record) {
        final boolean isFence = record.kind() == RecordView.Kind.FENCE_RAISED;
        if (isFence || record.kind() == RecordView.Kind.RESOURCE_REOPENED) {
            final Page page = pageAt(record, record.token());
            page.senders[slotOf(record)] = share(Identity.of(record));
            if (isFence) {
                page.holders[slotOf(record)] = page.senders[slotOf(record)];
            }
        }
    }

    /** Returns who sent the request of the current record. */
    public Identity sender(final RecordView record) {
        if (record.kind() != RecordView.Kind.WRITE_ACCEPTED && record.kind() != RecordView.Kind.RESOURCE_TRIMMED) {
            return Identity.of(record);
        }
        final Page page = pageAt(record, record.token());
        if (page.senders[slotOf(record)] == null) {
            page.senders[slotOf(record)] = lookUp(() -> earlier.sender(record));
        }
        return known(page.senders[slotOf(record)]);
    }

    /** Returns who raised the fence of the current record's resource, if that has this token. */
    public Identity holder(final RecordView record, final long token) {
        final Page page = pageOf(record);
        final int slot = slotOf(record);
        if (page.tokens[slot] != 0 && page.tokens[slot] != token) {
            return null;
        }
        if (page.holders[slot] == null) {
            final Identity found = lookUp(() -> earlier.holder(record, token));
            if (page.tokens[slot] == 0 && known(found) == null) {
                // The token may be the floor, which says nothing about the fence.
                return null;
            }
            page.tokens[slot] = token;
            page.holders[slot] = found;
        }
        return known(page.holders[slot]);
    }

    private Identity lookUp(final Supplier<Identity> lookup) {
        try {
            final Identity found = lookup.get();
            return found == null ? UNKNOWN : share(found);
        } catch (final JournalCorruptException damaged) {
            return UNKNOWN;
        }
    }

    private static Identity known(final Identity identity) {
        return identity == UNKNOWN ? null : identity;
    }

    private Identity share(final Identity identity) {
        if (shared.size() == SHARED_MAX) {
            shared.clear();
        }
        return shared.computeIfAbsent(identity, first -> first);
    }

    /** Returns the page of a record whose token is the fence, and forgets an earlier fence. */
    private Page pageAt(final RecordView record, final long token) {
        final Page page = pageOf(record);
        final int slot = slotOf(record);
        if (page.tokens[slot] != token) {
            page.tokens[slot] = token;
            page.holders[slot] = null;
            page.senders[slot] = null;
        }
        return page;
    }

    private Page pageOf(final RecordView record) {
        return pages.computeIfAbsent(Math.floorDiv(record.handle(), PAGE_LENGTH), number -> new Page());
    }

    private static int slotOf(final RecordView record) {
        return Math.floorMod(record.handle(), PAGE_LENGTH);
    }
}
