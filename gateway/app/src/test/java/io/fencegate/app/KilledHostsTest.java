package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.cluster.config.PortFinder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * All hosts of a cluster are killed together, again and again. Each start must succeed without help, and have every
 * acknowledged write. The properties {@code kills}, {@code kills.hosts} and {@code kills.seed} change the run.
 */
@Tag("system")
@Timeout(value = 6, unit = TimeUnit.HOURS)
class KilledHostsTest {
    private static final Duration START_LIMIT = Duration.ofMinutes(2);
    private static final int EXIT_KILLED = 137;
    private static final int PORTS_APART = 6;
    private static final int PORTS = 54;

    /** Some kills then hit a snapshot or a purge, and a start replays little. */
    private static final String SETTINGS = " --set gateway.snapshot.length=4m --set sequencer.snapshot.length=256k";

    @RegisterExtension
    private final SpawnedServers servers = new SpawnedServers();

    private final Random random = new Random(Long.getLong("kills.seed", 1));
    private final int port = PortFinder.inARow("127.0.0.1", PORTS);
    private final List<Spawned> hosts = new ArrayList<>();
    private String members;

    @TempDir
    private Path directory;

    @TempDir
    private Path memory;

    /** What the hosts do when they are killed. */
    private enum Activity {
        LARGE_RECORDS,
        STARTING,
        SMALL_RECORDS,
        IDLE;

        static Activity at(final int kill) {
            return values()[kill % values().length];
        }
    }

    static IntStream sizes() {
        final Integer only = Integer.getInteger("kills.hosts");
        return only == null ? IntStream.of(1, 3) : IntStream.of(only);
    }

    @ParameterizedTest
    @MethodSource("sizes")
    void everyStartSucceedsAndHasEveryAcknowledgedWrite(final int size) throws Exception {
        final int shortKills = size == 1 ? 4 : 2;
        final int kills = Integer.getInteger("kills", Boolean.getBoolean("tests.full") ? 200 : shortKills);
        create(size);
        start(size);
        final long startMs = awaitReady();
        try (FencegateConnection gate = connect();
                AcknowledgedWrites writes = new AcknowledgedWrites(gate)) {
            writes.checkService();
            for (int kill = 0; kill < kills; kill++) {
                final long fromNs = System.nanoTime();
                final Activity activity = Activity.at(kill);
                switch (activity) {
                    case LARGE_RECORDS -> writes.start(random, 30_000, 65_536, random.nextInt(1, 100));
                    case SMALL_RECORDS -> writes.start(random, 1, 200, random.nextInt(1, 300));
                    case STARTING -> TimeUnit.MILLISECONDS.sleep(random.nextLong(startMs / 4, startMs));
                    case IDLE -> TimeUnit.MILLISECONDS.sleep(random.nextInt(1000));
                    default -> throw new IllegalStateException("activity=" + activity);
                }
                killAll();
                writes.stop();
                start(size);
                if (kill == kills - 1 || Activity.at(kill + 1) != Activity.STARTING) {
                    awaitReady();
                    writes.checkService();
                    writes.checkNew();
                }
                System.out.printf(
                        "hosts=%d kill=%d during=%s acknowledged=%d tookMs=%d%n",
                        size, kill + 1, activity, writes.count(), millisSince(fromNs));
            }
            writes.checkAll();
        }
        killAll();
    }

    private void create(final int size) {
        members = IntStream.range(0, size)
                .mapToObj(host -> "127.0.0.1:" + (port + host * PORTS_APART))
                .collect(Collectors.joining(","));
        assertEquals(0, InProcess.run("server", "secret", secret().toString()).exitCode());
        final InProcess created = InProcess.run(("server create" + optionsOf(0)).split(" "));
        assertEquals(0, created.exitCode(), created::toString);
    }

    private void start(final int size) throws IOException {
        hosts.clear();
        for (int host = 0; host < size; host++) {
            final String command = "server" + optionsOf(host) + SETTINGS + " --set memory.directory=" + memory;
            hosts.add(servers.start(directory, command.split(" ")));
        }
    }

    /** Returns how long it has waited, in milliseconds. */
    private long awaitReady() {
        final long fromNs = System.nanoTime();
        for (final Spawned host : hosts) {
            final String line = assertTimeoutPreemptively(START_LIMIT, host::line, this::logs);
            assertTrue(line != null && line.startsWith("READY "), this::logs);
        }
        return millisSince(fromNs);
    }

    /** One of three hosts would replace files that it takes for damaged, so only its log shows that. */
    private void killAll() throws IOException, InterruptedException {
        hosts.forEach(Spawned::kill);
        for (final Spawned host : hosts) {
            assertEquals(EXIT_KILLED, host.awaitExit(), this::logs);
            assertFalse(host.err().matches("(?is).*(corrupt|damaged).*"), this::logs);
        }
    }

    private FencegateConnection connect() throws IOException {
        final String operator = Files.readString(secret()).replaceFirst("(?s).*\noperator (\\S+).*", "$1");
        final Path login = Files.writeString(Files.createTempFile(directory, "operator", ".login"), operator);
        return FencegateConnection.connect("fencegate://" + members + "?gateway=auto&timeout=60s&credentials=" + login);
    }

    private String optionsOf(final int host) {
        return " --members " + members + " --node " + host + " --dir " + directory.resolve("host" + host) + " --secret "
                + secret();
    }

    private Path secret() {
        return directory.resolve("secret");
    }

    private String logs() {
        final StringBuilder logs = new StringBuilder();
        for (final Spawned host : hosts) {
            try {
                logs.append("\n").append(host.err());
            } catch (final IOException unreadable) {
                logs.append("\n").append(unreadable);
            }
        }
        return logs.toString();
    }

    private static long millisSince(final long fromNs) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - fromNs);
    }
}
