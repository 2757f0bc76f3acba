package io.fencegate.assembly.init;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the first host says while its directory is empty. */
class HostBootstrapTest {
    @TempDir
    private Path directory;

    @Test
    void theOnlyHostAdvisesItsVolumeOrARestoreBeforeANewCluster() {
        final String advice = firstHostOf("a:1100", "a:1200").obstacle();

        assertTrue(advice.matches(".*mount its volume.*server restore.*server create.*"), advice);
        assertFalse(advice.contains("other hosts"), advice);
    }

    @Test
    void oneOfSeveralHostsLooksForTheOthersWhileItHasNoRequest() {
        final HostBootstrap host = firstHostOf("a:1100,b:1100,c:1100", "a:1200,b:1200,c:1200");

        host.request();
        assertEquals("", host.obstacle());
        assertTrue(host.createsJournal());

        host.complete();
        assertTrue(host.obstacle().contains("looking for the other hosts"), host.obstacle());
        assertFalse(host.createsJournal());
    }

    private HostBootstrap firstHostOf(final String nodes, final String members) {
        final List<String> settings =
                List.of("sequencer.members=" + nodes, "gateway.members=" + members, "journal.durability=replicated");
        return new HostBootstrap(
                Configuration.of(Settings.all(), List.of(Source.texts("test", settings))), directory, 0);
    }
}
