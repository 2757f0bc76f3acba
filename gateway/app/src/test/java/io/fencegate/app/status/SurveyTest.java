package io.fencegate.app.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.client.connection.address.GatewayDiscovery;
import io.fencegate.client.connection.address.HostPort;
import io.fencegate.client.connection.address.StatusReport;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Which servers a survey lists. No server runs. */
class SurveyTest {
    private static final String NODES = "a:13110,b:13110,c:13110";

    @Test
    void aProxyKeepsItsIndexWhileAnotherHostIsDown() {
        final List<String> proxies = new Survey(new FirstHostDown())
                .run(GatewayDiscovery.nodesOf(NODES), "").stream()
                        .filter(server -> server.role().equals(Server.PROXY))
                        .map(proxy -> proxy.node() + " " + proxy.address())
                        .toList();
        assertEquals(List.of("1 b:7379", "2 c:7379"), proxies);
    }

    /** The other hosts report their proxies. */
    private static final class FirstHostDown implements ReportSource {
        @Override
        public CompletableFuture<StatusReport> ask(final HostPort server) {
            if (server.host().equals("a")) {
                return CompletableFuture.failedFuture(new IOException("refused"));
            }
            return CompletableFuture.completedFuture(new StatusReport(
                    Map.of("sequencer", NODES),
                    List.of(Map.of("role", Server.PROXY, "state", "READY", "listen", "0.0.0.0:7379"))));
        }

        @Override
        public String hostOf(final HostPort server) {
            return server.host();
        }
    }
}
