package io.fencegate.assembly.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.fencegate.assembly.report.RecordingListener;
import io.fencegate.core.access.AccessRule;
import io.fencegate.core.access.AccessTable;
import io.fencegate.core.access.Right;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.core.lease.command.LiveLimits;
import io.fencegate.sequencer.counters.SequencerCounters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a host records for a restore. */
class RestoreInfoWriterTest {
    private final SequencerCounters counters = new SequencerCounters();

    @TempDir
    private Path directory;

    @Test
    void itWritesOnlyAChangeAndNeverEarlierRules() throws IOException {
        final RestoreInfoWriter writer = writer();
        final AccessTable access = new AccessTable();
        access.bootstrap("root");
        counters.onOperatorState(access, new LiveLimits(LeaseLimits.DEFAULT));
        writer.update();
        assertEquals(
                List.of(new AccessRule("root", "", Right.ALL)),
                SequencerRules.parse(RestoreInfo.read(directory).rules())
                        .access()
                        .rules());
        Files.delete(directory.resolve(RestoreInfo.NAME));

        counters.onOperatorState(new AccessTable(), new LiveLimits(LeaseLimits.DEFAULT));
        writer.update();

        assertFalse(Files.exists(directory.resolve(RestoreInfo.NAME)));
    }

    @Test
    void aChangedDigitIsNoticed() throws IOException {
        writer().update();
        final Path file = directory.resolve(RestoreInfo.NAME);

        Files.writeString(file, Files.readString(file).replace("a:1", "a:2"));

        assertThrows(IOException.class, () -> RestoreInfo.read(directory));
    }

    private RestoreInfoWriter writer() {
        return new RestoreInfoWriter(
                directory, () -> List.of("a:1"), () -> counters, Clock.systemUTC(), new RecordingListener());
    }
}
