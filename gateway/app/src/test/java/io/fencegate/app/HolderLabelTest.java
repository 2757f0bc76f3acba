package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.address.LocalEndpoints;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How the commands show a holder's label, from the first command after {@code up}. */
@Tag("system")
@Timeout(120)
class HolderLabelTest {
    private static final String LABEL = "%s \"x\" principal=root.";
    private static final String QUOTED = "\"%s \\\"x\\\" principal=root.\"";
    private static final String JSON = "\"label\":" + QUOTED + ",\"principal\":\"\"";

    @TempDir
    private Path directory;

    @Test
    void listingsDenialsEventsAndRevocationsNameTheHolder() throws IOException {
        try (Spawned up = spawn("up", "--nodes", "1")) {
            assertTrue(up.line().startsWith("READY"), up.err());
            final String ticket = call("acquire", "orders", "--ttl", "2m", "--set", "client.label=" + LABEL)
                    .out()
                    .strip();
            assertEquals(0, call("renew", ticket).exitCode());

            assertContains("WAITERS  PRINCIPAL     LABEL", call("leases").out());
            assertContains("0  -             " + QUOTED, call("leases").out());
            assertContains(JSON, call("leases", "--json").out());
            assertContains(
                    " label=" + QUOTED + "; wait",
                    call("acquire", "orders", "--wait", "0s").err());
            assertContains(
                    " label=" + QUOTED,
                    call("lock", "orders", "--wait", "50ms", "--", "/bin/sh").err());
            assertContains(
                    JSON, call("acquire", "orders", "--wait", "0s", "--json").out());
            assertContains(
                    JSON, call("acquire", "orders", "--wait", "50ms", "--json").out());
            assertEquals(
                    2,
                    call("leases", "--set", "client.label=" + "a".repeat(129)).exitCode());

            try (Spawned text = spawn("watch");
                    Spawned json = spawn("watch", "--json")) {
                assertContains("WATCHING", text.line());
                assertContains("WATCHING", json.line());
                assertContains(" label=" + QUOTED, call("revoke", "orders").out());
                assertContains("  label=" + QUOTED, text.line());
                assertContains(JSON, json.line());
            }

            assertEquals(0, call("acquire", "orders").exitCode());
            assertContains(
                    ":" + ProcessHandle.current().pid() + "\",\"principal\":\"\"",
                    call("revoke", "orders", "--json").out());
        }
    }

    @Test
    void theLoginAndLabelOfAConnectionStringNameTheHolder() throws IOException {
        final String file = directory.resolve("nodes.credentials").toString();
        assertEquals(
                0,
                InProcess.run(Map.of(), "secret-of-root\n", "credentials", file, "add", "root", "--stdin")
                        .exitCode());
        try (Spawned up =
                spawn("up", "--nodes=1", "--set=sequencer.credentials.file=" + file, "--set=sequencer.operator=root")) {
            assertTrue(up.line().startsWith("READY"), up.err());
            final String node =
                    LocalEndpoints.read(directory.resolve("system")).sequencer().substring("0=".length());
            final String url = "--url=fencegate://root:secret-of-root@" + node + "?gateway=none";
            final InProcess acquired = call("acquire", "orders", "--ttl=2m", url + "&label=nightly");
            assertEquals(0, acquired.exitCode(), acquired.err());

            assertContains("0  root          nightly", call("leases", url).out());
            assertContains(
                    "\"label\":\"nightly\",\"principal\":\"root\"",
                    call("leases", "--json", url).out());
            assertContains(
                    " principal=root label=nightly;",
                    call("acquire", "orders", "--wait=0s", url).err());
        }
    }

    private static void assertContains(final String expected, final String actual) {
        assertTrue(actual.contains(expected), () -> expected + " is not in " + actual);
    }

    private InProcess call(final String... args) {
        return InProcess.run(withDirectory(args));
    }

    private Spawned spawn(final String... args) throws IOException {
        return Spawned.start(directory, withDirectory(args));
    }

    private String[] withDirectory(final String... args) {
        final List<String> all = new ArrayList<>(List.of(args));
        all.add(1, "--dir=" + directory.resolve("system"));
        return all.toArray(new String[0]);
    }
}
