package io.fencegate.verification.harness.client;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.relay.ProxyAddresses;
import io.fencegate.client.relay.RelayLink;
import io.fencegate.verification.harness.Await;
import io.fencegate.verification.harness.Checks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.concurrent.SleepingIdleStrategy;

/** The client threads, which use the clusters throughout a run with the client's default timeouts. */
public final class Clients {
    /** Clients sleep rather than spin, to leave the cores to the servers. */
    static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(4);

    private static final Set<String> RELAYED = Set.of("steady", "pipelined", "standby0", "reader0", "names");
    private static final long CONNECT_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(1);

    private final HistoryRecorder recorder = new HistoryRecorder();
    private final ClientLoops loops = new ClientLoops();
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicReference<String> failure = new AtomicReference<>();

    private Supplier<ProxyAddresses> proxies;

    /** Makes half of the Java clients, once they are started, connect through proxies. */
    public void relay(final Supplier<ProxyAddresses> addresses) {
        proxies = addresses;
    }

    /** Starts the threads. */
    public void start(final ClientConfig config) {
        start("steady", config, loops::writeSteadily);
        start("blocking", config, client -> loops.contend(client, ClientLoops.CONTENDED, true));
        start("pipelined", config, client -> loops.contend(client, ClientLoops.CONTENDED, false));
        start("reader0", config, loops::read);
        start("reader1", config, loops::read);
        start("leases", config, loops::acquireAndRelease);
        start("bulk", config, loops::writeInBulk);
    }

    /** Starts only one thread, which takes short leases of a resource and writes until it is fenced. */
    public void startContender(final ClientConfig config, final String resource) {
        start("java-" + resource, config, client -> loops.contend(client, resource, false));
    }

    /** Starts a thread with a client of its own. Its loop must return soon after {@link #isRunning} turns false. */
    public void start(final String name, final ClientConfig addresses, final Consumer<RecordedClient> loop) {
        final ClientConfig config = addresses.withIdleStrategy(() -> new SleepingIdleStrategy(IDLE_NS / 2));
        start(name, () -> {
            try (FencegateClient connected = proxies != null && RELAYED.contains(name)
                    ? FencegateClient.through(
                            config, new RelayLink(proxies.get(), config.login()).await(CONNECT_TIMEOUT_NS))
                    : FencegateClient.connect(config)) {
                loop.accept(new RecordedClient(name, connected, recorder));
            }
        });
    }

    /** Starts a thread whose exception fails the run, and that {@link #stop} waits for. */
    public void start(final String name, final Runnable loop) {
        final Thread thread = new Thread(loop, "client-" + name);
        thread.setUncaughtExceptionHandler((source, thrown) -> failure.compareAndSet(
                null,
                source.getName() + " failed: " + thrown + " at "
                        + Arrays.stream(thrown.getStackTrace()).limit(8).toList()));
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
    }

    /** Returns whether the clients have not been asked to stop. */
    public boolean isRunning() {
        return loops.isRunning();
    }

    /** Starts or ends a heavy load of writes. */
    public void bulk(final boolean isOn) {
        loops.bulk(isOn);
    }

    /** Throws a VIOLATION if a client has had an unexpected exception. */
    public void check() {
        if (failure.get() != null) {
            throw Checks.violation(failure.get());
        }
    }

    /** Returns the recorder of all calls. */
    public HistoryRecorder recorder() {
        return recorder;
    }

    /** Stops the threads. */
    public void stop() {
        loops.stop();
        Await.until("the clients to stop", () -> threads.stream().noneMatch(Thread::isAlive));
    }

    /** Asks the threads of a run that has failed to stop, without waiting for them. */
    public void abandon() {
        loops.stop();
    }
}
