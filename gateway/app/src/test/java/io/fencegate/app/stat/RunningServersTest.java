package io.fencegate.app.stat;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.Counter;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import io.fencegate.client.EmbeddedDriver;
import io.fencegate.client.link.ClientDriverDirectories;
import io.fencegate.storage.GatewayErrors;
import io.fencegate.storage.eventloop.GatewayCounter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever driver runs is read: Aeron's other ones, and later ones, count what this build has no name for. */
class RunningServersTest {
    private static final int UNKNOWN = 999;

    @TempDir
    Path directory;

    @Test
    void aDriverWhoseClockDiffersFromTheWallClockIsRunning() throws IOException {
        try (MediaDriver driver = EmbeddedDriver.launch(ClientDriverDirectories.newContext(directory)
                        .timerIntervalNs(20_000_000)
                        .epochClock(() -> System.currentTimeMillis() - 30_000));
                CountersFile counters = CountersFile.open(Path.of(driver.aeronDirectoryName()))) {
            assertEquals(ProcessHandle.current().pid(), counters.pid());
        }
    }

    @Test
    void gatewayCountersAreListedInOneOrderWhateverTheirIds() {
        try (MediaDriver driver = EmbeddedDriver.launch(ClientDriverDirectories.newContext(directory));
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()))) {
            aeron.addCounter(GatewayCounter.JOURNAL_POSITION.typeId(), "second");
            aeron.addCounter(GatewayCounter.STATE.typeId(), "first");
            final Configuration configuration = Configuration.of(
                    Settings.all(),
                    List.of(new Source(
                            "test", Map.of(Settings.CLIENT_AERON_DIRECTORY.name(), driver.aeronDirectoryName()))));

            final ServerStats gateway =
                    RunningServers.of(configuration, directory).read().get(0);

            assertEquals(
                    List.of("state", "journalPosition", "backupTimeSeconds 0"),
                    List.copyOf(gateway.lines(true).keySet()));
        }
    }

    @Test
    void aDriverThatCountsMoreThanIsKnownIsReadAllTheSame() {
        final String aeronDirectory = directory.resolve("driver").toString();
        final Configuration configuration = Configuration.of(
                Settings.all(),
                List.of(new Source("test", Map.of(Settings.CLIENT_AERON_DIRECTORY.name(), aeronDirectory))));
        final UnsafeBuffer key = new UnsafeBuffer(new byte[Integer.BYTES]);
        key.putInt(0, UNKNOWN);
        try (MediaDriver driver = MediaDriver.launch(new MediaDriver.Context()
                        .aeronDirectoryName(aeronDirectory)
                        .threadingMode(ThreadingMode.SHARED)
                        .sharedIdleStrategy(new SleepingMillisIdleStrategy(1)));
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
                Counter counter = aeron.addCounter(
                        AeronCounters.DRIVER_SYSTEM_COUNTER_TYPE_ID, key, 0, Integer.BYTES, key, 0, 0)) {
            counter.set(7);

            final List<ServerStats> roles =
                    RunningServers.of(configuration, directory).read();

            assertEquals(1, roles.size());
            assertEquals(7, roles.get(0).number("code" + UNKNOWN, 0));
            assertEquals(0, roles.get(0).number("errors", -1));

            final GatewayErrors errors = GatewayErrors.create(Path.of(aeronDirectory));
            errors.onError(new IllegalStateException("it died of this"));
            errors.onError(new IllegalStateException("it died of this"));
            final ServerStats gateway =
                    RunningServers.of(configuration, directory).read().get(0);
            assertEquals("GONE", gateway.text("state"));
            assertEquals("2", gateway.lines(true).get("errorLog java.lang.IllegalStateException: it died of this"));
        }
    }
}
