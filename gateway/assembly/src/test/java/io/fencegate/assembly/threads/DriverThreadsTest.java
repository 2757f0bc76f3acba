package io.fencegate.assembly.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.ThreadingMode;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.ConfigurationException;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The media driver's threads spin only where each has a core for itself; what threads there are, Aeron's settings say. */
class DriverThreadsTest {
    private static final Processors EIGHT = new Processors(8, core -> core < 8, core -> core < 8);

    @Test
    void theServersProfileGivesEveryThreadThatSpinsACore() {
        final Map<String, String> server = Settings.profile("server").values();

        final PinnedThreads threads = DriverThreads.of(
                Configuration.of(Settings.all(), List.of(new Source("profile", server))),
                EIGHT,
                ThreadingMode.valueOf(server.get("aeron.threading.mode")),
                server::get);

        assertTrue(!threads.isEmpty());
    }

    @Test
    void aThreadThatSpinsNeedsACore() {
        final Map<String, String> polling = Map.of("aeron.sender.idle.strategy", "noop");

        final String missing = messageOf("4", ThreadingMode.DEDICATED, polling);

        assertTrue(missing.contains("thread=sender aeron.sender.idle.strategy=noop driver.cores=4;"), missing);
        assertTrue(missing.contains("aeron.sender.idle.strategy=backoff"), missing);
        DriverThreads.of(configured("4,5"), EIGHT, ThreadingMode.DEDICATED, polling::get);
        DriverThreads.of(configured(""), EIGHT, ThreadingMode.SHARED, polling::get);
    }

    @Test
    void noThreadSharesTheCoreOfOneThatSpins() {
        final Map<String, String> spinning = Map.of("aeron.conductor.idle.strategy", "spin");

        final String shared = messageOf("4,5,4", ThreadingMode.DEDICATED, spinning);

        assertTrue(shared.contains("core=4 threads=conductor,receiver"), shared);
        DriverThreads.of(configured("4,5,5"), EIGHT, ThreadingMode.DEDICATED, spinning::get);
    }

    @Test
    void aDriverOfOneThreadTakesNoCoresOfThree() {
        final String message = messageOf("4,5,6", ThreadingMode.SHARED, Map.of());

        assertEquals(
                "more cores are listed than there are threads: driver.cores=4,5,6 threads=[driver, executor]", message);
    }

    private static String messageOf(final String cores, final ThreadingMode mode, final Map<String, String> aeron) {
        return assertThrows(
                        ConfigurationException.class,
                        () -> DriverThreads.of(configured(cores), EIGHT, mode, aeron::get))
                .getMessage();
    }

    private static Configuration configured(final String cores) {
        return Configuration.of(Settings.all(), List.of(new Source("test", Map.of("driver.cores", cores))));
    }
}
