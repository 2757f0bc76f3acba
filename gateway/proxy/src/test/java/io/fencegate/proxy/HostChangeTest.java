package io.fencegate.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.connection.address.GatewayAddress;
import io.fencegate.client.connection.address.GatewayDiscovery;
import io.fencegate.client.connection.address.HostPort;
import io.fencegate.client.connection.address.HostTracker;
import io.fencegate.client.connection.address.StatusQuery;
import io.fencegate.client.connection.address.StatusReport;
import io.fencegate.client.gateway.GatewayPlace;
import io.fencegate.client.gateway.GatewaySession;
import io.fencegate.client.gateway.LeaderFinder;
import io.fencegate.client.relay.Topology;
import io.fencegate.proxy.engine.ClientBackend;
import io.fencegate.proxy.metrics.ProxyCounter;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testsupport.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients and proxies follow the host list of a status port, which the test plays beside real servers. */
@Tag("system")
class HostChangeTest {
    private static final String PATIENT = "&timeout=60s&ttl=1h";
    private static final int RESIZED = 1 << 20;

    private final List<AutoCloseable> started = new ArrayList<>();
    private EmbeddedFencegate servers;
    private FakeStatusPort status;
    private TestCertificate certificate;

    @AfterEach
    void close() {
        Collections.reverse(started);
        CloseHelper.closeAll(started);
    }

    @Test
    void holdersAndFollowersGoFromOneMemberToThreeWithoutTheFirst() throws Exception {
        start(EmbeddedFencegate.startReplicated());
        final String first = gatewayLeader();
        status.report(0, status.address(), first);
        final ClientConfig config = servers.clientConfig().withGateway(GatewayAddress.toChannel(first));
        final TlsProxy proxy = startProxy(config);
        final List<HeldLock> locks = new ArrayList<>();
        final AtomicInteger followed = new AtomicInteger();
        for (final String url : List.of(proxy.url(), "fencegate://" + status.address() + "?gateway=auto")) {
            final FencegateConnection gate = add(FencegateConnection.connect(url + PATIENT));
            final String name = "lock-" + locks.size();
            add(gate.follow(name, 0, record -> followed.incrementAndGet()));
            locks.add(add(gate.mutex(name).acquire()));
        }
        locks.forEach(held -> held.write(new byte[1]));
        Await.until(() -> followed.get() == 2);

        servers.stopGatewayLeader();
        status.report(RESIZED, status.address(), udpGateways());

        locks.forEach(held -> assertEquals(1, held.write(new byte[1]).offset()));
        Await.until(() -> followed.get() == 4);
        assertTrue(locks.stream().allMatch(HeldLock::isHeld));
    }

    @Test
    void anIpcClientGoesOverToUdpAndADriverOfItsOwn() throws Exception {
        start(EmbeddedFencegate.start());
        status.report(0, status.address(), udpGateways());
        final ClientConfig config = servers.clientConfig();
        final HostTracker hosts = add(FencegateClient.newHostTracker(config, Duration.ofMillis(50)));
        final FencegateClient client = add(FencegateClient.connect(config, hosts));
        final FencedWriter writer = client.open(
                client.acquire("local", Duration.ofHours(1), Duration.ZERO).grant());
        writer.write(new byte[1]);
        Await.until(hosts::isFollowing);
        assertNull(client.gatewayLink("local").address().endpoint());

        status.report(RESIZED, status.address(), udpGateways());
        Await.until(() -> hosts.current().resizes() == 1);
        client.poll();

        assertEquals(1, writer.write(new byte[1]).offset());
        assertTrue(
                udpGateways().startsWith(client.gatewayLink("local").address().endpoint()));
        assertNotEquals(
                config.aeronDirectoryName(),
                client.gatewayLink("local").aeron().context().aeronDirectoryName());
        client.acquire("other", Duration.ofHours(1), Duration.ZERO);
    }

    @Test
    void aJavaClientMovesToAProxyThatItsUrlLacks() throws Exception {
        start(EmbeddedFencegate.start());
        final TlsProxy second = startProxy(servers.clientConfig());
        status.reportProxy(second.port());
        status.report(0, status.address(), udpGateways());
        final TlsProxy first = startProxy(servers.clientConfig());
        try (RawClient raw = rawClientOf(first)) {
            Await.until(() -> raw.call("FG.HOSTS").contains(":" + second.port()));
        }
        final FencegateConnection gate = add(FencegateConnection.connect(second.url("", first.port()) + PATIENT));
        final HeldLock held = add(gate.mutex("moved").acquire());

        first.close();

        assertEquals(0, held.write(new byte[1]).offset());
        assertEquals(1, second.counter(ProxyCounter.JAVA_CLIENTS));
    }

    @Test
    void aMultiplexedConnectionGetsEachNewList() throws Exception {
        start(EmbeddedFencegate.start());
        final TlsProxy proxy = startProxy(servers.clientConfig());
        try (RawClient raw = rawClientOf(proxy)) {
            assertEquals("+OK", raw.call("FG.MULTIPLEX"));
            assertEquals("[:0 +PONG]", raw.call("PING"));
            assertEquals("[:1 $-1]", raw.call("FG.HOSTS"));
            for (int version = 0; version < 2; version++) {
                status.reportProxy(7379);
                status.report(version, status.address(), udpGateways());
                assertEquals("[:1 ['c1' :" + version + " ['127.0.0.1:7379']]]", raw.reply());
            }
        }
    }

    @Test
    void aResizeThatKeepsNoHostIsFollowed() throws Exception {
        final FakeStatusPort old = add(new FakeStatusPort(0));
        final FakeStatusPort planned = add(new FakeStatusPort(0));
        old.report(0, old.address(), "");
        old.reportPlan(planned.address());
        final HostTracker hosts = add(FencegateClient.newHostTracker(
                ClientConfig.of("").withSequencer("0=" + old.address()), Duration.ofHours(1)));
        hosts.onMissed();
        Await.until(hosts::isFollowing);

        old.close();
        planned.report(RESIZED, planned.address(), "");

        Await.until(() -> {
            hosts.onMissed();
            return ("0=" + planned.address()).equals(hosts.current().sequencer());
        });
    }

    @Test
    void aHostsProxyTakesOnlyAuthenticatedAddressesAndAsksForThemOnlyAfterAChange() throws Exception {
        final FakeStatusPort open = add(new FakeStatusPort(0));
        final FakeStatusPort link = add(new FakeStatusPort(0));
        for (final FakeStatusPort port : List.of(open, link)) {
            port.report(0, open.address(), "");
            port.reportProxy(7379);
        }
        final AtomicInteger links = new AtomicInteger();
        final HostTracker hosts = add(FencegateClient.newHostTracker(
                ClientConfig.of("").withSequencer("0=" + open.address()), Duration.ofMillis(5)));
        hosts.learnProxies(_ -> {
            links.incrementAndGet();
            return reportOf(HostPort.parse("link", link.address(), 0));
        });
        hosts.onMissed();
        Await.until(() -> open.queries() > 3);
        assertEquals(1, links.get());

        open.report(RESIZED, open.address(), "");
        open.reportProxy(7380);
        Await.until(() -> links.get() > 2);
        assertEquals(new Topology("c1", 0, List.of("127.0.0.1:7379")), hosts.topology());

        link.reportProxy(7380);
        link.report(RESIZED, open.address(), "");
        Await.until(() -> hosts.topology().equals(new Topology("c1", RESIZED, List.of("127.0.0.1:7380"))));
    }

    @Test
    void aUrlMayListAnyOneNodeOfASequencerWithoutStatusPorts() {
        servers = add(EmbeddedFencegate.start(3));
        final List<HostPort> nodes =
                GatewayDiscovery.nodesOf(servers.clientConfig().ingressEndpoints());
        for (final HostPort node : nodes) {
            // It is wrong for every node.
            try (FencegateClient client =
                    FencegateClient.connect(servers.clientConfig().withSequencer("7=" + node))) {
                assertEquals(List.of(), client.leases(""));
            }
        }
    }

    private void start(final EmbeddedFencegate embedded) throws Exception {
        servers = add(embedded);
        certificate = new TestCertificate();
        status = add(new FakeStatusPort(
                GatewayDiscovery.nodesOf(servers.clientConfig().ingressEndpoints())
                        .get(0)
                        .port()));
    }

    private String udpGateways() {
        return servers.udpUrl().replaceFirst(".*gateway=([^&]*).*", "$1");
    }

    private String gatewayLeader() {
        final ClientConfig config = servers.clientConfig();
        try (Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(config.aeronDirectoryName()));
                LeaderFinder finder = new LeaderFinder(
                        () -> aeron, GatewayPlace.of(config.gatewayChannel()), 1, "", config.times())) {
            Await.until(() -> {
                final GatewaySession session = finder.poll(System.nanoTime(), false, true);
                CloseHelper.close(session);
                return session != null;
            });
            return List.of(udpGateways().split(",")).stream()
                    .filter(member -> member.startsWith(finder.leader().endpoint()))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private RawClient rawClientOf(final TlsProxy proxy) throws Exception {
        return new RawClient(
                certificate.clientContext(null).getSocketFactory().createSocket("127.0.0.1", proxy.port()));
    }

    private TlsProxy startProxy(final ClientConfig config) throws Exception {
        return add(new TlsProxy(
                ClientBackend.connectOnHost(config, HostChangeTest::reportOf),
                certificate,
                null,
                ProxyConfig.JAVA_CLIENTS_DEFAULT));
    }

    private static CompletableFuture<StatusReport> reportOf(final HostPort host) {
        return StatusQuery.start(host, Duration.ofSeconds(10));
    }

    private <T extends AutoCloseable> T add(final T component) {
        started.add(component);
        return component;
    }
}
