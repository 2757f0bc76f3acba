package io.fencegate.verification.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.process.LocalDeployment;
import io.fencegate.core.grant.Ticket;
import io.fencegate.core.grant.Token;
import io.fencegate.verification.SharedClassData;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A directory that the first release wrote, as {@code released/record} describes, opens whole. */
@Tag("system")
@ExtendWith(SharedClassData.class)
class ReleasedDataTest {
    @TempDir
    private Path directory;

    @Test
    void journalSnapshotLogTicketsKeyAndCredentialsStillWork() throws Exception {
        try (LocalDeployment stage = LocalDeployment.open(directory, "unused")) {
            Programs.run("tar", "xzf", "released/data.tar.gz", "--no-same-owner", "-C", directory.toString());
            final Path users = directory.resolve("users");
            stage.startServer(
                    "up",
                    "up",
                    "--nodes=1",
                    "--floor=0",
                    "--set=sequencer.credentials.file=" + users,
                    "--set=gateway.credentials.file=" + users);

            for (final String resource : List.of("in-snapshot", "in-log")) {
                final String ticket = Files.readString(directory.resolve(resource + ".ticket"))
                        .strip();
                assertEquals("1\n2\n3\n", call("", "read", resource, "--all"));
                assertEquals(
                        Ticket.parse(ticket).token(),
                        Ticket.parse(call("", "renew", ticket).strip()).token());
                assertTrue(call("4\n", "write", resource, "--ticket", ticket).contains(" sequence=4 "));
            }
            assertTrue(Ticket.parse(call("", "acquire", "revoked").strip()).token() >= Token.of(1, 1));
            final String audit = Programs.fencegate("", "audit", "--verify", "--json", directory.toString());
            assertTrue(audit.contains("\"writesAccepted\":11") && audit.contains("\"STALE_TOKEN\":1"), audit);
        }
    }

    private String call(final String input, final String... args) {
        final Stream<String> common = Stream.of("--dir=" + directory, "--credentials=" + directory.resolve("login"));
        return Programs.fencegate(input, Stream.concat(Stream.of(args), common).toArray(String[]::new));
    }
}
