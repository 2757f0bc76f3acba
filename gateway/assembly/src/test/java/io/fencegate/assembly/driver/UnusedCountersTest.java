package io.fencegate.assembly.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.CncFileDescriptor;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import org.agrona.concurrent.status.CountersManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The space that a media driver's counters take. */
class UnusedCountersTest {
    private static final int COUNTERS = 16_384;

    @TempDir
    private Path directory;

    @Test
    void unusedCountersTakeNoSpaceAndStayAvailable() throws IOException {
        final MediaDriver.Context context = new MediaDriver.Context()
                .aeronDirectoryName(directory.resolve("driver").toString())
                .threadingMode(ThreadingMode.INVOKER)
                .counterValuesBufferLength(COUNTERS * CountersManager.COUNTER_LENGTH);
        try (MediaDriver driver = MediaDriver.launch(context)) {
            final Path file = Path.of(driver.aeronDirectoryName(), CncFileDescriptor.CNC_FILE);
            final CountersManager counters = context.countersManager();
            final int early = counters.allocate("early");
            counters.setCounterValue(early, 7);
            final long before = allocatedKib(file);

            UnusedCounters.free(file);

            assertTrue(before - allocatedKib(file) > 9 << 10, "of 10 MiB");
            assertEquals("early", counters.getCounterLabel(early));
            assertEquals(7, counters.getCounterValue(early));

            while (counters.available() > 0) {
                counters.setCounterValue(counters.allocate("late"), 8);
            }
            UnusedCounters.free(file);

            assertEquals(8, counters.getCounterValue(COUNTERS - 1), "a counter in use is never freed");
        }
    }

    private static long allocatedKib(final Path file) throws IOException {
        try (BufferedReader output =
                new ProcessBuilder("du", "-k", file.toString()).start().inputReader()) {
            return Long.parseLong(output.readLine().split("\t")[0]);
        }
    }
}
