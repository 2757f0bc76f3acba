package io.fencegate.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.Receipt;
import io.fencegate.client.connection.ConnectionString;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.Follower;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.login.Login;
import io.fencegate.client.relay.ProxyAddresses;
import io.fencegate.client.relay.RelayLink;
import io.fencegate.client.relay.RelayStream;
import io.fencegate.client.relay.StreamKind;
import io.fencegate.harness.TcpForwarder;
import io.fencegate.proxy.metrics.ProxyCounter;
import io.fencegate.storage.eventloop.GatewayCounter;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testsupport.Await;
import java.lang.management.ManagementFactory;
import java.net.DatagramSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A Java client keeps its locks, writes and follows when its proxy or a server fails. */
@Tag("system")
class JavaClientFailoverTest {
    private static final String PATIENT = "&timeout=60s&ttl=1h";

    private static EmbeddedFencegate servers;
    private static TestCertificate certificate;

    private final List<AutoCloseable> started = new ArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        servers = EmbeddedFencegate.startReplicated();
        certificate = new TestCertificate();
    }

    @AfterAll
    static void stop() {
        servers.close();
    }

    @AfterEach
    void close() {
        Collections.reverse(started);
        CloseHelper.closeAll(started);
    }

    @Test
    void pipelinedWritesAndAFollowAreExactAcrossProxiesAndLeaders() throws Exception {
        final TlsProxy first = startProxy(servers.clientConfig());
        final TlsProxy second = startProxy(servers.clientConfig());
        final TcpForwarder balancer = add(new TcpForwarder(first.port()));
        final FencegateConnection gate = add(FencegateConnection.connect(first.url("", balancer.port()) + PATIENT));
        final List<String> followed = new CopyOnWriteArrayList<>();
        final Follower follower = gate.follow("exact", 0, record -> followed.add(numberOf(record.payload())));
        final List<String> numbers =
                IntStream.range(0, 2_000).mapToObj(Integer::toString).toList();

        try (follower;
                HeldLock held = gate.mutex("exact").acquire()) {
            final List<CompletableFuture<Receipt>> receipts = new ArrayList<>();
            for (int i = 0; i < numbers.size(); i++) {
                // Some messages are longer than a TLS record, and some than a stream's credit is.
                receipts.add(held.writeAsync((i + " ".repeat(i % 50 == 0 ? 60_000 : 1)).getBytes(UTF_8)));
                if (i == 1_000) {
                    servers.stopGatewayLeader();
                } else if (i % 300 == 0) {
                    balancer.breakAndForwardTo((i % 600 == 0 ? second : first).port());
                }
            }
            receipts.forEach(CompletableFuture::join);
            Await.until(() -> followed.size() >= numbers.size());
            assertEquals(numbers, followed);
            assertTrue(held.isConfirmed());
        } finally {
            servers.startGateway();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFullWindowOfWritesOutlivesItsLeader(final boolean hasTls) throws Exception {
        final String url = hasTls ? startProxy(servers.clientConfig()).url() : servers.udpUrl();
        final FencegateConnection gate = add(FencegateConnection.connect(url + PATIENT));
        final String name = "window/" + hasTls;
        final List<String> numbers =
                IntStream.range(0, 40_000).mapToObj(Integer::toString).toList();

        try (HeldLock held = gate.mutex(name).acquire()) {
            final List<CompletableFuture<Receipt>> receipts = new ArrayList<>();
            for (int i = 0; i < numbers.size(); i++) {
                receipts.add(held.writeAsync(numbers.get(i).getBytes(UTF_8)));
                if (i == numbers.size() / 2) {
                    servers.stopGatewayLeader();
                }
            }
            for (int i = 0; i < numbers.size(); i++) {
                assertEquals(i, receipts.get(i).join().offset());
            }
            final Queue<String> followed = new ConcurrentLinkedQueue<>();
            add(gate.follow(name, 0, record -> followed.add(numberOf(record.payload()))));
            Await.until(() -> followed.size() >= numbers.size());
            assertEquals(numbers, List.copyOf(followed));
        } finally {
            servers.startGateway();
        }
    }

    @Test
    void aConnectionSleepsUntilACallerOrALostProxyWakesIt() throws Exception {
        final TlsProxy proxy = startProxy(servers.clientConfig());
        final TcpForwarder balancer = add(new TcpForwarder(proxy.port()));
        final Set<Thread> others = Thread.getAllStackTraces().keySet();
        final FencegateConnection gate = add(FencegateConnection.connect(proxy.url("", balancer.port()) + PATIENT));
        try (HeldLock held = gate.mutex("asleep").acquire()) {
            awaitSleepOfNewConnections(others);
            assertTrue(held.write(new byte[1]).verdict().isSuccess());

            balancer.breakAndForwardTo(proxy.port());
            Await.until(() -> proxy.counter(ProxyCounter.CONNECTIONS_ACCEPTED) > 1);
            awaitSleepOfNewConnections(others);
            assertTrue(held.write(new byte[1]).verdict().isSuccess());
        }
    }

    /** Waits until their threads have used no CPU for longer than any tick. */
    private static void awaitSleepOfNewConnections(final Set<Thread> others) {
        final List<Thread> loops = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("fencegate-connection") && !others.contains(thread))
                .toList();
        final AtomicLong usedNs = new AtomicLong();
        final AtomicLong sinceNs = new AtomicLong();
        Await.until(() -> {
            final long nowNs = System.nanoTime();
            final long cpuNs = loops.stream()
                    .mapToLong(thread -> ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId()))
                    .sum();
            if (usedNs.getAndSet(cpuNs) != cpuNs) {
                sinceNs.set(nowNs);
            }
            return cpuNs > 0 && nowNs - sinceNs.get() > TimeUnit.MILLISECONDS.toNanos(600);
        });
    }

    private static String numberOf(final byte[] payload) {
        return new String(payload, UTF_8).strip();
    }

    @Test
    void aWaiterHasItsGatewaySessionBeforeItsGrant() throws Exception {
        final EmbeddedFencegate own = add(EmbeddedFencegate.start());
        final HeldLock held = own.connect().mutex("awaited").acquire();
        final FencegateConnection gate =
                add(FencegateConnection.connect(startProxy(own.clientConfig()).url() + PATIENT));
        final Aeron aeron = add(Aeron.connect(
                new Aeron.Context().aeronDirectoryName(own.clientConfig().aeronDirectoryName())));
        assertEquals(0, relayedSessions(aeron.countersReader()));

        final CompletableFuture<Optional<HeldLock>> next = gate.mutex("awaited").tryAcquireAsync(Duration.ofHours(1));

        Await.until(() -> relayedSessions(aeron.countersReader()) == 1);
        held.close();
        next.join().orElseThrow().close();
    }

    private static long relayedSessions(final CountersReader counters) {
        return IntStream.rangeClosed(0, counters.maxCounterId())
                .filter(id -> counters.getCounterTypeId(id) == GatewayCounter.SESSIONS_RELAYED.typeId())
                .mapToLong(counters::getCounterValue)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aSilentProxyIsLeftAndAWriteWithoutItsReplyIsStoredOnce() throws Exception {
        final TlsProxy proxy = startProxy(servers.clientConfig());
        final TcpForwarder silent = add(new TcpForwarder(proxy.port()));
        final FencegateConnection gate =
                add(FencegateConnection.connect(proxy.url("", silent.port(), proxy.port()) + PATIENT));
        try (HeldLock held = gate.mutex("silent").acquire()) {
            held.write(new byte[1]);
            silent.dropReplies(true);
            held.write(new byte[2]);

            assertTrue(silent.droppedLength() > 0);
            assertEquals(2, gate.read("silent", 0, record -> {}));
            assertTrue(held.isConfirmed());
        }
    }

    @Test
    void aHolderThatWasReplacedDuringItsMoveIsFenced() throws Exception {
        final TlsProxy proxy = startProxy(servers.clientConfig());
        final TcpForwarder balancer = add(new TcpForwarder(proxy.port()));
        final FencegateConnection gate = add(FencegateConnection.connect(proxy.url("", balancer.port()) + PATIENT));
        final HeldLock held = gate.mutex("replaced").acquire();
        balancer.dropReplies(true);
        servers.expireLease("replaced");
        balancer.breakAndForwardTo(proxy.port());
        balancer.dropReplies(false);
        // A write to the old connection would be in doubt.
        assertTrue(gate.read("replaced").isEmpty());

        assertThrows(LockLostException.class, () -> held.write(new byte[1]));
        assertEquals(0, gate.read("replaced", 0, record -> {}));
    }

    @Test
    void aProxyThatIsCutOffFromTheSequencerIsLeft() throws Exception {
        final DatagramSocket nobody = add(new DatagramSocket(ProxyFixture.LOOPBACK));
        final TlsProxy cutOff =
                startProxy(servers.clientConfig().withSequencer("0=127.0.0.1:" + nobody.getLocalPort()));
        final TlsProxy connected = startProxy(servers.clientConfig());
        final FencegateConnection gate =
                add(FencegateConnection.connect(cutOff.url("", cutOff.port(), connected.port()) + PATIENT));

        assertTrue(gate.mutex("cut-off").write(new byte[1]).verdict().isSuccess());
        Await.until(() -> cutOff.counter(ProxyCounter.JAVA_CLIENTS) == 0);
    }

    @Test
    void aClientThatMissesAServerDoesNotMoveToTheSameProxy() throws Exception {
        final DatagramSocket nobody = add(new DatagramSocket(ProxyFixture.LOOPBACK));
        final TlsProxy proxy = startProxy(servers.clientConfig().withSequencer("0=127.0.0.1:" + nobody.getLocalPort()));
        final ProxyAddresses addresses =
                ConnectionString.parse(proxy.url()).proxies().orElseThrow();
        final RelayLink link = add(new RelayLink(addresses, Login.NONE).await(TimeUnit.MINUTES.toNanos(1)));
        final RelayStream stream = link.open(StreamKind.SEQUENCER, 0, 0);
        link.watch(() -> true);

        Await.until(() -> link.checkConnection()
                && proxy.counter(ProxyCounter.CONNECTIONS_ACCEPTED) > 1
                && proxy.counter(ProxyCounter.CONNECTIONS) == 0
                && proxy.counter(ProxyCounter.COMMANDS) >= 4);
        Await.until(() -> link.checkConnection() && proxy.counter(ProxyCounter.JAVA_CLIENTS) == 1);
        assertNull(stream.endReason());
    }

    @Test
    void aCertificateThatIsRefusedLaterIsNamedAsTheCause() throws Exception {
        final TlsProxy trusted = startProxy(servers.clientConfig());
        final TlsProxy other = add(TlsProxy.start(servers.clientConfig()));
        final TcpForwarder balancer = add(new TcpForwarder(trusted.port()));
        final FencegateConnection gate = add(FencegateConnection.connect(trusted.url("", balancer.port()) + PATIENT));

        balancer.breakAndForwardTo(other.port());
        Await.until(() -> gate.failure().toString().contains("the TLS handshake failed"));

        balancer.breakAndForwardTo(trusted.port());
        Await.until(() -> gate.failure().isEmpty());
    }

    @Test
    void aClientStartsAgainIfItsOnlyProxyGetsOtherGateways() throws Exception {
        final EmbeddedFencegate single = add(EmbeddedFencegate.start());
        final TlsProxy before = startProxy(single.clientConfig());
        final TlsProxy after = startProxy(servers.clientConfig());
        final TcpForwarder balancer = add(new TcpForwarder(before.port()));
        final FencegateConnection gate = add(FencegateConnection.connect(before.url("", balancer.port()) + PATIENT));
        final HeldLock held = gate.mutex("moved").acquire();

        balancer.breakAndForwardTo(after.port());
        Await.until(() -> !held.isHeld());

        gate.mutex("moved-on", Duration.ofMinutes(1)).write(new byte[1]);
        assertTrue(servers.connect().read("moved-on").isPresent());
    }

    private TlsProxy startProxy(final ClientConfig config) throws Exception {
        return add(new TlsProxy(config, certificate, null, ProxyConfig.JAVA_CLIENTS_DEFAULT));
    }

    private <T extends AutoCloseable> T add(final T component) {
        started.add(component);
        return component;
    }
}
