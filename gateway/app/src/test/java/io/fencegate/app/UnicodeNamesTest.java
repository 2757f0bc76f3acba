package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.error.RefusedException;
import io.fencegate.core.grant.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two spellings of a name are two resources. People see the difference, and programs get the bytes. */
@Tag("system")
@Timeout(300)
class UnicodeNamesTest {
    private static final String COMPOSED = "caf\u00e9";
    private static final String DECOMPOSED = "cafe\u0301";
    private static final String ESCAPED = "cafe\\u0301";

    @TempDir
    private Path directory;

    @Test
    void aNameThatIsNotInNfcIsEscapedForPeopleOnly() throws IOException {
        final String system = directory.toString();
        try (Spawned up =
                Spawned.start(directory, "up", "--nodes", "1", "--dir", system, "--set", "gateway.warmup=0")) {
            assertNotNull(up.line(), up.err());
            assertFalse(call("acquire", COMPOSED, "--ttl", "10m").err().contains("NFC"));
            final InProcess twin = call("acquire", DECOMPOSED, "--ttl", "10m", "--wait", "0s");
            assertEquals(0, twin.exitCode(), twin.err());
            assertTrue(twin.err().contains("(NFC): resource=" + ESCAPED), twin.err());

            assertEscaped(
                    call("write", DECOMPOSED, "--ticket", twin.out().strip()).out());
            assertEscaped(call("acquire", DECOMPOSED, "--wait", "0s").err());
            final String leases = call("leases").out();
            assertEscaped(leases);
            assertTrue(leases.contains(COMPOSED), leases);
            assertEscaped(InProcess.run("audit", system).out());
            final Path timeline = directory.resolve("timeline.svg");
            InProcess.run("timeline", system, "--out", timeline.toString());
            assertEscaped(Files.readString(timeline));

            assertTrue(call("leases", "--json").out().contains("\"resource\":\"" + DECOMPOSED + "\""));
            assertTrue(InProcess.run("audit", system, "--format", "csv").out().contains("," + DECOMPOSED + ","));

            assertEscaped(call("revoke", DECOMPOSED).out());
            up.awaitErr("revoked a lease: resource=" + ESCAPED);
        }
    }

    @Test
    void anExceptionEscapesTheNameInItsMessageOnly() {
        final RefusedException refused = new RefusedException(Verdict.NO_RECORD, DECOMPOSED, 0, "");
        assertEscaped(refused.getMessage());
        assertEquals(DECOMPOSED, refused.resource());
    }

    @Test
    @Tag("full")
    void aNameThatIsNotUtf8IsRefused() throws Exception {
        final List<String> appendingLatin1 = List.of("sh", "-c", "exec \"$@\" \"$(printf 'caf\\351')\"", "sh");
        try (Spawned read = Spawned.startUnder(
                appendingLatin1, directory, Map.of("LC_ALL", "C.UTF-8"), "read", "--dir", directory.toString())) {
            assertEquals(2, read.awaitExit(), read.err());
            assertTrue(read.err().contains("invalid resource name"), read.err());
        }
    }

    private static void assertEscaped(final String text) {
        assertTrue(text.contains(ESCAPED) && !text.contains(DECOMPOSED), text);
    }

    private InProcess call(final String... args) {
        final List<String> all = new ArrayList<>(List.of(args));
        all.addAll(List.of("--dir", directory.toString()));
        return InProcess.run(Map.of(), "line\n", all.toArray(String[]::new));
    }
}
