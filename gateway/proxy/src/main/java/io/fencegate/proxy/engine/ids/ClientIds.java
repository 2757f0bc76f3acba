package io.fencegate.proxy.engine.ids;

import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseEnd;
import io.fencegate.core.grant.LeaseVerdict;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Lends client IDs to the acquires of one principal. A holder that acquires again gets its own grant, so an acquire
 * never gets an ID that is acquiring, or that may hold its name.
 *
 * <p>IDs are reused, because the sequencer tracks a limited number. One without leases is preferred: a renewal at
 * another proxy redirects its ID's grants there, and a waiter then learns of its grant only when it repeats the
 * acquire.
 *
 * <p>A healer of an earlier release acquires under its ticket's ID, any time after it has released that ticket. So an
 * ID counts as holding a name until its lease is known to have expired, been revoked, or been released by a proxy.
 * Otherwise it is barred from that name for good, but still serves other names.
 */
public final class ClientIds {
    /** From this many IDs on, one that holds other names is preferred to a new one. */
    static final int UNSHARED_MAX = 1024;

    /** The limit on remembered leases. Those that expire, or are released elsewhere, are not reported here. */
    static final int LEASES_MAX = 16_384;

    /** Retired IDs still count until there are this many, because the sequencer remembers them for a while. */
    private static final int RETIRED_MAX = 4096;

    /** An ID that is barred from this many names is retired. */
    static final int BARRED_MAX = 32;

    private final SecureRandom random = new SecureRandom();
    private final Deque<Id> free = new ArrayDeque<>();
    private final NavigableSet<Id> holding = new TreeSet<>(Comparator.comparingLong(id -> id.returnOrder));
    private final Map<String, LastLease> leases = new HashMap<>();
    private final OutsideReleases outsideReleases;
    private final BiConsumer<Id, Grant> askHowEnded;
    private long returns;
    private int count;
    private int retiredCount;

    /** A client ID, and the names that it may hold. */
    public static final class Id {
        public final long value;
        private final Set<String> names = new HashSet<>(2);
        private long returnOrder;
        private long tokenLast;
        private int barredCount;
        private boolean isRetired;

        private Id(final long value) {
            this.value = value;
        }
    }

    /** The newest lease of a name. Its grant shows that all earlier ones have ended. */
    private record LastLease(Id holder, Grant grant) {}

    /** {@code askHowEnded} must lead to {@link #onEndKnown} or {@link #retire}. */
    public ClientIds(final OutsideReleases outsideReleases, final BiConsumer<Id, Grant> askHowEnded) {
        this.outsideReleases = outsideReleases;
        this.askHowEnded = askHowEnded;
    }

    /** Lends an ID until {@link #onGranted}, {@link #giveBack} or {@link #retire}. */
    public Id take(final String name) {
        if (!free.isEmpty()) {
            return free.pop();
        }
        if (count >= UNSHARED_MAX) {
            for (final Id id : holding.descendingSet()) {
                if (!id.names.contains(name)) {
                    holding.remove(id);
                    return id;
                }
            }
        }
        if (holding.size() >= UNSHARED_MAX && holding.first().barredCount > 0) {
            outsideReleases.add(name);
            retire(holding.first());
        }
        count++;
        return new Id(random.nextLong() | 1);
    }

    /** Takes back an ID whose acquire has left no lease. */
    public void giveBack(final Id id) {
        if (id.isRetired) {
            return;
        }
        id.returnOrder = ++returns;
        if (id.names.isEmpty()) {
            free.push(id);
        } else {
            holding.add(id);
        }
    }

    /**
     * Returns whether a grant may equal an earlier ticket, because a rebuilt sequencer has repeated an ID's tokens. All
     * IDs that are not lent are then retired, and so is this one.
     */
    public boolean retireIfRebuilt(final Id id, final Grant grant) {
        if (grant.token() > id.tokenLast) {
            return false;
        }
        final List<Id> all = new ArrayList<>(free);
        all.addAll(holding);
        all.add(id);
        free.clear();
        all.forEach(this::retire);
        return true;
    }

    /** Takes back an ID whose lease is reported to its caller. */
    public void onGranted(final Id id, final Grant grant) {
        if (id.isRetired) {
            return;
        }
        final LastLease before = leases.get(grant.resource());
        if (before != null && before.grant().token() < grant.token()) {
            askHowEnded.accept(before.holder(), before.grant());
        } else if (before != null) {
            // The grants were reported out of order, or the sequencer was rebuilt. Either lease may be the live one.
            retire(before.holder());
        }
        leases.put(grant.resource(), new LastLease(id, grant));
        id.tokenLast = grant.token();
        id.names.add(grant.resource());
        giveBack(id);
        while (leases.size() > LEASES_MAX && !holding.isEmpty()) {
            retire(holding.first());
        }
    }

    /**
     * Notes that the sequencer has reported a lease as released. It may come from anywhere. A lost lease does not
     * count: another process may have healed it, and then holds the name under the same ID.
     */
    public void onReleased(final Grant grant) {
        if (isIssued(grant)) {
            forget(leases.remove(grant.resource()).holder(), grant.resource());
        }
    }

    /** Returns whether a grant is the newest that was reported here for its name. */
    private boolean isIssued(final Grant grant) {
        final LastLease last = leases.get(grant.resource());
        return last != null && last.grant().token() == grant.token() && last.holder().value == grant.clientId();
    }

    /** Applies the sequencer's response to {@code ProxyRelease#askHowEnded}. */
    public void onEndKnown(final Id id, final String name, final LeaseVerdict verdict, final LeaseEnd end) {
        if (verdict == LeaseVerdict.RELEASED || end == LeaseEnd.EXPIRED || end == LeaseEnd.REVOKED) {
            forget(id, name);
        } else if (!id.isRetired && ++id.barredCount == BARRED_MAX) {
            if (end == LeaseEnd.RELEASED) {
                outsideReleases.add(name);
            }
            retire(id);
        }
    }

    private void forget(final Id id, final String name) {
        id.names.remove(name);
        if (id.names.isEmpty() && holding.remove(id)) {
            free.push(id);
        }
    }

    /** Never lends an ID again, because it is not known what it holds. */
    public void retire(final Id id) {
        if (id.isRetired) {
            return;
        }
        id.isRetired = true;
        holding.remove(id);
        id.names.forEach(name -> leases.computeIfPresent(name, (same, last) -> last.holder() == id ? null : last));
        id.names.clear();
        if (++retiredCount == RETIRED_MAX) {
            count -= retiredCount;
            retiredCount = 0;
        }
    }
}
