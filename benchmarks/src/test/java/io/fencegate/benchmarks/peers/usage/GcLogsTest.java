package io.fencegate.benchmarks.peers.usage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which lines of a garbage collection log count. */
class GcLogsTest {
    @Test
    void onlyNewPausesCount(@TempDir final Path directory) throws IOException {
        final Path log = directory.resolve("gc.log");
        Files.writeString(log, "[1.0s][info][gc] GC(0) Pause Full (System.gc()) 9M->2M(64M) 90.000ms\n");
        final GcLogs logs = new GcLogs(List.of(directory));
        final List<String> lines = List.of(
                "[2.0s][info][gc] GC(1) Pause Young (Normal) (G1 Evacuation Pause) 30M->9M(64M) 12.500ms",
                "[2.1s][info][gc] GC(2) Pause Remark 10M->10M(64M) 3.000ms",
                "[2.2s][info][gc] GC(2) Concurrent Mark Cycle 70.000ms");
        Files.write(log, lines, StandardOpenOption.APPEND);
        assertEquals(2, logs.pauses().getCount());
        assertEquals(12.5, logs.pauses().getMax());
    }
}
