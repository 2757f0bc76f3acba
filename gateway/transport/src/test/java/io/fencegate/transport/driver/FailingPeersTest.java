package io.fencegate.transport.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

/** When a peer is paused, tried again and forgotten. */
class FailingPeersTest {
    private static final InetSocketAddress PEER = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
    private static final InetSocketAddress OTHER = new InetSocketAddress(InetAddress.getLoopbackAddress(), 2);

    private final FailingPeers peers = new FailingPeers();

    @Test
    void onlyAPeerThatKeepsFailingIsPaused() {
        for (int i = 0; i < FailingPeers.FAILURES_BEFORE_PAUSE; i++) {
            assertFalse(peers.isPaused(PEER, 0));
            assertEquals(i == 0, peers.onFailure(PEER, 0));
        }

        assertTrue(peers.isPaused(PEER, FailingPeers.PAUSE_NS - 1));
        assertFalse(peers.isPaused(OTHER, 0));
        assertFalse(peers.isPaused(PEER, FailingPeers.PAUSE_NS));
        peers.onFailure(PEER, FailingPeers.PAUSE_NS);
        assertTrue(peers.isPaused(PEER, FailingPeers.PAUSE_NS));
        peers.onSuccess(PEER);
        assertTrue(peers.isEmpty());
    }

    @Test
    void aPeerThatIsNoLongerTriedIsForgotten() {
        peers.onFailure(PEER, 0);
        peers.onFailure(OTHER, FailingPeers.MEMORY_NS + 1);
        peers.onSuccess(OTHER);

        assertTrue(peers.isEmpty());
    }
}
