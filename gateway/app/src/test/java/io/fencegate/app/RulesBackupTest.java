package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sequencer's access rules and limits, through {@code backup} and {@code restore}. */
@Tag("system")
class RulesBackupTest {
    private static final String PREFIX = "two words/\u00e4%+";

    @TempDir
    private Path directory;

    @Test
    void aRebuiltSequencerGetsThemBackAndAnotherKeepsItsOwn() throws Exception {
        for (final String name : new String[] {"root", "alice"}) {
            run(0, "credentials", path("nodes"), "add", name, "--client", path(name));
        }
        final String rules;
        try (Spawned up = up("old")) {
            assertNotNull(up.line(), up.err());
            asRoot(0, "old", "sequencer", "access", "allow", "alice", PREFIX, "acquire,watch");
            asRoot(0, "old", "sequencer", "access", "forbid", "root", "", "revoke");
            asRoot(0, "old", "sequencer", "limits", "set", "leases=123456");
            rules = asRoot(0, "old", "sequencer", "access").out();

            assertContains("rules=missing", backUp("old", "alice").out());
            assertContains("rules=current", backUp("old/journal", "root").out());
            final InProcess refused = backUp("old", "alice");
            assertContains("rules=previous", refused.out());
            assertContains("NOT_ALLOWED", refused.err());
            asRoot(2, "old", "restore", path("backups/backup-000001"), "--rules-only");

            assertContains("accessRules=same limits=same", restoreRules(0, "old"));
            asRoot(0, "old", "sequencer", "access", "forbid", "alice", PREFIX, "watch");
            assertContains("accessRules=kept limits=same", restoreRules(1, "old"));
        }
        try (Spawned up = up("new")) {
            final String ready = up.line();
            assertNotNull(ready, up.err());
            final InProcess rebuilt = backUp("old", "root", "--dir", path("new"));
            assertContains("rules=previous", rebuilt.out());
            assertContains("--rules-only", rebuilt.err());

            final String sequencer = "--sequencer=" + ready.replaceFirst(".*sequencer\\.endpoints=(\\S+).*", "$1");
            assertContains(
                    "\"accessRules\":\"restored\",\"limits\":\"restored\"",
                    asRoot(0, "restored", "restore", path("backups"), sequencer, "--json")
                            .out());
            assertEquals(rules, asRoot(0, "new", "sequencer", "access").out());
            assertContains(
                    "leases=123456", asRoot(0, "new", "sequencer", "limits").out());
            assertContains("rules=current", backUp("old", "root", sequencer).out());
        }
        try (DatagramSocket silent = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            assertASilentSequencerCostsNoJournal(silent.getLocalPort());
        }
    }

    private void assertASilentSequencerCostsNoJournal(final int port) throws IOException {
        final String[] silent = {"--sequencer=0=localhost:" + port, "--timeout=200ms"};
        final InProcess down = run(0, "backup", path("old"), path("backups"), silent[0], silent[1], "--json");
        assertContains("\"complete\":true,\"rules\":\"previous\"", down.out());
        assertContains("\"rulesWarning\"", down.out());
        run(0, "audit", "--verify", path("backups"));
        final InProcess restored = run(0, "restore", path("backups"), "--floor=9/1", "--dir", path("alone"));
        assertContains("accessRules=failed", restored.out());
        assertContains("--rules-only", restored.err());

        final Path manifest = directory.resolve("backups/backup-000002/manifest");
        Files.writeString(manifest, Files.readString(manifest).replace("access alice", "access mallory"));
        run(4, "restore", manifest.getParent().toString(), "--rules-only", silent[0]);
    }

    private Spawned up(final String system) throws IOException {
        return Spawned.start(
                Files.createDirectory(directory.resolve(system + "-log")),
                "up",
                "--nodes=1",
                "--dir=" + path(system),
                "--set=sequencer.credentials.file=" + path("nodes"),
                "--set=sequencer.operator=root");
    }

    private InProcess backUp(final String source, final String login, final String... options) {
        return run(
                0,
                join(options, "backup", path(source), path("backups"), "--credentials", path(login), "--timeout=1m"));
    }

    private String restoreRules(final int exitCode, final String system) {
        return asRoot(exitCode, system, "restore", path("backups"), "--rules-only")
                .out();
    }

    private InProcess asRoot(final int exitCode, final String system, final String... args) {
        return run(
                exitCode,
                join(new String[] {"--dir", path(system), "--credentials", path("root"), "--timeout=1m"}, args));
    }

    private String path(final String name) {
        return directory.resolve(name).toString();
    }

    private static String[] join(final String[] last, final String... first) {
        return Stream.concat(Stream.of(first), Stream.of(last)).toArray(String[]::new);
    }

    private static InProcess run(final int exitCode, final String... args) {
        final InProcess run = InProcess.run(args);
        assertEquals(exitCode, run.exitCode(), run.out() + run.err());
        return run;
    }

    private static void assertContains(final String expected, final String text) {
        assertTrue(text.contains(expected), text);
    }
}
