package io.fencegate.verification.upgrade;

import static io.fencegate.verification.upgrade.LoopbackHosts.THIS_RELEASE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.error.HistoryChangedException;
import io.fencegate.client.log.Bookmark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.function.Executable;

/** Checks samples of {@code fencegate server}, whose data comes from {@code round} in {@code released/recording.sh}. */
abstract class ReleasedHostSamples extends ReleasedSamples {
    private static final List<String> ROUNDS = List.of("1", "2");

    LoopbackHosts hosts;

    private final int fences;

    ReleasedHostSamples(final String release, final int fences) {
        super(release, fences);
        this.fences = fences;
    }

    void configureHosts(final int count) throws IOException {
        hosts = new LoopbackHosts(
                stage, count, "journal.segment.length=1m", "fences.capacity=" + fences, "gateway.warmup=0");
    }

    @Override
    String serversOption() {
        return hosts.configOption();
    }

    /** Starts the hosts on their unpacked directories, and checks them before, while and after they serve. */
    void assertTheHostsOpenWhole(final Executable whileTheyServe) throws Throwable {
        for (final int host : hosts.all()) {
            assertRecords("host" + host + ".csv", hosts.member(host));
        }

        hosts.start(THIS_RELEASE, "server", hosts.all());

        hosts.awaitHealthy();
        assertOutputs();
        hosts.awaitNewestFeatureLevel();
        assertBookmarksResume();
        assertThePrefixHolds();
        whileTheyServe.execute();
        hosts.stop(hosts.all());
        hosts.assertNothingWasSetAside();
        for (final int host : hosts.all()) {
            assertRecords("host" + host + ".csv", hosts.member(host), upToTheEndOf("host" + host + ".csv"));
        }
    }

    void assertTheTicketsKeepTheirFates(final int... rounds) throws IOException {
        for (final int round : rounds) {
            final String held = ticket("held-" + round);
            assertEquals(token(held), token(call("", "renew", held)));
            call("5", "write", "held-" + round, "--ticket", held, "--if-next=4");
            assertRefused("STALE_TOKEN", "late", "write", "fenced-" + round, "--ticket", ticket("fenced-" + round));
        }
    }

    void assertTheTicketHasEnded(final String resource) throws IOException {
        assertRefused("STALE_TOKEN|BAD_SEAL", "late", "write", resource, "--ticket", ticket(resource));
    }

    void assertADrillRestores(final String backup, final String recorded) throws IOException {
        final Path source = directory.resolve("backups").resolve(backup);
        final Path drill = directory.resolve("drill-" + backup);
        assertRecords(recorded, source);

        Programs.fencegate("", "restore", source.toString(), "--drill", "--dir=" + drill);

        assertRecords(recorded, drill, upToTheEndOf(recorded));
    }

    void assertBookmarksResume() throws IOException {
        try (FencegateConnection gate = FencegateConnection.connect(hosts.tlsUrl("app"))) {
            for (final String round : ROUNDS) {
                assertEquals(List.of("3", "4"), resume(gate, "held-" + round));
                assertThrows(HistoryChangedException.class, () -> resume(gate, "deleted-" + round));
            }
        }
        assertEquals("3\n4\n", call("", "read", "held-1", "--bookmark-file=" + directory.resolve("held-1.bookmark")));
    }

    private List<String> resume(final FencegateConnection gate, final String name) throws IOException {
        final List<String> records = new ArrayList<>();
        final Bookmark bookmark = Bookmark.parse(Files.readString(directory.resolve(name + ".bookmark")));
        gate.read(name, bookmark, (record, after) -> records.add(record.text()));
        return records;
    }

    void assertThePrefixHolds() {
        final String billing = "--credentials=" + hosts.login("billing");
        final String ticket =
                call("", "acquire", "invoices/1", "--ttl=1h", billing).strip();
        call("paid", "write", "invoices/1", "--ticket", ticket, billing);
        assertRefused("NOT_ALLOWED", "", "read", "held-1", billing);
    }
}
