package io.fencegate.proxy.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLog;
import io.fencegate.client.connection.ReplicatedLog;
import io.fencegate.client.log.Bookmark;
import io.fencegate.client.log.LogState;
import io.fencegate.client.log.Offsets;
import io.fencegate.proxy.backend.Page;
import io.fencegate.testkit.EmbeddedFencegate;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client that loops over reads misses nothing, or gets an error. */
@Tag("system")
class BookmarkReadTest {
    private static EmbeddedFencegate servers;

    private final Backends backends = new Backends();
    private final String name = UUID.randomUUID().toString();
    private final ClientBackend backend = backends.start(servers.clientConfig());
    private final TestConnection reader = backends.connect(backend);
    private final TestConnection writer = backends.connect(backend);

    @BeforeAll
    static void start() {
        servers = EmbeddedFencegate.start();
    }

    @AfterAll
    static void stop() {
        servers.close();
    }

    @AfterEach
    void close() {
        backends.close();
    }

    private static List<String> texts(final Page page) {
        return page.entries().stream()
                .map(entry -> new String(entry.stored().payload(), UTF_8))
                .toList();
    }

    private Reply<Page> after(final String bookmark, final long blockMs) {
        return reader.read(name, Bookmark.parse(bookmark), 1, blockMs);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 20})
    void anEmptyPageKeepsThePlaceOfNext(final long blockMs) {
        final String ticket = writer.lock(name);
        writer.append(ticket, 0, "old").value();
        final Page empty =
                reader.read(name, Bookmark.at(Offsets.NEXT), 1, blockMs).value();
        assertEquals(List.of(), texts(empty));
        writer.append(ticket, 1, "a", "b").value();
        writer.append(ticket, 3, "c").value();

        final Page batch = after(empty.bookmark(), blockMs).value();
        assertEquals(List.of("a", "b"), texts(batch));
        assertEquals(4, batch.nextOffset());
        assertEquals(
                List.of(false, true),
                batch.entries().stream().map(Page.Entry::isLastOfBatch).toList());
        assertEquals(
                List.of("b"),
                texts(after(batch.entries().get(0).bookmark(), blockMs).value()));
        assertEquals(List.of("c"), texts(after(batch.bookmark(), blockMs).value()));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 20})
    void aDeletionBetweenTwoReadsIsReported(final long blockMs) {
        final String ticket = writer.lock(name);
        writer.append(ticket, 0, "old").value();
        final String seen = after("start", blockMs).value().bookmark();
        final String idle = after(seen, blockMs).value().bookmark();
        writer.delete(ticket).value();
        writer.append(ticket, 0, "old", "new").value();

        assertEquals("HISTORY_CHANGED", after(seen, blockMs).verdict());
        assertEquals("HISTORY_CHANGED", after(idle, blockMs).verdict());
        assertEquals(
                "MALFORMED", reader.read("another", Bookmark.parse(seen), 1, 0).verdict());
    }

    @Test
    void theRecordsAfterASnapshotAreNotTheWholeState() throws InterruptedException {
        final Bookmark first = Bookmark.at(Offsets.FIRST);
        final List<String> entries = new ArrayList<>();
        try (FencegateConnection gate = servers.connect();
                ReplicatedLog log = gate.log(name, LogState.ofText(entries::add, entries::stream, entries::clear));
                HeldLog held = log.takeOver()) {
            held.append("a");
            held.snapshot();
            held.append("b");
            final Page whole = reader.read(name, first, 10, 0).value();
            assertEquals(List.of("a", "b"), texts(whole));

            held.snapshotAndTrim();
            assertEquals("TRIMMED", reader.read(name, first, 10, 0).verdict());
            held.append("c");
            assertEquals("TRIMMED", reader.read(name, first, 10, 20).verdict());
            assertEquals("TRIMMED", after("start", 0).verdict());
            assertEquals(List.of("c"), texts(after(whole.bookmark(), 0).value()));
        }
    }

    @Test
    void whatATrimHasLeftCanBeRead() {
        final String ticket = writer.lock(name);
        writer.append(ticket, 0, "a", "b").value();
        writer.trim(ticket, 1).value();
        assertEquals(
                List.of("b"),
                texts(reader.read(name, Bookmark.at(Offsets.FIRST), 1, 0).value()));
    }
}
