package io.fencegate.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.Feed;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.log.FeedBookmark;
import io.fencegate.client.log.FeedRecord;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.json.JsonMapper;

/**
 * {@code audit --out} copies the feed of three loaded hosts into a file, in turns over TLS and directly. It gets SIGKILL
 * again and again while the file is ahead of its bookmark, and the gateway's leader is killed under it. A direct feed
 * stays open throughout.
 */
@Tag("system")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class FeedFailoverTest extends HostFixture {
    private static final int HOSTS = 3;
    private static final int TURNS = 3;
    private static final int KILLED = 137;

    /** The writers run this far ahead of the test's polling, which bounds the journal on a fast machine. */
    private static final int ROUNDS_AHEAD = 9;

    /** A host does not use this one of its ports for TCP. */
    private static final int PROXY_PORT = 3;

    private static final String PREFIX = "orders/";
    private static final Pattern GATEWAY_LEADER =
            Pattern.compile("\"role\":\"gateway\".*\"node\":(\\d).*\"leader\":true");

    private final List<Spawned> hosts = new ArrayList<>();
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final Semaphore rounds = new Semaphore(0);
    private volatile boolean isWriting = true;
    private volatile boolean isLoadOver;
    private Path login;

    @Test
    void theCopyEqualsTheJournal() throws Exception {
        startCluster();
        final int killed;
        final List<String> fed;
        try (FencegateConnection gate = FencegateConnection.connect(direct());
                Feed feed = gate.feed(PREFIX, FeedBookmark.START);
                ExecutorService threads = Executors.newCachedThreadPool()) {
            final Future<List<String>> reader = threads.submit(() -> read(feed));
            try {
                killed = copyUnderLoad(gate, threads);
            } finally {
                isLoadOver = true;
            }
            fed = reader.get();
        }
        run(copyCommand(overTls()));

        final List<String> copy = linesOf(Files.readString(copy()));
        assertEquals(acknowledged.get(), copy.size());
        assertIterableEquals(copy, fed);
        final String audit = "audit --payloads --prefix " + PREFIX + " " + dataOf((killed + 1) % HOSTS);
        Await.slowlyUntil(() -> linesOf(run(audit)).size() >= copy.size(), () -> "the member to apply the last write");
        assertIterableEquals(copy, linesOf(run(audit)));
    }

    /** Returns the host that was killed, once all writes are acknowledged. */
    private int copyUnderLoad(final FencegateConnection gate, final ExecutorService threads) throws Exception {
        final List<Future<?>> writers = Stream.of(PREFIX + "a", PREFIX + "b", "other")
                .<Future<?>>map(name -> threads.submit(() -> write(gate, name)))
                .toList();
        final int killed;
        try {
            copyInTurns();
            killed = copyThroughFailover();
            copyInTurns();
        } finally {
            isWriting = false;
            rounds.release(writers.size());
        }
        for (final Future<?> writer : writers) {
            writer.get();
        }
        return killed;
    }

    /** Each holder of a name writes single records and batches, with many in flight. */
    private Void write(final FencegateConnection gate, final String name) throws InterruptedException {
        for (int round = 0; isWriting; round++) {
            rounds.acquire();
            try (HeldLock held = gate.lock(name, Duration.ofMinutes(5)).acquire()) {
                for (int i = 0; i < 50; i++) {
                    held.writeAsync((round + "-" + i).getBytes(UTF_8));
                }
                held.writeAtomic(
                        Collections.nCopies(5, "batch".repeat(round % 50 + 1).getBytes(UTF_8)));
            }
            acknowledged.addAndGet(name.startsWith(PREFIX) ? 55 : 0);
        }
        return null;
    }

    private List<String> read(final Feed feed) {
        final List<String> lines = new ArrayList<>();
        while ((!isLoadOver || lines.size() < acknowledged.get())
                && !Thread.currentThread().isInterrupted()) {
            feed.poll(Duration.ofMillis(100)).records().forEach(record -> lines.add(lineOf(record)));
        }
        return lines;
    }

    private void copyInTurns() throws Exception {
        for (int turn = 0; turn < TURNS; turn++) {
            try (Spawned consumer = startConsumer(turn % 2 == 0 ? overTls() : direct())) {
                killAfterNewRows(consumer);
            }
        }
    }

    private int copyThroughFailover() throws Exception {
        final Matcher leader = GATEWAY_LEADER.matcher(run("status --json --url " + direct()));
        assertTrue(leader.find());
        final int killed = Integer.parseInt(leader.group(1));
        try (Spawned consumer = startConsumer(overTls())) {
            hosts.get(killed).kill();
            hosts.get(killed).awaitExit();
            final int count = acknowledged.get() + 500;
            awaitUnderLoad(consumer, () -> Files.readString(copy()).lines().count() >= count);
            killAfterNewRows(consumer);
        }
        return killed;
    }

    /** Returns once it has stored rows of its own. */
    private Spawned startConsumer(final String url) throws IOException {
        final long before = storedLength();
        final Spawned consumer = servers.start(directory, (copyCommand(url) + " --follow").split(" "));
        awaitUnderLoad(consumer, () -> storedLength() > before);
        return consumer;
    }

    private void killAfterNewRows(final Spawned consumer) throws Exception {
        awaitUnderLoad(consumer, () -> Files.size(copy()) > storedLength());
        consumer.kill();
        assertEquals(KILLED, consumer.awaitExit());
    }

    private void awaitUnderLoad(final Spawned consumer, final Await.Condition condition) {
        Await.slowlyUntil(
                () -> {
                    rounds.release(ROUNDS_AHEAD - rounds.availablePermits());
                    assertTrue(ProcessHandle.of(consumer.pid()).isPresent(), consumer.err());
                    return condition.holds();
                },
                () -> "the copy to grow");
    }

    private long storedLength() throws IOException {
        final Path mark = Path.of(copy() + ".bookmark");
        return Files.exists(mark)
                ? Long.parseLong(Files.readString(mark).strip().split(" ")[1])
                : 0;
    }

    private String copyCommand(final String url) {
        return "audit --payloads --prefix " + PREFIX + " --url " + url + " --out " + copy();
    }

    private Path copy() {
        return directory.resolve("copy");
    }

    private static String lineOf(final FeedRecord record) {
        return record.position() + " " + record.name() + " " + record.offset() + " " + record.token() + " "
                + Instant.ofEpochSecond(0, record.timestampNs()) + " " + record.principal() + " " + record.text();
    }

    private static List<String> linesOf(final String rows) {
        return rows.lines()
                .map(JsonMapper.shared()::readTree)
                .filter(row -> row.get("kind").asString().equals("writeAccepted"))
                .map(row -> Stream.of("position", "resource", "offset", "token", "time", "principal", "payload")
                        .map(field -> row.get(field).asString())
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    private void startCluster() throws Exception {
        final Process openssl = new ProcessBuilder(("openssl req -config /dev/null -x509 -newkey ec -pkeyopt"
                                + " ec_paramgen_curve:P-256 -noenc -days 2 -subj /CN=fencegate -addext"
                                + " subjectAltName=IP:127.0.0.1 -keyout tls.key -out tls.crt")
                        .split(" "))
                .directory(directory.toFile())
                .start();
        assertEquals(0, openssl.waitFor());
        run("server create" + optionsOf(0));
        for (int host = 0; host < HOSTS; host++) {
            final String command = "server" + optionsOf(host) + " --listen " + proxyOf(host)
                    + " --set proxy.tls.certificate=" + directory.resolve("tls.crt") + " --set proxy.tls.key="
                    + directory.resolve("tls.key") + " --set memory.directory=" + memory;
            hosts.add(servers.start(directory, command.split(" ")));
        }
        for (final Spawned host : hosts) {
            awaitReady(host);
        }
        final String operator = Files.readString(Path.of(secret)).replaceFirst("(?s).*\noperator (\\S+).*", "$1");
        login = Files.writeString(Files.createTempFile(directory, "operator", ".login"), operator);
    }

    private String optionsOf(final int host) {
        return " --members " + list(0, 1, 2) + " --node " + host + " --dir " + dataOf(host) + " --secret " + secret;
    }

    private String proxyOf(final int host) {
        return "127.0.0.1:" + (port + host * PORTS_APART + PROXY_PORT);
    }

    private String direct() {
        return "fencegate://" + list(0, 1, 2) + "?timeout=2m&credentials=" + login;
    }

    private String overTls() {
        return "fencegate+tls://"
                + IntStream.range(0, HOSTS).mapToObj(this::proxyOf).collect(Collectors.joining(","))
                + "?timeout=2m&ca=" + directory.resolve("tls.crt") + "&credentials=" + login;
    }

    private static String run(final String words) {
        final InProcess run = InProcess.run(words.split(" "));
        assertEquals(0, run.exitCode(), run::err);
        return run.out();
    }
}
