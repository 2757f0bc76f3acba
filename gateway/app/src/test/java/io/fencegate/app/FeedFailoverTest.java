package io.fencegate.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.Feed;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.log.FeedBookmark;
import io.fencegate.client.log.FeedPage;
import io.fencegate.client.log.FeedRecord;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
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
 * A consumer copies the feed of three loaded hosts into a file, in turns over TLS and directly. It is stopped again and
 * again, also between writing a page and storing its bookmark, and the gateway's leader is killed under it.
 */
@Tag("system")
@Timeout(value = 6, unit = TimeUnit.MINUTES)
class FeedFailoverTest extends HostFixture {
    private static final int HOSTS = 3;
    private static final int STOPS = 12;

    /** A host does not use this one of its ports for TCP. */
    private static final int PROXY_PORT = 3;

    private static final String PREFIX = "orders/";
    private static final Pattern GATEWAY_LEADER =
            Pattern.compile("\"role\":\"gateway\".*\"node\":(\\d).*\"leader\":true");

    private final List<Spawned> hosts = new ArrayList<>();
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final Random random = new Random(1);
    private volatile boolean isWriting = true;
    private Path login;

    /** All that the consumer keeps between its runs, beside the copy. */
    private String storedBookmark = "start";

    private long storedLength;

    @Test
    void theCopyEqualsTheJournal() throws Exception {
        startCluster();
        final int killed;
        try (FencegateConnection gate = FencegateConnection.connect(direct());
                FencegateConnection relayed = FencegateConnection.connect(overTls());
                ExecutorService threads = Executors.newCachedThreadPool()) {
            final List<Future<?>> writers = Stream.of(PREFIX + "a", PREFIX + "b", "other")
                    .<Future<?>>map(name -> threads.submit(() -> write(gate, name)))
                    .toList();
            try {
                copyInTurns(gate, relayed);
                killed = copyThroughFailover(gate, relayed);
                copyInTurns(gate, relayed);
            } finally {
                isWriting = false;
            }
            for (final Future<?> writer : writers) {
                writer.get();
            }
            try (Feed feed = resume(relayed)) {
                while (!copy(feed).isCaughtUp()) {
                    assertTrue(!Thread.interrupted(), "the feed catches up");
                }
            }
        }

        final List<String> copy = Files.readAllLines(directory.resolve("copy"));
        assertEquals(acknowledged.get(), copy.size());
        assertIterableEquals(copy, audit("--url " + overTls()));
        final String files = dataOf((killed + 1) % HOSTS).toString();
        Await.slowlyUntil(() -> audit(files).size() >= copy.size(), () -> "the member to apply the last write");
        assertIterableEquals(copy, audit(files));
    }

    /** Each holder of a name writes single records and batches, with many in flight. */
    private Void write(final FencegateConnection gate, final String name) throws InterruptedException {
        for (int round = 0; isWriting; round++) {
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

    private void copyInTurns(final FencegateConnection... connections) throws IOException {
        for (int run = 0; run < STOPS; run++) {
            try (Feed feed = resume(connections[run % connections.length])) {
                copyAtLeast(feed, random.nextInt(1, 300));
                if (random.nextBoolean()) {
                    append(feed.poll(Duration.ofMillis(100)));
                }
            }
        }
    }

    /** Two feeds are open meanwhile, and must deliver the same. Returns the host that was killed. */
    private int copyThroughFailover(final FencegateConnection gate, final FencegateConnection relayed)
            throws Exception {
        final Matcher leader = GATEWAY_LEADER.matcher(run("status --json --url " + direct()));
        assertTrue(leader.find());
        final int killed = Integer.parseInt(leader.group(1));
        try (Feed feed = resume(relayed);
                Feed second = gate.feed(PREFIX, FeedBookmark.parse(storedBookmark))) {
            final int from = Files.readAllLines(directory.resolve("copy")).size();
            hosts.get(killed).kill();
            hosts.get(killed).awaitExit();
            final int count = acknowledged.get() + 500 - from;
            copyAtLeast(feed, count);
            final List<String> lines = new ArrayList<>();
            while (lines.size() < count && !Thread.currentThread().isInterrupted()) {
                second.poll(Duration.ofSeconds(1)).records().forEach(record -> lines.add(lineOf(record)));
            }
            assertIterableEquals(
                    Files.readAllLines(directory.resolve("copy")).subList(from, from + count), lines.subList(0, count));
        }
        return killed;
    }

    /** Drops what was written after the stored bookmark. */
    private Feed resume(final FencegateConnection gate) throws IOException {
        try (var copy =
                Files.newByteChannel(directory.resolve("copy"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            copy.truncate(storedLength);
        }
        return gate.feed(PREFIX, FeedBookmark.parse(storedBookmark));
    }

    private void copyAtLeast(final Feed feed, final int count) throws IOException {
        for (int copied = 0; copied < count; copied += copy(feed).records().size()) {
            assertTrue(!Thread.interrupted(), "the feed goes on");
        }
    }

    private FeedPage copy(final Feed feed) throws IOException {
        final FeedPage page = feed.poll(Duration.ofSeconds(1));
        storedLength = append(page);
        storedBookmark = page.bookmark().toString();
        return page;
    }

    private long append(final FeedPage page) throws IOException {
        final List<String> lines =
                page.records().stream().map(FeedFailoverTest::lineOf).toList();
        return Files.size(Files.write(directory.resolve("copy"), lines, StandardOpenOption.APPEND));
    }

    private static String lineOf(final FeedRecord record) {
        return record.position() + " " + record.name() + " " + record.offset() + " " + record.token() + " "
                + Instant.ofEpochSecond(0, record.timestampNs()) + " " + record.principal() + " " + record.text();
    }

    private static List<String> audit(final String source) {
        return run("audit --payloads --prefix " + PREFIX + " " + source)
                .lines()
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
