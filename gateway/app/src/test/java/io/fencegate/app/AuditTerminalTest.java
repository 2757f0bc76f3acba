package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The audit's table on a real pseudo-terminal of 70 columns. */
@Tag("system")
class AuditTerminalTest {
    private static final Path SCRIPT = Path.of("/usr/bin/script");

    @TempDir
    private Path journal;

    @TempDir
    private Path directory;

    @Test
    void onlyATerminalOnStandardOutputGetsTheFittedTable() throws Exception {
        assumeTrue(Files.isExecutable(SCRIPT), "SKIPPED: there is no script command on this machine");
        try (SampleJournal sample = new SampleJournal(journal, 1 << 20)) {
            sample.fence(0, "注".repeat(30), 1, "a" + (char) 0x202e + "b");
            sample.write(0, 1, 1500);
        }

        final String fitted = onTerminal("</dev/null");
        assertTrue(fitted.lines().allMatch(line -> line.replace("注", "xx").length() <= 70), fitted);
        assertTrue(fitted.startsWith("(not shown: ") && fitted.contains("注…"), fitted);
        assertFalse(fitted.contains(String.valueOf((char) 0x202e)));
        assertEquals(
                1500,
                fitted.lines().filter(line -> line.contains("writeAccepted")).count());
        assertTrue(onTerminal("--wide --to 2").contains("注".repeat(30)));
        assertEquals(InProcess.run("audit", journal.toString()).out(), onTerminal("| cat"));
    }

    private String onTerminal(final String rest) throws Exception {
        final String shell = "exec script -qec \"stty cols 70; $(printf '%q ' \"$@\") $0\" /dev/null";
        try (Spawned script = Spawned.startUnder(
                List.of("bash", "-c", shell, rest),
                directory,
                Map.of("SHELL", "/bin/bash", "COLUMNS", ""),
                "audit",
                journal.toString())) {
            final StringBuilder out = new StringBuilder();
            for (String line = script.line(); line != null; line = script.line()) {
                out.append(line).append('\n');
            }
            assertEquals(0, script.awaitExit(), out + script.err());
            return out.toString();
        }
    }
}
