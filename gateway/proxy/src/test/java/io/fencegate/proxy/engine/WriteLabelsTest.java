package io.fencegate.proxy.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.journal.AcceptedWrites;
import io.fencegate.journal.JournalReader;
import io.fencegate.journal.Replay;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.testkit.EmbeddedFencegate;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The journal names the connection that has sent a request, although all share the proxy's session. */
@Tag("system")
class WriteLabelsTest {
    private final EmbeddedFencegate servers = EmbeddedFencegate.start();
    private final Backends backends = new Backends();
    private final ClientBackend proxy = backends.start(servers.clientConfig().withLabel("proxy"));
    private final TestConnection east = connect("east");
    private final TestConnection west = connect("west");

    @AfterEach
    void close() {
        backends.close();
        servers.close();
    }

    @Test
    void interleavedWritesKeepTheirLabels() {
        final TestConnection unnamed = connect(null);
        final String first = east.lock("first");
        final String second = west.lock("second");
        final String third = unnamed.lock("third");
        for (int offset = 0; offset < 2; offset++) {
            east.append(first, offset, "a").value();
            west.append(second, offset, "b").value();
            unnamed.append(third, offset, "c").value();
        }
        assertEquals(List.of("east", "west", "proxy", "east", "west", "proxy"), labelsOfWrites());
    }

    @Test
    void eachUserOfOneTicketIsNamed() {
        final String ticket = east.lock("shared");
        final List<Reply<Long>> replies = List.of(
                east.append(ticket, 0, "a"),
                west.append(ticket, 1, "b"),
                west.append(ticket, 2, "c"),
                east.append(ticket, 3, "d"));
        assertEquals(List.of(0L, 1L, 2L, 3L), replies.stream().map(Reply::value).toList());
        assertEquals(List.of("east", "west", "west", "east"), labelsOfWrites());
    }

    @Test
    void aRefusalNamesTheFencedHolderAndNotTheLastWriter() {
        final String stale = east.lock("taken");
        east.append(stale, 0, "a").value();
        servers.expireLease("taken");
        west.append(west.lock("taken"), 1, "b").value();
        assertEquals("STALE_TOKEN", east.append(stale, 1, "late").verdict());

        servers.stopGateway();
        final List<String> labels = new ArrayList<>();
        final Replay refusals = Replay.of(servers.journalDirectory()).kinds(RecordView.Kind.REQUEST_REFUSED);
        try (JournalReader reader = refusals.open()) {
            reader.poll(record -> labels.add(record.label()), Integer.MAX_VALUE);
        }
        assertEquals(List.of("east"), labels);
    }

    private TestConnection connect(final String label) {
        final TestConnection connection = backends.connect(proxy);
        connection.caller().label(label);
        return connection;
    }

    private List<String> labelsOfWrites() {
        servers.stopGateway();
        final List<String> labels = new ArrayList<>();
        AcceptedWrites.readAll(servers.journalDirectory(), write -> labels.add(write.label()));
        return labels;
    }
}
