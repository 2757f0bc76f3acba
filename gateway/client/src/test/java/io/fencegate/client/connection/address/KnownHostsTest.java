package io.fencegate.client.connection.address;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.link.ServerList;
import io.fencegate.client.relay.Topology;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Which reports a client follows, and what becomes of its addresses. */
class KnownHostsTest {
    private static final String ABC = "0=a:13110,1=b:13110,2=c:13110";

    private KnownHosts hosts = new KnownHosts(ABC, channel("a,b,c"));

    @Test
    void completeSettingsStayAsTheyAre() {
        assertTrue(report("a", "c1", 0, "a,b,c"));
        assertEquals(ServerList.CONFIGURED, hosts.servers());
    }

    @Test
    void oneHostIsEnough() {
        hosts = new KnownHosts("0=b:13110", channel("b"));
        report("b", "c1", 0, "a,b,c");
        assertEquals(new ServerList(ABC, channel("a,b,c"), null, 0), hosts.servers());
    }

    @Test
    void onlyAResizeEndsTheSessions() {
        report("a", "c1", 0, "a,b,c");
        report("a", "c1", 1, "a,d,c");
        assertEquals(new ServerList("0=a:13110,1=d:13110,2=c:13110", channel("a,d,c"), null, 0), hosts.servers());
        report("d", "c1", 1 << 20, "d");
        assertEquals(new ServerList("0=d:13110", channel("d"), null, 1), hosts.servers());
        report("e", "c1", 2 << 20, "e");
        assertEquals(new ServerList("0=e:13110", channel("e"), null, 2), hosts.servers());
        report("a", "c1", 3 << 20, "a,b,c");
        assertEquals(new ServerList(null, null, null, 3), hosts.servers());
    }

    @Test
    void noOtherListIsFollowed() {
        assertFalse(report("a", null, 9, "x,y,z"));
        assertTrue(report("a", "c1", 5, "a,b,c"));
        assertFalse(report("b", "c1", 4, "x,y,z"));
        assertFalse(report("b", "c2", 6, "x,y,z"));
        assertFalse(report("b", null, 6, "x,y,z"));
        assertThrows(IllegalArgumentException.class, () -> report("b", "c1", 6, "x,no host,z"));

        assertEquals(ServerList.CONFIGURED, hosts.servers());
        assertEquals(new Topology("c1", 5, List.of()), hosts.topology());
    }

    @Test
    void otherNamesOfTheHostsHoldUntilAChange() {
        hosts = new KnownHosts("0=x:13110,1=y:13110,2=z:13110", channel("x,y,z"));
        report("x", "c1", 0, "a,b,c");
        assertEquals(ServerList.CONFIGURED, hosts.servers());
        report("x", "c1", 1, "a,b,d");
        assertEquals(channel("a,b,d"), hosts.servers().gateway());
    }

    @Test
    void aGatewayOutsideTheClusterIsLeftAlone() {
        hosts = new KnownHosts(ABC, channel("copy"));
        report("a", "c1", 1, "a,b,d");
        assertEquals(new ServerList("0=a:13110,1=b:13110,2=d:13110", null, null, 0), hosts.servers());
    }

    @Test
    void aChannelKeepsItsParameters() {
        hosts = new KnownHosts(null, channel("a") + "|mtu=1280");
        assertEquals(List.of(new HostPort("a", 13_140)), hosts.configured());
        report("a", "c1", 1, "a,b,c");

        assertNull(hosts.servers().sequencer());
        assertEquals(
                "a:13140/13141,b:13140/13141,c:13140/13141",
                GatewayAddress.ofChannel(hosts.servers().gateway()));
        assertEquals(4, (hosts.servers().gateway() + "|").split("mtu=1280").length);
    }

    @Test
    void ipcLastsUntilTheOneHostIsResized() {
        hosts = new KnownHosts("0=a:13110", "aeron:ipc");
        report("a", "c1", 7, "a");
        assertFalse(hosts.hasLeftIpc());
        report("a", "c1", 1 << 20, "a,b,c");
        assertTrue(hosts.hasLeftIpc());
        assertEquals(channel("a,b,c"), hosts.servers().gateway());
    }

    @Test
    void anIpcGatewayBesideThreeHostsIsNotTheirs() {
        hosts = new KnownHosts(ABC, "aeron:ipc");
        report("a", "c1", 0, "a,b,c");
        report("a", "c1", 1, "a");
        assertNull(hosts.servers().gateway());
    }

    @Test
    void plannedHostsAreAskedAndTheirProxiesReported() {
        final Map<String, String> planning = process("c1", 0, "a,b,c");
        planning.put("nextHosts", "d:13110");
        hosts.onReport(node("a"), new StatusReport(planning, proxy("0.0.0.0:7379")));
        hosts.onReport(node("b"), new StatusReport(process("c1", 0, "a,b,c"), proxy("127.0.0.1:7379")));
        hosts.onReport(node("c"), new StatusReport(process("c2", 0, "c"), proxy("0.0.0.0:7379")));
        hosts.onReport(node("d"), new StatusReport(process(null, 0, "d"), proxy("10.0.0.4:7400")));

        assertEquals(ServerList.CONFIGURED, hosts.servers());
        assertEquals(List.of(node("a"), node("b"), node("c"), node("d")), hosts.listed());
        assertEquals(List.of("a:7379", "10.0.0.4:7400"), hosts.topology().proxies());
        report("a", "c1", 0, "a,b,c");
        assertFalse(hosts.isResizing());
    }

    private boolean report(final String sender, final String cluster, final long version, final String names) {
        return hosts.onReport(node(sender), new StatusReport(process(cluster, version, names), List.of()));
    }

    private static Map<String, String> process(final String cluster, final long version, final String names) {
        final Map<String, String> fields = new HashMap<>(Map.of("hostsVersion", Long.toString(version)));
        fields.put("sequencer", withPort(names, 13_110));
        fields.put("gateway", withPort(names, 13_140));
        if (cluster != null) {
            fields.put("cluster", cluster);
        }
        return fields;
    }

    private static List<Map<String, String>> proxy(final String listen) {
        return List.of(Map.of("role", "proxy", "listen", listen));
    }

    private static String withPort(final String names, final int port) {
        return Arrays.stream(names.split(",")).map(name -> name + ":" + port).collect(Collectors.joining(","));
    }

    private static HostPort node(final String name) {
        return new HostPort(name, 13_110);
    }

    private static String channel(final String names) {
        return GatewayAddress.toChannel(names);
    }
}
