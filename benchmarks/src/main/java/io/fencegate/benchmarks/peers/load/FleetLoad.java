package io.fencegate.benchmarks.peers.load;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * The process of a fleet's clients. It takes a command on each line of its input, and responds with {@code ok}, a figure,
 * the number of clients that did not finish in time, and their errors, separated by tabs.
 *
 * <ul>
 *   <li>{@code connect N}: that many more clients connect and lock
 *   <li>{@code write}, {@code confirm}: each client does that; the figure counts lost locks, whose clients are closed
 *   <li>{@code churn SECONDS}: short-lived clients connect, lock, write and close; the figure counts those that failed
 *   <li>{@code close}: closes all clients
 * </ul>
 */
public final class FleetLoad {
    /** The short-lived clients of a second. */
    public static final int CHURN_RATE = 20;

    private static final int AT_A_TIME = 8;
    private static final int CONNECT_FAILURES_MAX = 40;
    private static final long RETRY_MS = 50;
    private static final Duration LIMIT = Duration.ofSeconds(180);

    private final Queue<FleetClient> clients = new ConcurrentLinkedQueue<>();
    private final AtomicInteger names = new AtomicInteger();
    private final FleetClient.Factory factory;
    private final ClientErrors errors;
    private final Duration limit;

    /** A command's result. */
    private record Result(long figure, long late) {}

    FleetLoad(final FleetClient.Factory factory, final ClientErrors errors, final Duration limit) {
        this.factory = factory;
        this.errors = errors;
        this.limit = limit;
    }

    /** Serves commands until standard input ends, and then closes the clients and exits. */
    public static void serveProcess(final FleetClient.Factory factory, final ClientErrors errors) throws IOException {
        final PrintStream responses = System.out;
        System.setOut(System.err);
        final FleetLoad load = new FleetLoad(factory, errors, LIMIT);
        final BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            responses.println(load.respond(line));
        }
        load.respond("close");
        System.exit(0);
    }

    String respond(final String line) {
        final String[] words = line.split(" ");
        try {
            final Result result = switch (words[0]) {
                case "connect" -> connect(Integer.parseInt(words[1]));
                case "write" -> forAll(client -> () -> client.write() || drop(client));
                case "confirm" -> forAll(client -> () -> client.confirm() || drop(client));
                case "close" -> forAll(client -> () -> drop(client));
                case "churn" -> churn(Integer.parseInt(words[1]));
                default -> new Result(factory.run(words[0], Integer.parseInt(words[1])), 0);
            };
            return "ok " + result.figure() + "\t" + result.late() + errors.drain();
        } catch (final Exception failure) {
            final String earlier = errors.drain();
            errors.add(failure);
            return "failed" + errors.drain() + earlier;
        }
    }

    private Result connect(final int count) throws InterruptedException {
        // A failed attempt may have left its lock taken, so each has a new name.
        final String prefix = "fleet-" + ProcessHandle.current().pid() + "-";
        final Callable<Boolean> task = () -> clients.add(factory.connect(prefix + names.getAndIncrement()));
        return runAll(Collections.nCopies(count, task), CONNECT_FAILURES_MAX);
    }

    private FleetClient connectAndWrite(final String name) throws Exception {
        final FleetClient client = factory.connect(name);
        try {
            if (!client.write()) {
                throw new IllegalStateException("a new lock was lost: name=" + name);
            }
            return client;
        } catch (final Exception failure) {
            drop(client);
            throw failure;
        }
    }

    /** Closes a client, and returns false. */
    private boolean drop(final FleetClient client) {
        clients.remove(client);
        try {
            client.close();
        } catch (final RuntimeException failure) {
            errors.add(failure);
        }
        return false;
    }

    private Result forAll(final Function<FleetClient, Callable<Boolean>> task) throws InterruptedException {
        return runAll(clients.stream().map(task).toList(), Integer.MAX_VALUE);
    }

    /** Counts the tasks that return false. One that throws is tried again after the others. */
    private Result runAll(final List<Callable<Boolean>> tasks, final int failuresMax) throws InterruptedException {
        final Queue<Callable<Boolean>> pending = new ConcurrentLinkedQueue<>(tasks);
        final Queue<Boolean> results = new ConcurrentLinkedQueue<>();
        final AtomicInteger failures = new AtomicInteger();
        final ExecutorService threads = Executors.newCachedThreadPool();
        final Callable<Void> worker = () -> {
            for (Callable<Boolean> task = pending.poll(); task != null; task = pending.poll()) {
                try {
                    results.add(task.call());
                } catch (final Exception | OutOfMemoryError failure) {
                    errors.add(failure);
                    if (failures.incrementAndGet() >= failuresMax || threads.isShutdown()) {
                        break;
                    }
                    pending.add(task);
                    Thread.sleep(RETRY_MS);
                }
            }
            return null;
        };
        threads.invokeAll(Collections.nCopies(AT_A_TIME, worker), limit.toMillis(), TimeUnit.MILLISECONDS);
        threads.shutdown();
        pending.clear();
        final List<Boolean> inTime = List.copyOf(results);
        return new Result(Collections.frequency(inTime, false), tasks.size() - inTime.size());
    }

    /** Clients start on schedule, however long the earlier ones take. Each call uses the same names. */
    private Result churn(final int seconds) throws InterruptedException {
        final int count = seconds * CHURN_RATE;
        final AtomicInteger served = new AtomicInteger();
        final ExecutorService threads = Executors.newCachedThreadPool();
        final long startNs = System.nanoTime();
        for (int i = 1; i <= count; i++) {
            final String name = "short-lived-" + i;
            threads.execute(() -> {
                try {
                    connectAndWrite(name).close();
                    served.incrementAndGet();
                } catch (final Exception failure) {
                    errors.add(failure);
                }
            });
            TimeUnit.NANOSECONDS.sleep(startNs + TimeUnit.SECONDS.toNanos(i) / CHURN_RATE - System.nanoTime());
        }
        threads.shutdown();
        threads.awaitTermination(limit.toMillis(), TimeUnit.MILLISECONDS);
        return new Result(count - served.get(), 0);
    }
}
