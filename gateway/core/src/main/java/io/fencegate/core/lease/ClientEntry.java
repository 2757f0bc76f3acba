package io.fencegate.core.lease;

import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.LeaseEnd;
import io.fencegate.core.lease.command.Label;
import io.fencegate.core.lease.order.IntrusiveList;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * The sequencer's state for one client: its waits, its latest responses, and how its latest leases ended.
 *
 * <p>Each process counts its request IDs from a random start. An ID at or just below the highest evicted one is
 * therefore a late repeat, while a distant one is a new request from another process with the same client ID.
 *
 * <p>Pooled by {@link ResponseCache}. Not thread-safe.
 */
final class ClientEntry extends IntrusiveList.Link<ClientEntry> {
    /** More requests than a process ever sends, yet so few that two random starts are practically never this close. */
    private static final long REQUESTS_OF_PROCESS_MAX = 1L << 32;

    private static final int CAPACITY_KEPT = 4096;

    private final Long2ObjectHashMap<RequestEntry> requests = new Long2ObjectHashMap<>();
    private final IntrusiveList<RequestEntry> responded = new IntrusiveList<>();
    private final EndedLeases ended = new EndedLeases();
    private Principal principal;
    private Label label;
    private long id;
    private long evictedHighest;
    private long idleSinceMs;
    private boolean listedAsBusy;
    private int leases;
    private int waits;

    /** Initializes this entry for a client without leases or waits. */
    ClientEntry init(final long id, final Principal principal, final long evictedHighest) {
        this.id = id;
        this.principal = principal;
        this.label = Label.NONE;
        this.evictedHighest = evictedHighest;
        return this;
    }

    /** Clears this entry, and moves its requests to the free list. */
    void clear(final IntrusiveList<RequestEntry> requestsFree) {
        requests.clear();
        shrink();
        requestsFree.appendAll(responded);
        ended.clear();
    }

    long id() {
        return id;
    }

    Principal principal() {
        return principal;
    }

    Label label() {
        return label;
    }

    void label(final Label label) {
        this.label = label;
    }

    RequestEntry find(final long requestId) {
        return requests.get(requestId);
    }

    boolean hasEvicted(final long requestId) {
        // Subtract instead of comparing, because request IDs start at random and may wrap around.
        final long distance = evictedHighest - requestId;
        return distance >= 0 && distance < REQUESTS_OF_PROCESS_MAX;
    }

    void add(final RequestEntry request) {
        requests.put(request.id(), request);
    }

    /** Appends a request that has its final response. */
    void onResponded(final RequestEntry request) {
        responded.append(request);
    }

    /** Returns the number of cached responses. */
    int responseCount() {
        return responded.size();
    }

    /** Evicts and returns the request with the oldest response. */
    RequestEntry evictOldest() {
        final RequestEntry oldest = responded.poll();
        requests.remove(oldest.id());
        shrink();
        if (!hasEvicted(oldest.id())) {
            evictedHighest = oldest.id();
        }
        return oldest;
    }

    /** A map keeps its peak capacity, which a client that once had many waits would otherwise never release. */
    private void shrink() {
        if (requests.capacity() > CAPACITY_KEPT && requests.size() < requests.capacity() / 8) {
            requests.compact();
        }
    }

    /** Returns whether a request ID is just below another, so that the same process may have sent it earlier. */
    static boolean precedes(final long requestId, final long other) {
        final long distance = other - requestId;
        return distance > 0 && distance < REQUESTS_OF_PROCESS_MAX;
    }

    RequestEntry firstResponded() {
        return responded.first();
    }

    /** Returns the request with the newest response, or null. */
    RequestEntry lastResponded() {
        return responded.last();
    }

    long evictedHighest() {
        return evictedHighest;
    }

    void idleSinceMs(final long idleSinceMs) {
        this.idleSinceMs = idleSinceMs;
    }

    long idleSinceMs() {
        return idleSinceMs;
    }

    void listedAsBusy(final boolean listedAsBusy) {
        this.listedAsBusy = listedAsBusy;
    }

    boolean isListedAsBusy() {
        return listedAsBusy;
    }

    boolean isBusy() {
        return leases + waits > 0;
    }

    int leases() {
        return leases;
    }

    boolean isWaiting() {
        return waits > 0;
    }

    void leaseStarted() {
        leases++;
    }

    void leaseEnded(final long token, final LeaseEnd end) {
        ended.add(token, end);
        leases--;
    }

    EndedLeases ended() {
        return ended;
    }

    void waitStarted() {
        waits++;
    }

    void waitEnded() {
        waits--;
    }
}
