package io.fencegate.storage.flow;

import io.fencegate.storage.session.SessionIdentity;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Tracks whom the journal names as the sender of each resource's writes, so that a session that opens again adds a
 * record only if it is someone else. A gateway that starts or becomes the leader knows nobody. Forgetting is always
 * safe, and costs one record.
 *
 * <p>Identities are compared by a number each, not by a hash, for which a client could choose a colliding label.
 *
 * <p>Event loop only. Allocates for a new identity, and 8 bytes for each handle, in pages.
 */
final class JournaledSenders {
    private static final int PAGE_LENGTH = 4096;
    private static final int IDENTITIES_MAX = 4096;

    private final Int2ObjectHashMap<long[]> pages = new Int2ObjectHashMap<>();
    private final Map<DirectBuffer, Long> numbers = new TreeMap<>();
    private long numberLast;

    /** Returns whether the resource's last fence or reopen has this identity. */
    boolean isNamed(final int handle, final SessionIdentity identity) {
        final long[] page = pages.get(handle / PAGE_LENGTH);
        return page != null && page[handle % PAGE_LENGTH] == numberOf(identity);
    }

    void onJournaled(final int handle, final SessionIdentity identity) {
        pages.computeIfAbsent(handle / PAGE_LENGTH, index -> new long[PAGE_LENGTH])[handle % PAGE_LENGTH] =
                numberOf(identity);
    }

    private long numberOf(final SessionIdentity identity) {
        Long number = numbers.get(identity.key());
        if (number == null) {
            if (numbers.size() == IDENTITIES_MAX) {
                numbers.clear();
            }
            number = ++numberLast;
            final byte[] key = new byte[identity.key().capacity()];
            identity.key().getBytes(0, key);
            numbers.put(new UnsafeBuffer(key), number);
        }
        return number;
    }
}
