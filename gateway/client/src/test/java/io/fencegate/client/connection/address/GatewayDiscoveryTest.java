package io.fencegate.client.connection.address;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.ConnectionString;
import io.fencegate.client.error.NotReachableException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Resolves {@code gateway=auto} against status ports on loopback. */
class GatewayDiscoveryTest {
    private final List<ServerSocket> ports = new ArrayList<>();

    @AfterEach
    void closePorts() {
        CloseHelper.closeAll(ports);
    }

    @Test
    void theFirstNodeThatNamesGatewaysDecides() throws IOException {
        final String nodes =
                "0=" + silent() + ",1=" + serving(report("")) + ",2=" + serving(report("a:1/2,b:3/9;0.0.0.0:5/6"));

        assertEquals(
                "aeron:udp?endpoint=a:1|control=a:2,aeron:udp?endpoint=b:3|control=b:9;"
                        + "aeron:udp?endpoint=127.0.0.1:5|control=127.0.0.1:6",
                GatewayDiscovery.channelOf(nodes, Duration.ofHours(1)));
    }

    @Test
    void eachNodesProblemIsNamed() throws IOException {
        final String whole = report("a:1/2,b:3/4,c:5/6");
        final String nodes = String.join(
                ",",
                silent(),
                serving(whole.substring(0, whole.indexOf(",c:5"))),
                serving(report("ipc")),
                serving(report("a:1/2|term-length=1g")));

        final String message = assertThrows(
                        NotReachableException.class, () -> GatewayDiscovery.channelOf(nodes, Duration.ofSeconds(1)))
                .getMessage();
        for (final String problem :
                List.of("no response", "not a whole status report", "serves only that host", "must be a number")) {
            assertTrue(message.contains(problem), message);
        }
    }

    @Test
    void onlyAReadyNodeWithAnEmptyRegistryShowsThatThereIsNoGateway() throws IOException {
        final Duration timeout = Duration.ofHours(1);
        assertEquals(Optional.empty(), GatewayDiscovery.find(silent() + "," + node("READY", 0), timeout, false));

        final String doubtful = node("READY", 1) + "," + node("STARTING", 0);
        assertThrows(NotReachableException.class, () -> GatewayDiscovery.find(doubtful, timeout, false));
        final String alone = node("READY", 0);
        assertThrows(NotReachableException.class, () -> GatewayDiscovery.find(alone, timeout, true));
    }

    @Test
    void aNodeThatDoesNotCountItsJournalsShowsNothing() throws IOException {
        final Map<String, String> released = Map.of("role", "sequencer", "state", "READY");
        final String nodes =
                serving(new StatusReport(Map.of("gateway", ""), List.of(released)).format()) + "," + node("READY", 1);
        assertThrows(NotReachableException.class, () -> GatewayDiscovery.find(nodes, Duration.ofHours(1), false));
    }

    @Test
    void onlyAReadyNodesJournalsShowAGateway() {
        assertTrue(showsGateway("", "READY", "1"));
        assertTrue(showsGateway("a:1/2", "STARTING", "0"));
        assertFalse(showsGateway("", "STARTING", "1"));
        assertFalse(showsGateway("", "READY", "0"));
    }

    private static boolean showsGateway(final String gateway, final String state, final String journals) {
        final Map<String, String> node = Map.of("role", "sequencer", "state", state, "journals", journals);
        return GatewayDiscovery.showsGateway(new StatusReport(Map.of("gateway", gateway), List.of(node)));
    }

    /** Returns the address of a node that knows no gateway. */
    private String node(final String state, final int journals) throws IOException {
        final Map<String, String> fields =
                Map.of("role", "sequencer", "state", state, "journals", Integer.toString(journals));
        return serving(new StatusReport(Map.of("gateway", ""), List.of(fields)).format());
    }

    @Test
    void aChannelAndAConnectionStringNameTheSameGateways() {
        final String gateways = "a:1/2,[::1]:3/9;ipc";
        assertEquals(gateways, GatewayAddress.ofChannel(GatewayAddress.toChannel(gateways)));
    }

    @Test
    void gatewaysAreDiscoveredUnlessTheUrlNamesThemOrNone() {
        final ConnectionString auto = ConnectionString.parse("fencegate://a,b,c?gateway=auto");
        assertTrue(auto.isGatewayDiscovered());
        assertEquals(Optional.empty(), auto.gatewayChannel());
        assertTrue(ConnectionString.parse("fencegate://a,b,c").isGatewayDiscovered());
        assertFalse(ConnectionString.parse("fencegate://a?gateway=none").isGatewayDiscovered());
        assertEquals(
                Optional.empty(),
                ConnectionString.parse("fencegate://a?gateway=none").gatewayChannel());
        assertThrows(IllegalArgumentException.class, () -> ConnectionString.parse("fencegate:local?gateway=none"));
        assertFalse(ConnectionString.parse("fencegate://a?gateway=auto:13140").isGatewayDiscovered());
        assertThrows(IllegalArgumentException.class, () -> ConnectionString.parse("fencegate://?gateway=auto"));
    }

    private static String report(final String gateways) {
        return new StatusReport(Map.of("gateway", gateways, "later", "field"), List.of()).format();
    }

    /** The kernel accepts the connection, as for a paused server. */
    private String silent() throws IOException {
        final ServerSocket port = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
        ports.add(port);
        return "127.0.0.1:" + port.getLocalPort();
    }

    private String serving(final String text) throws IOException {
        final String address = silent();
        final ServerSocket port = ports.get(ports.size() - 1);
        new Thread(() -> {
                    try (Socket client = port.accept()) {
                        client.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
                    } catch (final IOException closed) {
                        // The test has ended.
                    }
                })
                .start();
        return address;
    }
}
