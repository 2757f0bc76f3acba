package io.fencegate.core.lease.order;

import java.util.Arrays;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * A map from client IDs to their state. It grows in steps while it is small, and then once to the client limit, because
 * each further rehash would stall the log for longer.
 *
 * <p>Not thread-safe.
 *
 * @param <V> the state of one client
 */
public final class ClientIndex<V> {
    private static final int INCREMENTAL_GROWTH_MAX = 1 << 15;
    private static final float LOAD_FACTOR = 0.6f;

    private Long2ObjectHashMap<V> clients = new Long2ObjectHashMap<>();
    private int capacity = INCREMENTAL_GROWTH_MAX;

    /** Returns a client's state, or null. */
    public V find(final long clientId) {
        return clients.get(clientId);
    }

    /**
     * Adds a client that is not in the map.
     *
     * @param clientsMax the current client limit, used only for sizing
     */
    public void add(final long clientId, final V state, final int clientsMax) {
        if (clients.size() == capacity) {
            grow(clientsMax);
        }
        clients.put(clientId, state);
    }

    public void remove(final long clientId) {
        clients.remove(clientId);
    }

    public int size() {
        return clients.size();
    }

    /** Returns all client IDs in ascending order, so that the result does not depend on the order of insertion. */
    public long[] ids() {
        final long[] ids = new long[clients.size()];
        final Long2ObjectHashMap<V>.KeyIterator keys = clients.keySet().iterator();
        for (int i = 0; i < ids.length; i++) {
            ids[i] = keys.nextLong();
        }
        Arrays.sort(ids);
        return ids;
    }

    /** Grows to the limit, or to twice the current size if the limit is already reached. */
    private void grow(final int clientsMax) {
        capacity = clients.size() < clientsMax ? clientsMax : 2 * clients.size();
        final Long2ObjectHashMap<V> all = new Long2ObjectHashMap<>((int) (capacity / LOAD_FACTOR) + 1, LOAD_FACTOR);
        clients.forEachLong(all::put);
        clients = all;
    }
}
