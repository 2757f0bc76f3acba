package io.fencegate.assembly;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.core.fence.IssuerRule;
import io.fencegate.core.login.CredentialBook;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stopping and starting the servers of an embedded deployment. */
@Tag("system")
class EmbeddedDeploymentTest {
    @TempDir
    private Path directory;

    @Test
    void aGatewayStartsAgainAfterAFailedStop() throws Exception {
        try (EmbeddedDeployment servers =
                new EmbeddedDeployment(directory, 1, 1, IssuerRule.SEQUENCER, CredentialBook.NONE)) {
            try (FencegateConnection gate = FencegateConnection.connect(servers.udpUrl() + "&timeout=60s");
                    HeldLock held = gate.lock("orders", Duration.ofHours(1)).acquire()) {
                held.write(new byte[1]);

                // The interrupt fails the journal's last sync.
                Thread.currentThread().interrupt();
                assertThrows(UncheckedIOException.class, servers::stopGateway);
                Thread.interrupted();

                assertFalse(servers.isGatewayRunning());
                servers.startGateway();
                assertEquals(2, held.write(new byte[1]).sequence());
            }
        }
    }
}
