package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            jitter --core 99999                                                       | core=99999
            jitter --core -1                                                          | core=-1
            jitter --duration soon                                                    | --duration
            plan --set threads.cores=1023                                             | core=1023
            up --set threads.mode=pinned --set threads.cores=0,1                      | takes one core
            gateway --set threads.mode=pinned --set threads.cores=1023                | core=1023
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
