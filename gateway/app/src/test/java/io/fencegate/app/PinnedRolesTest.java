package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.tuning.LinuxHost;
import io.fencegate.tuning.cpu.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.openhft.affinity.Affinity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The kernel says on which cores the threads of a running system may be: on those that the configuration names. */
@Tag("system")
@Timeout(120)
class PinnedRolesTest {
    private static final String ALLOWED = "Cpus_allowed_list:";

    @TempDir
    private Path directory;

    @Test
    void threadsOfDriverAndSequencerAreWhereTheConfigurationPutsThem() throws Exception {
        final BitSet cores = Affinity.getAffinity();
        final String a = Integer.toString(cores.nextSetBit(0));
        final String b = Integer.toString(cores.length() - 1);
        try (Spawned up = up(
                "aeron.threading.mode=DEDICATED",
                "driver.cores=" + String.join(",", a, b, a),
                "sequencer.cores=" + String.join(",", b, a, b, a))) {
            final Map<String, String> places = places(up.pid());
            final String anywhere = places.get("gate-line");
            assertNotEquals(a, anywhere, "this machine has a single core");
            final Map<String, String> expected = Map.of(
                    "conductor",
                    a,
                    "sender",
                    b,
                    "receiver",
                    a,
                    "executor",
                    anywhere,
                    "seq-0-driver",
                    b,
                    "seq-0-archive",
                    a,
                    "seq-0-consensus",
                    b,
                    "seq-0-service",
                    a,
                    "seq-0-upkeep",
                    anywhere);
            places.keySet().retainAll(expected.keySet());
            assertEquals(new TreeMap<>(expected), places);
        }
    }

    @Test
    void everyThreadIsShownByWhatItDoes() throws Exception {
        try (Spawned up = up("aeron.threading.mode=SHARED")) {
            final Set<String> names = places(up.pid()).keySet();
            assertTrue(names.containsAll(List.of("driver", "executor", "gate-line", "seq-0-driver", "seq-0-lookup")));
            assertTrue(names.stream().noneMatch(name -> name.startsWith("/") || name.startsWith("[")), names::toString);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "driver --set driver.cores=LAST, core cannot be shared",
        "up --nodes 1 --set driver.cores=FIRST --set sequencer.cores=FIRST;FIRST;FIRST;FIRST"
                + " --set aeron.threading.mode=SHARED --set aeron.shared.idle.strategy=spin, sequencer.cores="
    })
    void thePinnedProfileRefusesToShareASpinningCore(final String command, final String cause) throws Exception {
        final BitSet cores = Affinity.getAffinity();
        final List<String> args = new ArrayList<>(List.of((command + " --profile pinned --set threads.cores=LAST")
                .replace("FIRST", Integer.toString(cores.nextSetBit(0)))
                .replace("LAST", Integer.toString(cores.length() - 1))
                .replace(';', ',')
                .split(" ")));
        args.addAll(List.of("--dir", directory.resolve("system").toString()));
        try (Spawned server = Spawned.start(directory, args.toArray(new String[0]))) {
            assertNull(server.line(), "it started");
            assertEquals(2, server.awaitExit(), server.err());
            assertTrue(server.err().contains(cause), server.err());
        }
    }

    @Test
    @Tag("full")
    void partitionsGetACoreEachOrAWarning() throws Exception {
        final int usable = Topology.read(new LinuxHost()::text).usable().size();
        assumeTrue(usable > 1, "needs two cores");
        try (Spawned up = up("gateway.partitions=2", "threads.mode=pinned", "threads.idle=backoff")) {
            final String expected = usable > 2 ? "verified: eventLoopCore=\\d+,\\d+ " : "2 event loops share that core";
            assertTrue(Pattern.compile(expected).matcher(up.err()).find(), up.err());
        }
    }

    /** A system of one node that is ready. */
    private Spawned up(final String... settings) throws IOException {
        final List<String> args = new ArrayList<>(List.of(
                "up", "--nodes", "1", "--dir", directory.resolve("system").toString()));
        for (final String setting : settings) {
            args.addAll(List.of("--set", setting));
        }
        final Spawned up = Spawned.start(directory, args.toArray(new String[0]));
        assertNotEquals(null, up.line(), up.err());
        return up;
    }

    /** The cores of each thread, by its name. */
    private static Map<String, String> places(final long pid) throws IOException {
        final Map<String, String> places = new TreeMap<>();
        try (Stream<Path> tasks = Files.list(Path.of("/proc/" + pid + "/task"))) {
            for (final Path task : tasks.toList()) {
                try {
                    final String name = Files.readString(task.resolve("comm")).strip();
                    final String cores = Files.readAllLines(task.resolve("status")).stream()
                            .filter(line -> line.startsWith(ALLOWED))
                            .findFirst()
                            .orElseThrow();
                    places.put(name, cores.substring(ALLOWED.length()).strip());
                } catch (final IOException ended) {
                    // One of the JVM's own threads, which come and go.
                }
            }
        }
        return places;
    }
}
