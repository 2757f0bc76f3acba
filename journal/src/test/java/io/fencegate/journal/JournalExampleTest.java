package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.recovery.RecordView.Kind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the example of {@code docs/spec/journal-format.md}, and checks that the page shows the same code. */
class JournalExampleTest {
    private static final Path MODULE = Path.of(System.getProperty("root.directory"), "journal");
    private static final String BEGIN = "// example: begin";
    private static final String END = "// example: end";

    @TempDir
    Path directory;

    private final JournalFixture fixture = new JournalFixture();
    private int stepsLeft = 3;

    @Test
    void theExampleRuns() {
        final ByteArrayOutputStream printed = new ByteArrayOutputStream();
        try (Journal journal = JournalFixture.open(directory)) {
            fixture.raise(journal, 0, "stock", 1);
            fixture.raise(journal, 1, "orders", 2);
            fixture.write(journal, 0, 1, 1, "not asked for");
            fixture.write(journal, 1, 2, 1, "hello");
            final JournalMark mark = follow(new PrintStream(printed, true, StandardCharsets.UTF_8));
            assertEquals(journal.appender().position(), mark.position());
        }
        assertEquals("position=5 token=2 sequence=1 length=5\n", printed.toString(StandardCharsets.UTF_8));
    }

    private boolean isRunning() {
        return stepsLeft-- > 0;
    }

    private JournalMark follow(final PrintStream out) {
        final IdleStrategy idleStrategy = YieldingIdleStrategy.INSTANCE;
        // example: begin
        Replay replay = Replay.of(directory).resource("orders").kinds(Kind.WRITE_ACCEPTED);
        try (JournalReader reader = replay.open()) {
            while (isRunning()) {
                int read = reader.poll(
                        record -> out.println("position=" + record.position() + " token=" + record.token()
                                + " sequence=" + record.sequence() + " length="
                                + record.bytes().capacity()),
                        1024);
                idleStrategy.idle(read);
            }
            return reader.mark(); // resume later with replay.after(mark)
        }
        // example: end
    }

    @Test
    void theManualShowsWhatRuns() throws IOException {
        final String test =
                Files.readString(MODULE.resolve("src/test/java/io/fencegate/journal/JournalExampleTest.java"));
        final int begin = test.indexOf(BEGIN, test.indexOf("JournalMark follow("));
        final String example = plain(test.substring(begin + BEGIN.length(), test.indexOf(END, begin)));
        assertTrue(example.contains("Replay.of("));
        assertTrue(
                plain(Files.readString(MODULE.resolveSibling("docs/spec/journal-format.md")))
                        .contains(example),
                "docs/spec/journal-format.md");
    }

    private static String plain(final String text) {
        return text.replaceAll("\\s+", "");
    }
}
