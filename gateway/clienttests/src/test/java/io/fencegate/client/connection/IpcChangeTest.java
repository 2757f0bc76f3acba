package io.fencegate.client.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.client.connection.address.HostTracker;
import io.fencegate.client.connection.address.StatusReport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An IPC client whose cluster grows, against a scripted status port. */
class IpcChangeTest {
    @Test
    void theChangeToUdpIsLoggedOnce() throws IOException {
        try (LogCapture log = new LogCapture();
                ServerSocket status = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                HostTracker tracker = new HostTracker(
                        "0=127.0.0.1:" + status.getLocalPort(), "aeron:ipc", Duration.ofMillis(10), new NoDriver())) {
            status.setSoTimeout(60_000);
            tracker.onMissed();
            // The tracker asks again only after it has handled a report.
            report(status, 0, "a:13140");
            report(status, 0, "a:13140");
            assertEquals(List.of(), log.lines("from IPC to UDP"));

            for (int i = 0; i < 3; i++) {
                report(status, 1 << 20, "a:13140,b:13140,c:13140");
            }
            assertEquals(1, log.lines("WARNING", "from IPC to UDP", "b:13140").size());
        }
    }

    private static void report(final ServerSocket status, final long version, final String gateway) throws IOException {
        final Map<String, String> fields = Map.of(
                "cluster",
                "c1",
                "hostsVersion",
                Long.toString(version),
                "sequencer",
                "127.0.0.1:" + status.getLocalPort(),
                "gateway",
                gateway);
        try (Socket query = status.accept()) {
            query.getOutputStream()
                    .write(new StatusReport(fields, List.of()).format().getBytes(StandardCharsets.US_ASCII));
        }
    }

    private static final class NoDriver implements HostTracker.SpareDriver {
        @Override
        public String launch() {
            return null;
        }

        @Override
        public void close() {
            // It starts nothing.
        }
    }
}
