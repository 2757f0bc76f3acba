package io.fencegate.storage.wire;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Token;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.Credentials;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalConfig;
import io.fencegate.storage.FenceLimits;
import io.fencegate.storage.Gateway;
import io.fencegate.storage.GatewayConfig;
import io.fencegate.storage.Threading;
import io.fencegate.storage.admission.Endpoints;
import io.fencegate.storage.durability.Durability;
import io.fencegate.storage.session.SessionLimits;
import io.fencegate.testsupport.TestPorts;
import io.fencegate.transport.idle.AdaptiveBackoffIdleStrategy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.CloseHelper;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/** A media driver, and a gateway that can be closed and launched again on the same journal. */
public final class WireFixture implements AutoCloseable {
    static final long T1 = Token.of(1, 1);
    static final long T2 = Token.of(1, 2);
    static final long T3 = Token.of(2, 1);
    static final long ALICE = 0xA11CEL;
    static final long BOB = 0xB0BL;
    static final int PAYLOAD_LENGTH_MAX = 4096;
    static final SessionLimits LIMITS = new SessionLimits(4, 8, 30_000_000_000L, 10_000_000_000L, 2);
    static final long DRIVER_TIMEOUT_MS = 60_000;
    private static final long DEADLINE_NS = 30_000_000_000L;

    final List<Throwable> failures = new CopyOnWriteArrayList<>();
    final Aeron aeron;
    String udpRequests;
    String udpResponses;
    SessionLimits limits = LIMITS;
    FenceLimits fences = new FenceLimits(8, 1024, PAYLOAD_LENGTH_MAX);
    Durability durability = Durability.PROCESS;
    Threading threading = Threading.SHARED;
    SealKey.Source keys = SealKey.Source.of();
    Credentials credentials = CredentialBook.NONE;
    GatewayScope scope = GatewayScope.DEFAULT;
    int ceilingHeadroom;
    long freeFloorBytes;
    long segmentLength = 1 << 20;
    /** How clients come that do not say it. */
    boolean isUdp;

    Gateway gateway;
    private final Path directory;
    private final String aeronDirectory;
    private final AutoCloseable driver;

    /** With a driver in this process. */
    WireFixture(final Path directory) throws IOException {
        this(directory, ThreadingMode.SHARED);
    }

    /** With a driver in this process, on such threads. */
    WireFixture(final Path directory, final ThreadingMode driverThreads) throws IOException {
        this(
                directory,
                driver(directory, driverThreads),
                directory.resolve("driver").toString());
    }

    /** With a driver that runs, or will in a moment. */
    WireFixture(final Path directory, final AutoCloseable driver, final String aeronDirectory) throws IOException {
        this.directory = directory;
        this.driver = driver;
        this.aeronDirectory = aeronDirectory;
        aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(aeronDirectory)
                .driverTimeoutMs(DRIVER_TIMEOUT_MS)
                .idleSleepDurationNs(1_000_000));
        udpRequests = "127.0.0.1:" + TestPorts.free();
        udpResponses = "127.0.0.1:" + TestPorts.free();
    }

    private static MediaDriver driver(final Path directory, final ThreadingMode threads) {
        return MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(directory.resolve("driver").toString())
                .threadingMode(threads)
                .sharedIdleStrategy(driverIdle())
                .conductorIdleStrategy(driverIdle())
                .senderIdleStrategy(driverIdle())
                .receiverIdleStrategy(driverIdle())
                .termBufferSparseFile(true)
                // A test machine that stands still for some seconds is no lost client.
                .clientLivenessTimeoutNs(60_000_000_000L)
                .publicationUnblockTimeoutNs(90_000_000_000L)
                .publicationTermBufferLength(1 << 20)
                .ipcTermBufferLength(1 << 20)
                .dirDeleteOnStart(true)
                .errorHandler(ignored -> {}));
    }

    private static IdleStrategy driverIdle() {
        return new AdaptiveBackoffIdleStrategy(100_000);
    }

    WireFixture launch() {
        return launch(Floor.NOTHING_LOST);
    }

    WireFixture launch(final Floor floor) {
        gateway = Gateway.launch(config(), floor, (agent, cause) -> failures.add(cause));
        return this;
    }

    Path journal() {
        return directory.resolve("journal");
    }

    GatewayConfig config() {
        final JournalConfig journal = new JournalConfig(
                journal(), segmentLength, freeFloorBytes, JournalConfig.FENCE_LOG_RESERVE_LENGTH_DEFAULT);
        return new GatewayConfig(
                aeronDirectory,
                new Endpoints(true, udpRequests, udpResponses),
                journal.withCeilingHeadroom(ceilingHeadroom),
                durability,
                fences,
                limits,
                threading,
                keys,
                credentials,
                scope);
    }

    void closeGateway() {
        CloseHelper.close(gateway);
        gateway = null;
    }

    WireClient ipc(final long clientId) {
        return WireClient.ipc(aeron, 2001, clientId);
    }

    WireClient udp(final long clientId) {
        return WireClient.udp(aeron, udpRequests, udpResponses, 2001, clientId);
    }

    /** A client that has records replayed. */
    WireClient replaying(final boolean overUdp) {
        return overUdp ? WireClient.udp(aeron, udpRequests, udpResponses, 2003, BOB) : WireClient.ipc(aeron, 2003, BOB);
    }

    WireClient client(final long clientId) {
        return isUdp ? udp(clientId) : ipc(clientId);
    }

    WireClient welcomed(final long clientId) {
        final WireClient client = client(clientId);
        final Reply reply = client.hello();
        if (!"Welcome".equals(reply.name)) {
            throw new AssertionError(reply);
        }
        return client;
    }

    /** Leaves the cores to those that are waited for. */
    public static IdleStrategy idle() {
        return new BackoffIdleStrategy(0, 10, 1_000, 100_000);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(gateway, aeron, driver);
        if (!failures.isEmpty()) {
            throw new AssertionError("an agent died", failures.get(0));
        }
    }
}
