package io.fencegate.app.audit;

import io.fencegate.journal.recovery.RecordView;
import java.util.HashMap;
import java.util.Map;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Finds the label and principal of each record. A write or a trim stores neither, so it gets those of its fence, if that record
 * came before it.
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

    /** The latest fences of consecutive handles. */
    private static final class Page {
        private final long[] tokens = new long[PAGE_LENGTH];
        private final Identity[] identities = new Identity[PAGE_LENGTH];
    }

    /** Returns the identity of a record. Call it for each record, in journal order. */
    Identity next(final RecordView record) {
        return switch (record.kind()) {
            case FENCE_RAISED -> remember(record);
            case WRITE_ACCEPTED, RESOURCE_TRIMMED -> ofFence(record.handle(), record.token());
            default -> storedIn(record);
        };
    }

    private static Identity storedIn(final RecordView record) {
        return new Identity(record.label(), record.principal());
    }

    private Identity remember(final RecordView fence) {
        if (shared.size() == SHARED_MAX) {
            shared.clear();
        }
        final Identity identity = shared.computeIfAbsent(storedIn(fence), first -> first);
        final Page page = pages.computeIfAbsent(Math.floorDiv(fence.handle(), PAGE_LENGTH), number -> new Page());
        final int slot = Math.floorMod(fence.handle(), PAGE_LENGTH);
        page.tokens[slot] = fence.token();
        page.identities[slot] = identity;
        return identity;
    }

    /** The token is compared because retention may have removed a later fence before it was read. */
    Identity ofFence(final int handle, final long token) {
        final Page page = pages.get(Math.floorDiv(handle, PAGE_LENGTH));
        final int slot = Math.floorMod(handle, PAGE_LENGTH);
        final boolean isKnown = page != null && page.identities[slot] != null && page.tokens[slot] == token;
        return isKnown ? page.identities[slot] : Identity.NONE;
    }

    /** Returns whether any fence of the handle has been seen. */
    boolean hasFence(final int handle) {
        final Page page = pages.get(Math.floorDiv(handle, PAGE_LENGTH));
        return page != null && page.identities[Math.floorMod(handle, PAGE_LENGTH)] != null;
    }
}
