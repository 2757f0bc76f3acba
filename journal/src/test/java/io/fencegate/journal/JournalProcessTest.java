package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.journal.recovery.Cut;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.journal.recovery.RecoveryHandler;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The journal among real processes: kill -9, and a second writer. */
@Tag("system")
@Timeout(600)
class JournalProcessTest {
    private static final long SEED = 20261123;

    @TempDir
    Path directory;

    @Test
    void killingTheWriterLosesNothingThatWasAcknowledged() throws Exception {
        final Random random = new Random(SEED);
        final List<String> acknowledged = new ArrayList<>();
        for (int round = 1; round <= 4; round++) {
            acknowledged.addAll(killAfter(1000 + random.nextInt(4000)));
            assertRemembered(acknowledged);
        }
        final JournalReport report = JournalVerifier.verify(directory);
        assertTrue(report.isIntact(), () -> report.violation().getMessage());
        assertEquals(8, report.generations());
    }

    private List<String> killAfter(final int lines) throws IOException, InterruptedException {
        final List<String> told = new ArrayList<>();
        final Process child = ChildJournal.start(directory, "append");
        try (BufferedReader out =
                new BufferedReader(new InputStreamReader(child.getInputStream(), StandardCharsets.US_ASCII))) {
            String line = out.readLine();
            while (line != null) {
                told.add(line);
                if (told.size() == lines) {
                    // By its handle: Process.destroyForcibly would close the pipe that still holds acknowledgements.
                    assertTrue(child.toHandle().destroyForcibly());
                }
                line = out.readLine();
            }
            assertTrue(child.waitFor(30, TimeUnit.SECONDS));
            assertTrue(told.size() >= lines, () -> "child ended early: last=" + told);
            // The last line may be torn by the kill: a client would not have seen it.
            told.remove(told.size() - 1);
            return told;
        } finally {
            child.destroyForcibly();
        }
    }

    private void assertRemembered(final List<String> acknowledged) {
        final Map<Long, String> records = new HashMap<>();
        try (JournalReader reader = JournalReader.open(directory)) {
            while (reader.poll(record -> records.put(record.position(), describe(record)), 1000) > 0) {
                assertNull(reader.cut());
            }
        }
        final List<Long> fences = new ArrayList<>();
        final RecoveryHandler fenceKeeper = new RecoveryHandler() {
            @Override
            public void onRecovering() {
                fences.clear();
            }

            @Override
            public void onResource(final FenceState resource) {
                fences.add(resource.token());
            }
        };
        try (Journal journal = Journal.open(JournalFixture.config(directory), fenceKeeper)) {
            // A kill may hit a record whose bytes stand there and that cannot be read yet: nobody was told of that one.
            final Cut cut = journal.recovered().cut();
            assertTrue(cut == null || cut.salvaged() <= 1 && !records.containsKey(cut.position()), () -> "cut=" + cut);
            long tokenOpened = 0;
            for (final String line : acknowledged) {
                final String[] words = line.split(" ");
                if (words[0].equals("accepted")) {
                    final long token = Long.parseLong(words[1]);
                    final long sequence = Long.parseLong(words[2]);
                    assertEquals(
                            token + " " + sequence + " " + ChildJournal.payload(token, sequence),
                            records.get(Long.parseLong(words[3])));
                } else if (words[0].equals("opened")) {
                    tokenOpened = Long.parseLong(words[1]);
                }
            }
            assertTrue(fences.get(0) >= tokenOpened);
        }
    }

    private static String describe(final RecordView record) {
        return record.token() + " " + record.sequence() + " " + JournalFixture.text(record.bytes());
    }

    @Test
    void aSecondProcessIsToldWhoWrites() throws Exception {
        final Process child = ChildJournal.start(directory, "hold");
        try (BufferedReader out =
                new BufferedReader(new InputStreamReader(child.getInputStream(), StandardCharsets.US_ASCII))) {
            assertEquals("generation 1", out.readLine());
            final JournalInUseException e =
                    assertThrows(JournalInUseException.class, () -> JournalFixture.open(directory));
            assertTrue(e.getMessage().contains("writer=pid " + child.pid()), e.getMessage());
            assertTrue(JournalVerifier.verify(directory).isIntact());
            assertTrue(child.isAlive());
            child.destroyForcibly();
            assertTrue(child.waitFor(30, TimeUnit.SECONDS));
            try (Journal journal = JournalFixture.open(directory)) {
                assertEquals(2, journal.generation());
            }
        } finally {
            child.destroyForcibly();
        }
    }

    /** As in a container, whose only process is always the first. */
    @Test
    @Tag("full")
    void aKilledWriterIsNotTakenForTheNextOneWithItsNumber() throws Exception {
        final List<String> alone = List.of("unshare", "--pid", "--fork", "--kill-child", "--mount-proc");
        final Process probe = new ProcessBuilder("sh", "-c", String.join(" ", alone) + " true").start();
        assumeTrue(probe.waitFor() == 0, "SKIPPED: no process can be given another one's number here");
        for (int generation = 1; generation <= 3; generation++) {
            final Process child = ChildJournal.start(alone, directory, "hold");
            try (BufferedReader out =
                    new BufferedReader(new InputStreamReader(child.getInputStream(), StandardCharsets.US_ASCII))) {
                assertEquals("generation " + generation, out.readLine());
                final JournalInUseException e =
                        assertThrows(JournalInUseException.class, () -> JournalFixture.open(directory));
                assertTrue(e.getMessage().contains("writer=pid 1"), e.getMessage());
            } finally {
                final List<ProcessHandle> writer = child.descendants().toList();
                child.destroyForcibly();
                for (final ProcessHandle killed : writer) {
                    killed.onExit().get(30, TimeUnit.SECONDS);
                }
            }
        }
    }

    @Test
    void aStartUnderWayIsNotTakenForDamage() throws Exception {
        JournalFixture.open(directory).close();
        final Process child = ChildJournal.start(directory, "start slowly");
        try (BufferedReader out =
                new BufferedReader(new InputStreamReader(child.getInputStream(), StandardCharsets.US_ASCII))) {
            assertEquals("recovering", out.readLine());
            final JournalInUseException e =
                    assertThrows(JournalInUseException.class, () -> new JournalRepair(directory).look());
            assertTrue(
                    e.getMessage().startsWith("the journal is being recovered by a starting gateway"), e.getMessage());
            assertTrue(e.getMessage().contains("writer=pid " + child.pid()), e.getMessage());
            assertThrows(JournalInUseException.class, () -> JournalCheckpoint.write(directory, 0));
            assertThrows(JournalInUseException.class, () -> new JournalRetention(directory).keepFrom(1));

            child.getOutputStream().write('\n');
            child.getOutputStream().flush();
            assertEquals("generation 2", out.readLine());
            assertNull(new JournalRepair(directory).look().damage());
            JournalCheckpoint.write(directory, 0);
        } finally {
            child.destroyForcibly();
        }
    }

    @Test
    void aSecondWriterInTheSameProcessIsRefusedAndTakesNothingAway() throws Exception {
        try (Journal journal = JournalFixture.open(directory)) {
            assertEquals(1, journal.generation());
            assertThrows(JournalInUseException.class, () -> JournalFixture.open(directory));
            final Process child = ChildJournal.start(directory, "hold");
            try {
                assertTrue(child.waitFor(60, TimeUnit.SECONDS));
                assertFalse(child.exitValue() == 0, "the child took the journal from its writer");
            } finally {
                child.destroyForcibly();
            }
        }
        try (Journal journal = JournalFixture.open(directory)) {
            assertEquals(2, journal.generation());
        }
    }
}
