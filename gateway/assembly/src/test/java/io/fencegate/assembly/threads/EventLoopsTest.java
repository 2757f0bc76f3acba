package io.fencegate.assembly.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How many event loops need a core of this host, and which of them a process runs. */
class EventLoopsTest {
    private static final String REPLICATED = "journal.durability=replicated ";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # settings                                                                | up | host
            gateway.nodes=1                                                           |  1 |  1
            gateway.partitions=4 threads.cores=1                                      |  1 |  1
            gateway.partitions=2 threads.cores=1,2                                    |  2 |  2
            journal.durability=replicated                                             |  3 |  3
            gateway.nodes=5 gateway.partitions=2                                      | 10 | 10
            journal.durability=replicated gateway.members=a:10,b:10,c:10              |  3 |  1
            journal.durability=replicated gateway.members=a:10,b:10,b:20              |  3 |  2
            gateway.nodes=3 gateway.members=a:10,a:20,a:30 threads.cores=1            |  3 |  1
            """)
    void upRunsAllMembersAndAHostThoseWithItsName(final String settings, final int up, final int host) {
        assertEquals(new EventLoops(up, 0, up), EventLoops.ofProcess(configured(settings)));
        assertEquals(new EventLoops(host, 0, host), EventLoops.ofHost(configured(settings)));
    }

    @Test
    void partitionsShareACoreOnlyIfTheHostHasTooFew() {
        final Configuration configuration = configured("gateway.partitions=4");

        assertEquals(new EventLoops(4, 0, 4), EventLoops.ofPartitions(configuration, () -> 5));
        assertEquals(new EventLoops(1, 0, 1), EventLoops.ofPartitions(configuration, () -> 4));
    }

    @Test
    void theMembersOfOneHostTakeDifferentCores() {
        final Configuration configuration = configured(REPLICATED + "gateway.members=a:10,b:10,a:20");

        assertEquals(new EventLoops(2, 0, 1), EventLoops.ofMember(configuration, 0));
        assertEquals(new EventLoops(1, 0, 1), EventLoops.ofMember(configuration, 1));
        assertEquals(new EventLoops(2, 1, 1), EventLoops.ofMember(configuration, 2));
    }

    @Test
    void aSingleConfiguredCoreIsTheMembersOwn() {
        final Configuration configuration = configured(REPLICATED + "gateway.members=a:10,a:20,a:30 threads.cores=5");

        assertEquals(new EventLoops(1, 0, 1), EventLoops.ofMember(configuration, 2));
    }

    private static Configuration configured(final String settings) {
        return Configuration.of(Settings.all(), List.of(Source.texts("test", List.of(settings.split(" ")))));
    }
}
