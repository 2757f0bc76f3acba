package io.fencegate.verification.resilience;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.process.LocalDeployment;
import io.fencegate.verification.TestForm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The resilience table in its brief form: one system of real processes, and every fault after the other. Times are told
 * in {@code target/resilience.md}, and not asserted.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ResilienceTest {
    /** One fault each of a client, the gateway and the sequencer. */
    private static final Set<Integer> SHORT_FORM = Set.of(1, 5, 7);

    private final List<String> table = new ArrayList<>(ResilienceTable.head());
    private LocalDeployment stage;
    private Laboratory laboratory;

    static Stream<Fault> faults() {
        return Fault.all().stream().filter(fault -> TestForm.IS_FULL || SHORT_FORM.contains(fault.number()));
    }

    @BeforeAll
    @Timeout(value = 180, unit = TimeUnit.SECONDS)
    void open() {
        stage = LocalDeployment.open(null, "fencegate-chaos-");
        laboratory = Laboratory.open(stage, Times.brief());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("faults")
    @Timeout(value = 300, unit = TimeUnit.SECONDS)
    void aClientComesOutOf(final Fault fault) {
        final Row row = laboratory.play(fault);
        table.add(ResilienceTable.line(row));

        assertTrue(row.held(), () -> row.broken() + " " + row.story());
    }

    @AfterAll
    @Timeout(value = 120, unit = TimeUnit.SECONDS)
    void close() throws IOException {
        stage.close();
        Files.write(Path.of("target", "resilience.md"), table);
    }
}
