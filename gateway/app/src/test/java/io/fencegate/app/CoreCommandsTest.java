package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.tuning.LinuxHost;
import io.fencegate.tuning.cpu.Topology;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code plan}, {@code jitter} and the settings of the pinned profile, on this host. */
class CoreCommandsTest {
    @TempDir
    private Path directory;

    @Test
    void jitterMeasuresTheCoreThatPlanProposes() {
        assumeTrue(Runtime.getRuntime().availableProcessors() > 1, "needs two cores");
        final InProcess plan = InProcess.run("plan");
        final Matcher core = Pattern.compile("(?m)^threads.cores=(\\d+)$").matcher(plan.out());
        assertTrue(core.find(), plan.out() + plan.err());
        assertTrue(plan.out().contains("CPUAffinity=") && plan.out().contains("isolcpus="), plan.out());

        final InProcess jitter = InProcess.run("jitter", "--duration", "10ms", "--json");
        assertTrue(jitter.out().startsWith("{\"core\":" + core.group(1) + ","), jitter.out() + jitter.err());
    }

    @Test
    void membersOnHostsOfTheirOwnArePlannedLikeASingleGateway() {
        assumeTrue(Runtime.getRuntime().availableProcessors() > 1, "needs two cores");
        final InProcess member = InProcess.run(
                "plan", "--set", "journal.durability=replicated", "--set", "gateway.members=a:13140,b:13140,c:13140");

        assertEquals(
                InProcess.run("plan").out().replace("edit fencegate-gateway", "edit fencegate-gateway-member@"),
                member.out().replaceFirst("Warning: +one core is left for consensus.*\n", ""),
                member.err());
    }

    @Test
    void jitterAndADedicatedPlanNeedNoCoreForEachMember() {
        assumeTrue(Runtime.getRuntime().availableProcessors() > 1, "needs two cores");
        final String members = "--set=gateway.nodes=5";
        final String partitions = "--set=gateway.partitions=16";

        final InProcess jitter = InProcess.run("jitter", "--duration=100ms", members, partitions);
        assertEquals(0, jitter.exitCode(), jitter.err());
        final InProcess plan = InProcess.run("plan", "--set=threads.mode=dedicated", members, partitions);
        assertEquals(0, plan.exitCode(), plan.err());
    }

    @Test
    void moreMembersThanCoresAreRefusedBeforeAnythingIsCreated() {
        assumeTrue(Topology.read(new LinuxHost()::text).usable().size() <= 80, "needs 80 cores at most");
        final Path data = directory.resolve("data");
        for (final String command : List.of("up", "plan", "doctor")) {
            final InProcess refused = InProcess.run(
                    command,
                    "--set=threads.mode=pinned",
                    "--set=gateway.nodes=5",
                    "--set=gateway.partitions=16",
                    "--dir=" + data);

            assertEquals(command.equals("doctor") ? 1 : 2, refused.exitCode(), refused.err());
            assertTrue((refused.out() + refused.err()).contains("81 usable cores"), refused::toString);
            assertFalse(Files.exists(data));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            jitter --core 99999                                                       | core=99999
            jitter --core -1                                                          | core=-1
            jitter --duration soon                                                    | --duration
            plan --set threads.cores=1023                                             | core=1023
            up --set threads.mode=pinned --set threads.cores=0,1                      | takes one core
            gateway --set threads.mode=pinned --set threads.cores=1023                | core=1023
            up --gateways 3 --set threads.mode=pinned --set threads.cores=1           | list 3 different cores
            plan --gateways 3 --set threads.cores=1,0,1                               | list 3 different cores
            plan --gateways 2                                                         | expected 1, 3 or 5
            sequencer --set sequencer.idle=spin                                       | cannot spin
            sequencer --nodes 1 --set sequencer.idle=spin                             | needs its own core
            """)
    void badInputNamesItsCause(final String command, final String cause) {
        final InProcess refused =
                InProcess.run(Stream.concat(Stream.of(command.split(" ")), Stream.of("--dir", directory.toString()))
                        .toArray(String[]::new));

        assertEquals(2, refused.exitCode(), refused.err());
        assertTrue(refused.err().contains(cause), refused.err());
    }
}
