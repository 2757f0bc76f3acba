import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.FencegateClient;
import io.fencegate.client.log.LogRecordView;
import io.fencegate.client.log.ResourceInfo;
import io.fencegate.testkit.EmbeddedFencegate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs two engines without a garbage collector through three take-overs. For the long form, add -Dbook.records=50000000.
 * With -Dbook.url=URL it uses that deployment, which must not have the resource "book" yet.
 */
class MatchingEngineTest {
    private static final long RECORDS = Long.getLong("book.records", 600_000);
    private static final Duration TIMEOUT = Duration.ofMinutes(2).plusMillis(RECORDS / 20);

    private final List<Engine> engines = new ArrayList<>();
    private EmbeddedFencegate fencegate;
    private String url = System.getProperty("book.url");

    @TempDir
    Path directory;

    private record Engine(Process process, Path output) {
        List<String> lines(String prefix) {
            try {
                String text = Files.readString(output);
                String whole = text.substring(0, text.lastIndexOf('\n') + 1);
                return whole.lines().filter(line -> line.startsWith(prefix)).toList();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** Returns the token of its latest tenure, or 0. */
        long token() {
            List<String> tenures = lines("LEADER");
            return tenures.isEmpty() ? 0 : Long.parseLong(tenures.getLast().split("[= ]")[2]);
        }

        void signal(String name) throws Exception {
            assertEquals(
                    0,
                    new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                            .start()
                            .waitFor());
        }
    }

    @Test
    void theBooksAreEqualAfterKillsAndAPause() throws Exception {
        if (url == null) {
            fencegate = EmbeddedFencegate.start();
            url = fencegate.url();
        }
        try (FencegateClient client = FencegateClient.connect(url)) {
            start();
            start();
            replace(leaderAt(client, RECORDS / 4));

            Engine paused = leaderAt(client, RECORDS / 2);
            paused.signal("STOP");
            awaitSuccessor(paused);
            paused.signal("CONT");
            await(() -> !paused.lines("STANDBY").isEmpty());

            replace(leaderAt(client, RECORDS / 4 * 3));
            await(() ->
                    engines.stream().noneMatch(engine -> engine.lines("BOOK").isEmpty()));
            String expected = bookWithoutFaults();
            engines.forEach(engine -> assertEquals(List.of(expected), engine.lines("BOOK")));
            assertTrue(client.list("book").getFirst().firstOffset() > 0, "snapshots have trimmed the log");
        }
    }

    private void start() throws IOException {
        Path output = Files.createTempFile(directory, "engine", ".out");
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UnlockExperimentalVMOptions",
                "-XX:+UseEpsilonGC",
                "-Xmx128m",
                "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                "MatchingEngine",
                Long.toString(RECORDS));
        builder.environment().put("FENCEGATE_URL", url);
        engines.add(new Engine(
                builder.redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start(),
                output));
    }

    /** Waits until the log has this many records and a standby is in the queue, and returns the leader. */
    private Engine leaderAt(FencegateClient client, long offset) {
        await(() ->
                client.list("book").stream().mapToLong(ResourceInfo::nextOffset).sum() >= offset
                        && client.describe("book").waiters() > 0);
        return engines.stream().max(Comparator.comparingLong(Engine::token)).orElseThrow();
    }

    private void replace(Engine leader) throws Exception {
        leader.process.destroyForcibly().waitFor();
        engines.remove(leader);
        awaitSuccessor(leader);
        start();
    }

    private void awaitSuccessor(Engine leader) {
        await(() -> engines.stream().anyMatch(engine -> engine.token() > leader.token()));
    }

    private void await(BooleanSupplier condition) {
        long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            boolean isInTime = System.nanoTime() - startNs < TIMEOUT.toNanos();
            assertTrue(
                    isInTime && engines.stream().allMatch(engine -> engine.process.isAlive()),
                    () -> engines.stream()
                            .map(engine -> engine.lines(""))
                            .toList()
                            .toString());
            LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
        }
    }

    private static String bookWithoutFaults() {
        OrderBook book = new OrderBook();
        OrderFeed feed = new OrderFeed();
        LogRecordView view = new LogRecordView();
        for (long id = 1; id <= RECORDS; id++) {
            book.applyView(view.wrap(id, 1, true, feed.buffer(), 0, feed.encode(id)));
        }
        return book.toString();
    }

    @AfterEach
    void stop() throws InterruptedException {
        for (Engine engine : engines) {
            engine.process.destroyForcibly().waitFor();
        }
        if (fencegate != null) {
            fencegate.close();
        }
    }
}
