package io.fencegate.verification.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.verification.TestForm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The invariants of {@code CheckIn.tla} hold, and each rule is needed for one of them. */
@Tag("system")
@Timeout(600)
class CheckInModelTest {
    private static final String MODULE = "CheckIn";
    private static final Duration TIME_LIMIT = Duration.ofMinutes(8);
    private static final String COVERED = "ReportedFencesAreCovered";
    private static final String NO_ALARM = "NoFalseAlarm";
    private static final String ONE_COPY = "OneCopyReports";
    private static final String REFUSED = "RefusedStaysRefused";
    private static final String NOT_DISPLACED = "NoStartDisplacesAServer";
    private static final String FLOORS = "FloorsCoverAllFences";
    private static final String ADVICE = "AdviceWorks";
    private static final String TOKENS = "TokensAreAboveReportedFences";
    private static final String NO_PROOF = "NoFalseProof";
    private static final String PROOF = "LostStampsAreProof";
    private static final String WAIT = "ServersWait";
    private static final String ALL = String.join(
            " ", COVERED, NO_ALARM, ONE_COPY, REFUSED, NOT_DISPLACED, FLOORS, ADVICE, TOKENS, NO_PROOF, PROOF, WAIT);

    /** All faults together have too many states, so each scope has a few. The default build checks the first two. */
    private static final List<Exploration> EXPLORATIONS = List.of(
            new Exploration(new Scope(1, 0, "late request, rebuild, roll back", 1, 2, 1), 5_000),
            new Exploration(new Scope(2, 0, "copy", 1, 2, 1), 7_000),
            new Exploration(new Scope(1, 0, "late request, rebuild, roll back", 1, 3, 1), 12_000),
            new Exploration(new Scope(1, 1, "copy, default wait", 2, 3, 1), 2_600),
            new Exploration(new Scope(2, 0, "restore", 1, 2, 1), 10_000),
            new Exploration(new Scope(2, 0, "copy, rebuild", 2, 2, 1), 50_000),
            new Exploration(new Scope(1, 1, "copy, replace, roll back", 3, 2, 1), 17_000),
            new Exploration(new Scope(1, 1, "copy, --floor 0, rebuild", 3, 2, 1), 21_000),
            new Exploration(new Scope(1, 0, "restore, --floor 0, rebuild, roll back", 2, 2, 1), 74_000));

    private static final List<Rule> RULES = List.of(
            new Rule("another stamp is refused", COVERED, new Scope(2, 0, "copy", 1, 1, 1)),
            new Rule("a stamp is stored before it is sent", NO_ALARM, new Scope(1, 0, "late request", 0, 1, 0)),
            new Rule("the registry may have the pending stamp", NO_ALARM, new Scope(1, 0, "late request", 0, 1, 0)),
            new Rule("a pending stamp is kept", NO_ALARM, new Scope(1, 0, "late request", 0, 2, 0)),
            new Rule("a directory may be ahead of the sequencer", NO_ALARM, new Scope(1, 0, "roll back", 1, 1, 0)),
            new Rule("a report names the stamp that it follows", ONE_COPY, new Scope(2, 0, "copy", 1, 2, 0)),
            new Rule("a stamp has a nonce", ONE_COPY, new Scope(2, 0, "copy", 1, 2, 0)),
            new Rule("each run stores a stamp of its own", ONE_COPY, new Scope(2, 0, "copy", 1, 1, 0)),
            new Rule("a copy waits for silence", NOT_DISPLACED, new Scope(2, 0, "copy", 1, 1, 0)),
            new Rule("a successor waits for silence", NOT_DISPLACED, new Scope(2, 0, "restore", 1, 1, 0)),
            new Rule("a stored refusal holds without a response", REFUSED, new Scope(2, 0, "copy", 1, 1, 0)),
            new Rule("an empty registry lifts no refusal", REFUSED, new Scope(2, 0, "copy, rebuild", 2, 1, 0)),
            new Rule("a matching stamp lifts no refusal", REFUSED, new Scope(2, 0, "copy, roll back", 2, 1, 0)),
            new Rule("--floor 0 needs the highest fence", COVERED, new Scope(2, 0, "copy, --floor 0", 1, 1, 1)),
            new Rule("a successor's floor covers the reported fences", COVERED, new Scope(2, 0, "restore", 1, 1, 1)),
            new Rule("a first report checks the floor", COVERED, new Scope(2, 0, "restore, late request", 1, 1, 1)),
            new Rule(
                    "a replacement inherits the highest fence",
                    COVERED,
                    new Scope(2, 0, "restore, late request", 1, 1, 1)),
            new Rule("a floor is above what survives", FLOORS, new Scope(1, 0, "restore, rebuild", 2, 0, 2)),
            new Rule(
                    "a floor is at the clock after unknown losses",
                    FLOORS,
                    new Scope(1, 0, "restore, rebuild", 2, 0, 2)),
            new Rule("the next stamp proves nothing", NO_PROOF, new Scope(1, 0, "calm", 0, 2, 1)),
            new Rule("only the registered journal proves a rollback", NO_PROOF, new Scope(2, 0, "restore", 1, 4, 0)),
            new Rule("a server waits for a response", WAIT, new Scope(1, 0, "default wait", 0, 1, 0)),
            new Rule("a report raises the sequencer's tokens", TOKENS, new Scope(1, 0, "rebuild", 1, 1, 1)),
            new Rule(
                    "so does that of a journal which the sequencer has lost",
                    COVERED,
                    new Scope(2, 0, "restore, rebuild, calm", 2, 2, 2)),
            new Rule(
                    "a refusal stores how high tokens have been",
                    ADVICE,
                    new Scope(2, 0, "copy, roll back, calm", 2, 2, 2)));

    @TempDir
    private Path directory;

    /** Late requests and {@code --floor 0} do not count towards {@code faultsMax}. */
    private record Scope(int servers, int snapshots, String faults, int faultsMax, int stampsMax, int fencesMax) {}

    /** A scope with fewer states than {@code statesMin} has lost behaviours, and proves less. */
    private record Exploration(Scope scope, long statesMin) {}

    private record Rule(String name, String invariant, Scope scope) {}

    static List<Exploration> explorations() {
        return TestForm.IS_FULL ? EXPLORATIONS : EXPLORATIONS.subList(0, 2);
    }

    static List<Rule> rules() {
        return TestForm.sample(RULES, 0, RULES.size());
    }

    @ParameterizedTest
    @MethodSource("explorations")
    void theInvariantsHoldInEveryState(final Exploration exploration) throws IOException, InterruptedException {
        final TlcResult result = check(exploration.scope(), "nothing", ALL);

        assertEquals(TlcResult.HOLDS, result.exitCode(), result.output());
        assertTrue(result.distinctStates() >= exploration.statesMin(), result.output());
    }

    @ParameterizedTest
    @MethodSource("rules")
    void anInvariantBreaksWithoutTheRule(final Rule rule) throws IOException, InterruptedException {
        final TlcResult result = check(rule.scope(), rule.name(), rule.invariant());

        assertEquals(rule.invariant(), result.violated(), result.output());
    }

    @Test
    void everyRuleThatTheModelCanLeaveOutIsTried() throws IOException {
        assertEquals(Tlc.rulesOf(MODULE), RULES.stream().map(Rule::name).collect(Collectors.toSet()));
    }

    private TlcResult check(final Scope scope, final String broken, final String invariants)
            throws IOException, InterruptedException {
        final String configuration = """
                SPECIFICATION Spec
                CONSTANTS Servers = %s Snapshots = %s Faults = %s
                CONSTANTS FaultsMax = %d StampsMax = %d FencesMax = %d Broken = "%s"
                INVARIANTS %s
                CHECK_DEADLOCK FALSE
                """.formatted(
                        setOf(Stream.of("a", "b").limit(scope.servers())),
                        setOf(Stream.of("snapshot").limit(scope.snapshots())),
                        setOf(Stream.of(scope.faults().split(", "))),
                        scope.faultsMax(),
                        scope.stampsMax(),
                        scope.fencesMax(),
                        broken,
                        invariants);
        return Tlc.quick(directory, TIME_LIMIT).check(MODULE, configuration);
    }

    private static String setOf(final Stream<String> names) {
        return names.map(name -> '"' + name + '"').collect(Collectors.joining(", ", "{", "}"));
    }
}
