package io.fencegate.replica.transfer;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Finds out whether any peer can provide an intact journal. A copy can be spoiled while it is made, so a peer's own
 * journal counts as damaged only when two copies in a row are damaged at the same position. Not thread-safe.
 */
final class PeerDamage {
    private final Map<Integer, Long> positionsByPeer = new HashMap<>();
    private final Set<Integer> damagedPeers = new HashSet<>();
    private final int peers;

    PeerDamage(final int peers) {
        this.peers = peers;
    }

    void onDamagedCopy(final int peer, final long position) {
        if (Objects.equals(positionsByPeer.put(peer, position), position)) {
            damagedPeers.add(peer);
        } else {
            damagedPeers.remove(peer);
        }
    }

    boolean isInEveryPeer() {
        return damagedPeers.size() == peers;
    }
}
