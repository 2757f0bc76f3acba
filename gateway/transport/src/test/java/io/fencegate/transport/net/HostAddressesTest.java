package io.fencegate.transport.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each lookup blocks until the test responds to it. */
@Timeout(60)
class HostAddressesTest {
    private static final InetSocketAddress OLD = new InetSocketAddress("127.0.0.1", 1);
    private static final InetSocketAddress NEW = new InetSocketAddress("127.0.0.2", 1);

    private final Semaphore lookups = new Semaphore(0);
    private final BlockingQueue<InetAddress[]> responses = new LinkedBlockingQueue<>();
    private final List<String> lines = new ArrayList<>();
    private final HostAddresses addresses = new HostAddresses(this::lookUp, 0, lines::add);

    @AfterEach
    void close() {
        addresses.close();
    }

    @Test
    void aNameServerThatHangsBlocksNoCaller() throws InterruptedException {
        assertNull(addresses.resolve("peer"));
        assertEquals(OLD.getAddress(), addresses.resolve("127.0.0.1"));
        lookups.acquire();

        respond(NEW.getAddress());

        assertEquals(NEW.getAddress(), addresses.resolve("peer"));
        assertTrue(addresses.hasMoved("peer", InetSocketAddress.createUnresolved("peer", 1)));
    }

    @Test
    void anAddressLastsThroughAnOutageAndARotationUntilTheNameMoves() throws InterruptedException {
        addresses.resolve("peer");
        lookups.acquire();
        respond(OLD.getAddress());

        respond();
        respond();
        assertEquals(OLD.getAddress(), addresses.resolve("peer"));
        respond(NEW.getAddress(), OLD.getAddress());
        assertFalse(addresses.hasMoved("peer", OLD));
        respond(NEW.getAddress());
        assertTrue(addresses.hasMoved("peer", OLD));

        assertEquals(
                List.of(
                        "cannot resolve a host name, and keeps trying: host=peer",
                        "resolved a host name: host=peer address=127.0.0.1",
                        "resolved a host name: host=peer address=127.0.0.2"),
                lines);
    }

    /** Returns when the next lookup has started. */
    private void respond(final InetAddress... found) throws InterruptedException {
        responses.add(found);
        lookups.acquire();
    }

    private InetAddress[] lookUp(final String host) throws UnknownHostException {
        lookups.release();
        try {
            final InetAddress[] found = responses.take();
            if (found.length > 0) {
                return found;
            }
        } catch (final InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
        throw new UnknownHostException(host);
    }
}
