package io.fencegate.client.lease;

import io.fencegate.client.session.engine.LeaseMachine;
import java.util.ArrayList;
import java.util.List;

/**
 * Releases leases that are granted after their blocking acquire has thrown, since no caller knows their ticket.
 *
 * <p>A holder that acquires again gets its own grant back, so a late grant may be a lease that is in use. It is
 * released only if it is known to be new, and no other acquire of the resource has started.
 *
 * <p>Used on the client's thread.
 */
final class AbandonedAcquires {
    private final List<Entry> entries = new ArrayList<>();

    private final boolean isSoleHolder;
    private long tokenHighest;

    AbandonedAcquires(final boolean isSoleHolder) {

        this.isSoleHolder = isSoleHolder;
    }

    /** A caller has received this token. Tokens rise, so a higher one belongs to no lease that a caller has. */
    void onDelivered(final long token) {
        tokenHighest = Math.max(tokenHighest, token);
    }

    long tokenHighest() {
        return tokenHighest;
    }

    void add(final LeaseMachine machine, final long tokenHighestBefore) {
        entries.add(new Entry(machine, tokenHighestBefore));
    }

    /** A new acquire of a resource takes over whatever an abandoned one is granted. */
    void onAcquire(final String resource) {
        for (int i = entries.size() - 1; i >= 0; i--) {
            if (entries.get(i).machine.resource().equals(resource)) {
                entries.remove(i).stopRelease();
            }
        }
    }

    boolean concerns(final String resource) {
        return entries.stream().anyMatch(entry -> entry.machine.resource().equals(resource));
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
        private final LeaseMachine machine;
        private final long tokenHighestBefore;

        Entry(final LeaseMachine machine, final long tokenHighestBefore) {
            this.machine = machine;
            this.tokenHighestBefore = tokenHighestBefore;
        }

        /** Returns true once nothing is left to do. */
        boolean settle() {
            if (machine.state() == LeaseMachine.State.GRANTED && isNew()) {
                machine.release(machine.grant(), System.nanoTime());
            }
            return !machine.isBusy();
        }

        void stopRelease() {
            if (machine.state() == LeaseMachine.State.RELEASING) {
                machine.stop();
            }
        }

        private boolean isNew() {
            return machine.command().answer().wasQueued()
                    || isSoleHolder && machine.grant().token() > tokenHighestBefore;
        }
    }
}
