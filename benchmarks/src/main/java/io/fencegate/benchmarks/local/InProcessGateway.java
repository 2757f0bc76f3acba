package io.fencegate.benchmarks.local;

import io.fencegate.app.lifecycle.TerminalListener;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.process.Components;
import io.fencegate.benchmarks.driver.SystemUnderTest;
import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.WriterConfig;
import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalConfig;
import io.fencegate.storage.FenceLimits;
import io.fencegate.storage.Gateway;
import io.fencegate.storage.GatewayConfig;
import io.fencegate.storage.Threading;
import io.fencegate.storage.admission.Endpoints;
import io.fencegate.storage.eventloop.GatewayCounter;
import io.fencegate.storage.session.SessionLimits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.agrona.concurrent.IdleStrategy;

/**
 * A gateway in this JVM, and its writers, each with its own resource. No sequencer takes part, because a gateway
 * without a seal key accepts any grant. Unlike a server's, its event loop idles behind a gate, so that a benchmark can
 * take its core away while the baseline is measured. Client thread.
 */
public final class InProcessGateway implements SystemUnderTest, AutoCloseable {
    /** The most pending writes that the gateway allows a session by default. */
    public static final int WINDOW = SessionLimits.DEFAULT.responseSlots();

    private static final String RESOURCE = "benchmarks/";
    private static final int RETRANSMIT_LENGTH = 16 << 20;

    private final Components components = new Components(() -> false, new TerminalListener(Terminal.ofProcess()));
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final List<WriteStream> writers = new ArrayList<>();
    private final List<Responses> listeners = new ArrayList<>();
    private final SystemConfig config;
    private final Endpoints endpoints;
    private final Gate gate = Gate.ofAgent();
    private final Gateway gateway;
    private volatile String failure;
    private Responses responses;

    private InProcessGateway(final SystemConfig config, final Consumer<InProcessGateway> connect) {
        this.config = config;
        endpoints = config.driver().transport() == Transport.IPC ? Endpoints.ipc() : FreeEndpoints.ofGateway();
        gateway = components.add(Gateway.launch(
                gatewayConfig(), Floor.NOTHING_LOST, (agent, cause) -> failure = "agent=" + agent + " cause=" + cause));
        try {
            connect.accept(this);
        } catch (final RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Starts a paused gateway whose writers each have a client and a session. */
    public static InProcessGateway withOwnSessions(final SystemConfig config) {
        return new InProcessGateway(config, InProcessGateway::connectEach);
    }

    /** Starts a running gateway whose writers share one session.  */
    public static InProcessGateway withOneSession(final SystemConfig config) {
        return new InProcessGateway(config, InProcessGateway::connectOnce);
    }

    private GatewayConfig gatewayConfig() {
        final JournalConfig journal = new JournalConfig(
                config.journal(),
                config.segmentLength(),
                JournalConfig.FREE_FLOOR_BYTES_DEFAULT,
                JournalConfig.FENCE_LOG_RESERVE_LENGTH_DEFAULT);
        final IdleStrategy idle = gate.before(config.idling().strategy());
        return new GatewayConfig(
                config.driver().aeronDirectory(),
                endpoints,
                journal,
                config.durability(),
                FenceLimits.DEFAULT,
                config.sessions(),
                Threading.SHARED.withEventLoop(() -> idle).withThreads(this::newThread),
                SealKey.Source.of(),
                CredentialBook.NONE,
                GatewayScope.DEFAULT);
    }

    private Thread newThread(final Runnable work) {
        final Thread thread = new Thread(work);
        threads.add(thread);
        return thread;
    }

    private void connectEach() {
        // As in a server's warm-up, one client connects and leaves first, so that those classes are loaded.
        try (FencegateClient visitor = FencegateClient.connect(client())) {
            new WriteStream(visitor, RESOURCE + "visitor", config.messageLength()).close();
        }
        for (int i = 0; i < config.writers(); i++) {

            addWriter(components.add(FencegateClient.connect(client())));
        }
        pause();
    }

    private void connectOnce() {
        final int retransmitLength = config.writers() == 1 ? RETRANSMIT_LENGTH : WriterConfig.RETRANSMIT_LENGTH_MIN;
        final WriterConfig writer = WriterConfig.DEFAULT.withRoom(retransmitLength, WINDOW);
        final FencegateClient client = components.add(FencegateClient.connect(client().withWriter(writer)));
        for (int i = 0; i < config.writers(); i++) {
            addWriter(client);
        }
    }

    private void addWriter(final FencegateClient client) {
        final int index = writers.size();
        writers.add(components.add(new WriteStream(client, RESOURCE + index, config.messageLength())));
        listeners.add(_ -> responses.onResponse(index));
    }

    /** Returns the channel on which clients reach the gateway. */
    public String channel() {
        return endpoints.isIpc()
                ? Endpoints.IPC_REQUESTS
                : "aeron:udp?endpoint=" + endpoints.udpRequests() + "|control=" + endpoints.udpResponses();
    }

    /** Returns the configuration of its clients. */
    public ClientConfig client() {
        return WriteStream.pauseTolerant(config.driver().aeronDirectory(), channel());
    }

    /** Returns the first writer's resource. */
    public String resource() {
        return RESOURCE + 0;
    }

    public Path journal() {
        return config.journal();
    }

    public List<WriteStream> streams() {
        return writers;
    }

    public long counter(final GatewayCounter counter) {
        return gateway.counters().get(counter);
    }

    /** Checks that the gateway counted every acknowledged write, and that each stream's last one reads back. */
    public void verify() {
        final long accepted = gateway.counters().responses(Verdict.ACCEPTED);
        final long acknowledged =
                writers.stream().mapToLong(WriteStream::acknowledged).sum();
        if (accepted != acknowledged) {
            throw new WrongResponseException("accepted=" + accepted + " answered=" + acknowledged);
        }
        writers.forEach(WriteStream::verifyLast);
    }

    public Thread eventLoop() {
        return threads.stream()
                .filter(thread -> Threading.EVENT_LOOP.equals(thread.getName()))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public int writers() {
        return writers.size();
    }

    @Override
    public boolean offer(final int writer) {
        return writers.get(writer).offer(0);
    }

    @Override
    public int poll(final Responses listener) {
        responses = listener;
        if (failure != null) {
            throw new WrongResponseException("gateway died: " + failure);
        }
        int workCount = config.driver().doWork();
        for (int i = 0; i < writers.size(); i++) {
            workCount += writers.get(i).poll(listeners.get(i));
        }
        return workCount;
    }

    @Override
    public void resume() {
        gate.open(true);
    }

    @Override
    public void pause() {
        gate.open(false);
    }

    @Override
    public void close() {
        gate.open(true);
        config.driver().giveBack();
        components.close();
    }
}
