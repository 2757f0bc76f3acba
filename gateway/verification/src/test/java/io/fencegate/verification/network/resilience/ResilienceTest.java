package io.fencegate.verification.network.resilience;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.verification.SharedClassData;
import io.fencegate.verification.harness.deployment.ClassPathDeployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * {@code chaos resilience} with short timeouts: all faults in one deployment. Times are
 * written to {@code target/resilience.md}, and not asserted.
 */
@Tag("system")
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedClassData.class)
class ResilienceTest {
    private final List<String> table = new ArrayList<>(FaultResult.TABLE_HEAD);
    private ClassPathDeployment processes;
    private ResilienceRun run;

    static Stream<RecoveryFault> faults() {
        return RecoveryFault.ALL.stream();
    }

    @BeforeAll
    @Timeout(value = 180, unit = TimeUnit.SECONDS)
    void open() {
        processes = ClassPathDeployment.open(null, "fencegate-chaos-");
        run = new ResilienceRun(processes, Timeouts.SHORT);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("faults")
    @Timeout(value = 300, unit = TimeUnit.SECONDS)
    void aClientRecoversFrom(final RecoveryFault fault) {
        final FaultResult result = run.inject(fault);
        table.add(result.row());

        assertTrue(result.held(), () -> result.broken() + " " + result.timeline());
    }

    @AfterAll
    @Timeout(value = 120, unit = TimeUnit.SECONDS)
    void close() throws IOException {
        processes.close();
        Files.write(Path.of("target", "resilience.md"), table);
    }
}
