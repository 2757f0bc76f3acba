package io.fencegate.verification.harness.client;

import io.fencegate.app.cli.CommandException;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.relay.ProxyAddresses;
import io.fencegate.client.relay.RelayLink;
import io.fencegate.storage.durability.Durability;
import io.fencegate.verification.harness.Await;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.load.WriteTracker;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.History;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.agrona.concurrent.SleepingIdleStrategy;

/** The client threads, which use the clusters throughout a run with the client's default timeouts. */
public final class Clients {
    /** Clients sleep rather than spin, to leave the cores to the servers. */
    static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(4);

    private static final long CONNECT_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(1);

    private final Queue<Event> events = new ConcurrentLinkedQueue<>();
    private final HistoryRecorder recorder = new HistoryRecorder(System.nanoTime(), events::add);
    private final Progress progress = new Progress();
    private final ClientLoops loops = new ClientLoops();
    private final List<Thread> threads = new ArrayList<>();
    private final Queue<WriteTracker> trackers = new ConcurrentLinkedQueue<>();
    private final AtomicReference<String> failure = new AtomicReference<>();

    private Set<String> relayed = Set.of();
    private ProxyAddresses proxies;

    /** Makes the clients with these names, once they are started, connect through proxies. */
    public void relay(final Set<String> names, final ProxyAddresses addresses) {
        relayed = names;
        proxies = addresses;
    }

    /** Starts the threads. */
    public void start(final ClientConfig config) {
        start("steady", config, loops::writeSteadily);
        start("blocking", config, client -> loops.contend(client, ClientLoops.CONTENDED, true));
        start("pipelined", config, client -> loops.contend(client, ClientLoops.CONTENDED, false));
        start("reader", config, loops::read);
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
            try (FencegateClient connected = relayed.contains(name)
                    ? FencegateClient.through(config, new RelayLink(proxies, config.login()).await(CONNECT_TIMEOUT_NS))
                    : FencegateClient.connect(config)) {
                final RecordedClient client = new RecordedClient(name, connected, recorder, progress);
                try {
                    loop.accept(client);
                } finally {
                    trackers.addAll(client.trackers());
                }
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

    /** Starts a heavy load of writes or of leases, or ends it if given null. */
    public void bulk(final Operation operation) {
        loops.bulk(operation);
    }

    /** Throws a VIOLATION if a client has had an unexpected exception. */
    public void check() {
        if (failure.get() != null) {
            throw Checks.violation(failure.get());
        }
    }

    /** Returns the calls so far, followed by some resources' records in a journal unless that is null. */
    public History history(final Path journal, final Predicate<String> resources) {
        return HistoryRecorder.history(events, Durability.DISK, journal, resources);
    }

    /** Returns the calls so far, in order. */
    public List<Event> events() {
        return history(null, name -> true).events();
    }

    /** Returns the tracker of acknowledgements. */
    public Progress progress() {
        return progress;
    }

    /** Returns the recorder of all calls. */
    public HistoryRecorder recorder() {
        return recorder;
    }

    /** Stops the threads, and returns the trackers of all their writers. */
    public List<WriteTracker> stop() {
        loops.stop();
        Await.until("the clients to stop", () -> threads.stream().noneMatch(Thread::isAlive));
        return List.copyOf(trackers);
    }

    /** Stops the threads of a run that may have failed. Any that remain are reported, and so hide no earlier failure. */
    public void stopOrReport(final Consumer<String> violations) {
        try {
            stop();
        } catch (final CommandException timedOut) {
            violations.accept(timedOut.getMessage() + ": "
                    + threads.stream()
                            .filter(Thread::isAlive)
                            .map(Thread::getName)
                            .toList());
        }
    }
}
