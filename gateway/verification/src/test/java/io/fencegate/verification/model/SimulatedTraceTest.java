package io.fencegate.verification.model;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.verification.TestForm;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.History;
import io.fencegate.verification.model.TraceValidation.Observed;
import io.fencegate.verification.simulator.Simulation;
import io.fencegate.verification.simulator.plan.Plan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the shipped state machines do in the simulator is a behaviour of the model: code and model cannot drift apart. */
@Tag("system")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class SimulatedTraceTest {
    private static final long SEEDS = TestForm.IS_FULL ? 6 : 2;

    @TempDir
    private Path directory;

    @Test
    void whatTheSimulatorSeesTheModelCanDo() throws InterruptedException, ExecutionException {
        final TraceValidation validation = new TraceValidation(directory);
        final ExecutorService runs = Executors.newFixedThreadPool(2);
        try {
            final Map<Long, Future<List<TraceVerdict>>> verdicts = new TreeMap<>();
            for (final Plan plan : plans().limit(SEEDS).toList()) {
                final History history = Simulation.run(plan).history();
                final List<Observed> resources = resources(history).stream()
                        .map(resource -> new Observed(history, resource))
                        .toList();
                verdicts.put(plan.seed(), runs.submit(() -> validation.check(resources)));
            }
            for (final Map.Entry<Long, Future<List<TraceVerdict>>> seed : verdicts.entrySet()) {
                for (final TraceVerdict verdict : seed.getValue().get()) {
                    assertTrue(verdict.accepted(), () -> "seed " + seed.getKey() + ": " + verdict.sentence());
                }
            }
        } finally {
            runs.shutdownNow();
            assertTrue(runs.awaitTermination(30, TimeUnit.SECONDS), "TLC still runs");
        }
    }

    /** As if the gateway had answered opens before their fences were on disk. */
    @Test
    void aSimulatedTraceWithoutItsSyncsIsRefused() throws IOException, InterruptedException {
        final History whole = Simulation.run(plans().findFirst().orElseThrow()).history();
        final History broken = new History(whole.header());
        whole.events().stream()
                .filter(event -> event.kind() != EventKind.FENCE_SYNCED)
                .forEach(broken::add);
        final TraceVerdict verdict = new TraceValidation(directory)
                .check(List.of(new Observed(broken, resources(whole).first())))
                .get(0);
        assertFalse(verdict.accepted());
        assertTrue(verdict.sentence().contains("OPEN_ANSWERED"), verdict.sentence());
        assertTrue(verdict.sentence().contains("is no AnswerOpen of the gateway"), verdict.sentence());
    }

    /** {@code Fencing.tla} has no batches, deletions or token ceiling. */
    private static Stream<Plan> plans() {
        return Stream.iterate(1L, seed -> seed + 1)
                .map(Plan::of)
                .filter(plan -> !plan.hasLogs())
                .filter(plan -> plan.settings().gateway().disk().ceilingHeadroom() == 0);
    }

    private static TreeSet<String> resources(final History history) {
        final TreeSet<String> resources = new TreeSet<>();
        history.events().stream()
                .filter(event -> event.kind() == EventKind.FENCE_RAISED)
                .map(Event::resource)
                .forEach(resources::add);
        return resources;
    }
}
