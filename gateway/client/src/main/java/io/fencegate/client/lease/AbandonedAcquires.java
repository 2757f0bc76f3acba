package io.fencegate.client.lease;

import io.fencegate.client.session.lease.AcquireSession;
import io.fencegate.client.session.lease.LeaseCommand;
import java.util.ArrayList;
import java.util.List;

/**
 * Releases leases that are granted after their blocking acquire has thrown, since no caller knows their ticket.
 *
 * <p>A holder that acquires again gets its own grant back, so a late grant may be a lease that is in use. It is released
 * only if it is known to be new, and no other acquire of the resource has been begun.
 *
 * <p>The client's thread.
 */
final class AbandonedAcquires {
    private final List<Entry> entries = new ArrayList<>();
    private final LeaseEngine engine;
    private final boolean isSoleHolder;
    private long tokenHighest;

    AbandonedAcquires(final LeaseEngine engine, final boolean isSoleHolder) {
        this.engine = engine;
        this.isSoleHolder = isSoleHolder;
    }

    /** A caller has received this token. Tokens rise, so a higher one belongs to no lease that a caller has. */
    void onDelivered(final long token) {
        tokenHighest = Math.max(tokenHighest, token);
    }

    long tokenHighest() {
        return tokenHighest;
    }

    void add(final PendingLease pending, final long tokenHighestBefore) {
        entries.add(new Entry(pending, tokenHighestBefore));
    }

    /** A new acquire of a resource takes over whatever an abandoned one is granted. */
    void onAcquire(final String resource) {
        for (int i = entries.size() - 1; i >= 0; i--) {
            if (entries.get(i).pending.resource().equals(resource)) {
                engine.session().forget(entries.remove(i).release);
            }
        }
    }

    boolean concerns(final String resource) {
        return entries.stream().anyMatch(entry -> entry.pending.resource().equals(resource));
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    void work() {
        for (int i = entries.size() - 1; i >= 0; i--) {
            if (entries.get(i).settle()) {
                entries.remove(i);
            }
        }
    }

    /** One acquire, and the release that follows it. */
    private final class Entry {
        private final PendingLease pending;
        private final long tokenHighestBefore;
        private LeaseCommand release;

        Entry(final PendingLease pending, final long tokenHighestBefore) {
            this.pending = pending;
            this.tokenHighestBefore = tokenHighestBefore;
        }

        /** Returns true once nothing is left to do. */
        boolean settle() {
            final AcquireSession acquire = pending.session();
            if (release == null && acquire.state() == AcquireSession.State.GRANTED && isNew(acquire)) {
                if (engine.session().isFull()) {
                    return false;
                }
                release = LeaseCommand.release(engine.requestIds().next(), acquire.grant());
                engine.begin(release);
            }
            return release == null ? acquire.isDone() : release.isDone();
        }

        private boolean isNew(final AcquireSession acquire) {
            return acquire.acquire().answer().wasQueued()
                    || isSoleHolder && acquire.grant().token() > tokenHighestBefore;
        }
    }
}
