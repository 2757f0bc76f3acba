package io.fencegate.testkit;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.error.LockLostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The kit with three gateway members. The first test is the replicated end-to-end path of the default build. */
class ReplicatedKitTest {
    /** No renewal falls into a test, so only the gateway can tell a holder that it was replaced. */
    private static final Duration TTL = Duration.ofHours(1);

    @Test
    void aReplacedHoldersWriteIsRefused() throws Exception {
        try (EmbeddedFencegate kit = EmbeddedFencegate.startReplicated();
                FencegateConnection remote = FencegateConnection.connect(kit.udpUrl());
                HeldLock first = kit.connect().lock("orders", TTL).acquire()) {
            assertEquals(1, first.write(bytes("first")).sequence());

            kit.expireLease("orders");
            try (HeldLock second = remote.lock("orders", TTL).acquire()) {
                assertTrue(second.token() > first.token());
                assertEquals(1, second.write(bytes("second")).sequence());
            }

            assertThrows(LockLostException.class, () -> first.write(bytes("stale")));
            assertArrayEquals(
                    bytes("second"), remote.read("orders").orElseThrow().payload());
            assertTrue(Files.isDirectory(kit.journalDirectory()));
            assertThrows(IllegalStateException.class, () -> kit.restartGateway(first.token()));
        }
    }

    @Test
    @Tag("system")
    void writesGoOnAfterFailoversAndARestart() throws Exception {
        try (EmbeddedFencegate kit = EmbeddedFencegate.startReplicated();
                FencegateConnection gate = FencegateConnection.connect(kit.url() + "&timeout=60s");
                HeldLock held = gate.lock("orders", TTL).acquire()) {
            assertEquals(1, held.write(bytes("before")).sequence());

            kit.stopGatewayLeader();
            assertEquals(2, held.write(bytes("with two members")).sequence());

            // The member that was stopped comes back, so that a majority survives the second failover.
            kit.startGateway();
            kit.stopGatewayLeader();
            assertEquals(3, held.write(bytes("after a second failover")).sequence());

            kit.stopGatewayLeader();
            assertThrows(IllegalStateException.class, kit::stopGatewayLeader);

            kit.stopGateway();
            kit.startGateway();
            assertEquals(4, held.write(bytes("after a restart")).sequence());
        }
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
