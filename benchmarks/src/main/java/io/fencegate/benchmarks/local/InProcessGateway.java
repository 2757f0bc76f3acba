package io.fencegate.benchmarks.local;

import io.fencegate.benchmarks.run.Idling;
import io.fencegate.benchmarks.run.WrongResponseException;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.journal.JournalConfig;
import io.fencegate.storage.FenceLimits;
import io.fencegate.storage.Gateway;
import io.fencegate.storage.GatewayConfig;
import io.fencegate.storage.Threading;
import io.fencegate.storage.admission.Endpoints;
import io.fencegate.storage.durability.Durability;
import io.fencegate.storage.session.SessionLimits;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A gateway in this JVM, without a seal key or login. Unlike a server's, its event loop idles behind a gate, so that
 * a benchmark can take its core away while the baseline is measured. One thread.
 */
public final class InProcessGateway implements AutoCloseable {
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final GatedIdleStrategy gate;
    private final Gateway gateway;
    private volatile String failure;

    /** Starts it on a running media driver, with the gate open. */
    public InProcessGateway(
            final String aeronDirectory,
            final Endpoints endpoints,
            final JournalConfig journal,
            final Durability durability,
            final SessionLimits sessions,
            final Idling idling) {
        gate = new GatedIdleStrategy(idling.strategy());
        gateway = Gateway.launch(
                new GatewayConfig(
                        aeronDirectory,
                        endpoints,
                        journal,
                        durability,
                        FenceLimits.DEFAULT,
                        sessions,
                        Threading.SHARED.withLine(() -> gate).withThreads(this::newThread),
                        SealKey.Source.of(),
                        CredentialBook.NONE),
                (agent, cause) -> failure = "agent=" + agent + " cause=" + cause);
    }

    private Thread newThread(final Runnable work) {
        final Thread thread = new Thread(work);
        threads.add(thread);
        return thread;
    }

    /** Opens or closes the gate. While it is closed, the event loop sleeps whenever it has no work. */
    public void open(final boolean open) {
        gate.open(open);
    }

    /** Throws a {@link WrongResponseException} if one of its agents has died. */
    public void checkAlive() {
        if (failure != null) {
            throw new WrongResponseException("gateway died: " + failure);
        }
    }

    public Gateway gateway() {
        return gateway;
    }

    public Thread eventLoop() {
        return threads.stream()
                .filter(thread -> Threading.LINE.equals(thread.getName()))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void close() {
        gateway.close();
    }
}
