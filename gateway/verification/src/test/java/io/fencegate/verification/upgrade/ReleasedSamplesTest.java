package io.fencegate.verification.upgrade;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.process.ServerProcess;
import io.fencegate.client.file.FencedFile;
import io.fencegate.client.file.FencedFileStore;
import io.fencegate.client.file.FileVersion;
import io.fencegate.client.file.StaleFileTokenException;
import io.fencegate.core.grant.Ticket;
import io.fencegate.core.grant.Token;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What release ba6cda11 stored, as {@code released/ba6cda11/record-data} describes, opens whole and goes on working. */
@Tag("system")
class ReleasedSamplesTest extends ReleasedSamples {
    ReleasedSamplesTest() {
        super("ba6cda11", 4);
    }

    @Test
    void aJournalWithReclaimsAndDeletions() throws Exception {
        unpack("journal");
        assertRecords("records.csv", directory);

        final ServerProcess up = up("--nodes=1", "--floor=0");

        assertEquals("second\n", call("", "read", "again"));
        assertRefused("STALE_TOKEN", "late", "write", "again", "--ticket", ticket("again"));
        assertChurnGoesOn(Token.of(1, 7));
        up.process().close();
        assertWrites(16, directory);
    }

    @Test
    @Tag("full")
    void threeSequencerNodesAndThreeGatewayMembers() throws Exception {
        unpack("members");
        final List<Path> members = Stream.of("node0", "node1", "node2")
                .map(directory.resolve("gateway")::resolve)
                .toList();
        for (final Path member : members) {
            assertRecords("records.csv", member);
        }

        final ServerProcess up = up("--nodes=3", "--gateways=3");

        assertChurnGoesOn(10);
        up.process().close();
        assertWrites(13, directory);
        for (final Path member : members) {
            assertTrue(Files.notExists(member.resolve("journal.damaged")), member + " set its journal aside");
            assertTrue(Files.notExists(member.resolve("raft-aside")), member + " set its log aside");
            assertRecords("records.csv", member, "--to=27");
        }
    }

    @Test
    void twoBackupsThatShareSegmentsAndHaveTrimmedHistory() throws Exception {
        unpack("backup");
        final Path backups = directory.resolve("backups");
        final String floor = "--floor=" + Token.of(1, 8);
        assertRecords("backup-000001.csv", backups.resolve("backup-000001"));
        assertRecords("backup-000002.csv", backups.resolve("backup-000002"));

        final Path older = directory.resolve("older");
        Programs.fencegate("", "restore", backups.resolve("backup-000001").toString(), floor, "--dir=" + older);
        assertRecords("backup-000001.csv", older, "--to=36");
        call("", "restore", backups.toString(), floor);
        assertRecords("backup-000002.csv", directory, "--to=37");
        up("--nodes=1", "--set=sequencer.grant.delay=0s");

        assertEquals("3\n", call("", "read", "kept-1"));
        assertEquals("1\n2\n3\n4\n", call("", "read", "kept-2", "--all", "--from=14"));
        assertEquals("second\n", call("", "read", "again"));
        assertRefused("STALE_TOKEN", "late", "write", "again", "--ticket", ticket("again"));
        call(
                "5",
                "write",
                "kept-2",
                "--ticket",
                call("", "acquire", "kept-2", "--ttl=1h").strip());
        assertEquals("5\n", call("", "read", "kept-2"));
        Programs.fencegate(
                "", "backup", directory.toString(), directory.resolve("later").toString());
        Programs.fencegate("", "audit", "--verify", directory.toString());
    }

    @Test
    void aFileStore() throws Exception {
        unpack("files");
        final FencedFileStore store = new FencedFileStore(directory);
        final Map<String, Stored> resources = Map.of(
                "report", new Stored(2, "2/1:final\n"),
                "empty", new Stored(3, "3/1:"),
                "Caf\u00e9/../x", new Stored(Token.of(1, 1), "1099511627777/1:\0\u00ff\r\n"),
                "fenced", new Stored(9, "4/1:old\n"),
                "unwritten", new Stored(5, "none"),
                "killed", new Stored(7, "6/1:whole\n"));

        for (final Map.Entry<String, Stored> resource : resources.entrySet()) {
            final String name = resource.getKey();
            final long fence = resource.getValue().fence();
            assertEquals(resource.getValue().version(), describe(store.read(name)), name);
            assertThrows(StaleFileTokenException.class, () -> store.open(name, fence - 1), name);
            final long sequence = resource.getValue().version().startsWith(fence + "/") ? 2 : 1;
            try (FencedFile file = store.open(name, fence)) {
                file.put("new".getBytes(ISO_8859_1));
            }
            assertEquals(fence + "/" + sequence + ":new", describe(store.read(name)), name);
        }
    }

    /** A resource of the file store, with its newest version as {@link #describe} prints it. */
    private record Stored(long fence, String version) {}

    private static String describe(final Optional<FileVersion> newest) throws IOException {
        if (newest.isEmpty()) {
            return "none";
        }
        try (FileVersion version = newest.get()) {
            return version.token() + "/" + version.sequence() + ":"
                    + new String(version.content().readAllBytes(), ISO_8859_1);
        }
    }

    /** The first round of the recording is in a checkpoint or a snapshot, and the second comes after it. */
    private void assertChurnGoesOn(final long tokenHighest) throws IOException {
        for (final String round : List.of("1", "2")) {
            final String kept = "kept-" + round;
            assertEquals("1\n2\n3\n", call("", "read", kept, "--all"));
            assertEquals(
                    Ticket.parse(ticket(kept)).token(),
                    Ticket.parse(call("", "renew", ticket(kept)).strip()).token());
            assertTrue(call("4", "write", kept, "--ticket", ticket(kept)).contains(" sequence=4 "));

            final String deleted = "deleted-" + round;
            assertRefused("NO_RECORD|UNKNOWN_RESOURCE", "", "read", deleted);
            // Its holder would otherwise get a new token from the sequencer.
            call("", "release", ticket(deleted));
            assertRefused("STALE_TOKEN", "late", "write", deleted, "--ticket", ticket(deleted));
        }
        final String ticket = call("", "acquire", "deleted-1", "--ttl=1h").strip();
        assertTrue(Ticket.parse(ticket).token() > tokenHighest, ticket);
        call("back", "write", "deleted-1", "--ticket", ticket);
        assertEquals("back\n", call("", "read", "deleted-1"));
    }

    /** A deletion counts as a write. */
    private static void assertWrites(final int count, final Path journal) {
        final String audit = Programs.fencegate("", "audit", "--verify", "--json", journal.toString());
        assertTrue(audit.contains("\"writesAccepted\":" + count + ","), audit);
    }
}
