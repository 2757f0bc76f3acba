package io.fencegate.app.audit;

import io.fencegate.journal.recovery.RecordView;
import java.util.HashMap;
import java.util.Map;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Finds the label and principal of each record. A write or a trim stores neither, so it gets those of the session that
 * opened its resource last: that of the fence, or of a later reopen.
 *
 * <p>A journal may have millions of resources. Each takes one slot in a page, and equal identities share an object.
 *
 * <p>Not thread-safe.
 */
final class RecordIdentities {
    private static final int PAGE_LENGTH = 1024;
    private static final int SHARED_MAX = 4096;

    private final Int2ObjectHashMap<Page> pages = new Int2ObjectHashMap<>();
    private final Map<Identity, Identity> shared = new HashMap<>();

    /** The latest fences and reopens of consecutive handles. A holder is null if only a reopen was seen. */
    private static final class Page {
        private final long[] tokens = new long[PAGE_LENGTH];
        private final Identity[] holders = new Identity[PAGE_LENGTH];
        private final Identity[] senders = new Identity[PAGE_LENGTH];
    }

    /** Returns the identity of a record. Call it for each record, in journal order. */
    Identity next(final RecordView record) {
        return switch (record.kind()) {
            case FENCE_RAISED, RESOURCE_REOPENED -> remember(record);
            case WRITE_ACCEPTED, RESOURCE_TRIMMED -> ofSender(record.handle(), record.token());
            default -> storedIn(record);
        };
    }

    private static Identity storedIn(final RecordView record) {
        return new Identity(record.label(), record.principal());
    }

    private Identity remember(final RecordView open) {
        if (shared.size() == SHARED_MAX) {
            shared.clear();
        }
        final Identity identity = shared.computeIfAbsent(storedIn(open), first -> first);
        final Page page = pages.computeIfAbsent(Math.floorDiv(open.handle(), PAGE_LENGTH), number -> new Page());
        final int slot = slotOf(open.handle());
        if (open.kind() == RecordView.Kind.FENCE_RAISED) {
            page.holders[slot] = identity;
        } else if (page.tokens[slot] != open.token()) {
            page.holders[slot] = null;
        }
        page.tokens[slot] = open.token();
        page.senders[slot] = identity;
        return identity;
    }

    /** Returns who raised a fence. The token is compared because retention may have removed a later one unread. */
    Identity ofFence(final int handle, final long token) {
        final Page page = pageOf(handle);
        return hasFence(handle) && page.tokens[slotOf(handle)] == token ? page.holders[slotOf(handle)] : Identity.NONE;
    }

    /** Returns who opened a resource last with this token. */
    Identity ofSender(final int handle, final long token) {
        final Page page = pageOf(handle);
        return hasSender(handle) && page.tokens[slotOf(handle)] == token ? page.senders[slotOf(handle)] : Identity.NONE;
    }

    /** Returns whether the handle's latest fence has been seen. */
    boolean hasFence(final int handle) {
        final Page page = pageOf(handle);
        return page != null && page.holders[slotOf(handle)] != null;
    }

    /** Returns whether a fence or a reopen of the handle has been seen. */
    boolean hasSender(final int handle) {
        final Page page = pageOf(handle);
        return page != null && page.senders[slotOf(handle)] != null;
    }

    private Page pageOf(final int handle) {
        return pages.get(Math.floorDiv(handle, PAGE_LENGTH));
    }

    private static int slotOf(final int handle) {
        return Math.floorMod(handle, PAGE_LENGTH);
    }
}
