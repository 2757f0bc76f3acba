package io.fencegate.client.lease;

import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseSession;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Shows each command of a client to its keepers, since it may end or shorten a kept lease. The client's thread. */
final class Keepers {
    private static final int RECENT_MAX = 256;

    private final List<LeaseKeeper> keepers = new ArrayList<>();
    private final Deque<LeaseCommand> recent = new ArrayDeque<>();

    /** Adds a keeper, whose lease may have been released between its grant and now. */
    void add(final LeaseKeeper keeper, final LeaseSession session) {
        final long realNs = System.nanoTime();
        for (final LeaseCommand command : recent) {
            if (!command.isInFlight()
                    && command.pace().isSent()
                    && command.pace().firstSentNs() - keeper.lease().firstSentNs() > 0) {
                keeper.observe(command, realNs);
            }
        }
        for (int i = 0; i < session.size(); i++) {
            keeper.observe(session.command(i), realNs);
        }
        keepers.add(keeper);
    }

    void remove(final LeaseKeeper keeper) {
        keepers.remove(keeper);
    }

    void onBegun(final LeaseCommand command) {
        if (recent.size() == RECENT_MAX) {
            recent.removeFirst();
        }
        recent.addLast(command);
        final long realNs = System.nanoTime();
        for (int i = 0; i < keepers.size(); i++) {
            keepers.get(i).observe(command, realNs);
        }
    }
}
