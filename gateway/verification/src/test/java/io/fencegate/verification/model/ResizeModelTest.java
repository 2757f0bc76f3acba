package io.fencegate.verification.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.verification.TestForm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The invariants of {@code Resize.tla} hold, and each rule is needed for one of them. */
@Tag("system")
@Timeout(600)
class ResizeModelTest {
    private static final String MODULE = "Resize";
    private static final Duration TIME_LIMIT = Duration.ofMinutes(8);
    private static final String ONE = "OneConfigurationServes";
    private static final String LOSS = "NothingIsLost";
    private static final String RERUN = "ARerunFinishes";

    private static final Size ONE_TO_THREE =
            new Size("Old = {1} First = {1, 2, 3} Second = {} Absent = {} WipesMax = 1", 3_916);
    private static final Size RIVALS =
            new Size("Old = {1} First = {1, 2, 3} Second = {4} Absent = {} WipesMax = 1", 12_112);
    private static final Size THREE_TO_ONE =
            new Size("Old = {1, 2, 3} First = {1} Second = {4} Absent = {3} WipesMax = 1", 4_104);
    private static final Size THREE_TO_THREE =
            new Size("Old = {1, 2, 3} First = {1, 2, 4} Second = {} Absent = {3} WipesMax = 1", 16_204);
    private static final Size MOVE =
            new Size("Old = {1} First = {2, 3, 4} Second = {} Absent = {} WipesMax = 1", 10_188);
    private static final Size THREE_TO_FIVE =
            new Size("Old = {1, 2, 3} First = {1, 2, 3, 4, 5} Second = {} Absent = {} WipesMax = 0", 77_224);
    private static final Size FIVE_TO_THREE =
            new Size("Old = {1, 2, 3, 4, 5} First = {1, 2, 3} Second = {} Absent = {4, 5} WipesMax = 0", 4_592);
    private static final List<Size> SIZES =
            List.of(ONE_TO_THREE, RIVALS, THREE_TO_ONE, THREE_TO_THREE, MOVE, THREE_TO_FIVE, FIVE_TO_THREE);
    private static final List<Rule> RULES = List.of(
            new Rule("only a host with the plan is a founder", LOSS, ONE_TO_THREE),
            new Rule("a plan is prepared only before it is proposed", LOSS, ONE_TO_THREE),
            new Rule("a host starts only once", LOSS, ONE_TO_THREE),
            new Rule("a founder votes only with the whole journal", LOSS, ONE_TO_THREE),
            new Rule("the gateway's entry is confirmed first", LOSS, THREE_TO_ONE),
            new Rule("the sequencer's entry is confirmed first", ONE, THREE_TO_ONE),
            new Rule("the first Retire entry decides", ONE, THREE_TO_ONE),
            new Rule("a host keeps every plan", RERUN, THREE_TO_ONE),
            new Rule("every new host stores the plan first", RERUN, ONE_TO_THREE),
            new Rule("a retirement names its epoch", RERUN, THREE_TO_ONE),
            new Rule("a handover syncs the journal", RERUN, THREE_TO_ONE),
            new Rule("a majority hands over before any host starts", RERUN, MOVE),
            new Rule("a restart finishes an interrupted start", RERUN, THREE_TO_ONE),
            new Rule("a started host keeps the final states", RERUN, ONE_TO_THREE),
            new Rule("a host with the plan never joins as an empty one", RERUN, ONE_TO_THREE),
            new Rule("a host is removed only after a start", RERUN, THREE_TO_ONE));

    @TempDir
    private Path directory;

    private record Size(String constants, long distinctStates) {}

    private record Rule(String name, String invariant, Size size) {}

    static List<Size> sizes() {
        return TestForm.sample(SIZES, 0, SIZES.size());
    }

    static List<Rule> rules() {
        return TestForm.sample(RULES, 0, RULES.size());
    }

    @ParameterizedTest
    @MethodSource("sizes")
    void theInvariantsHoldInEveryState(final Size size) throws IOException, InterruptedException {
        final TlcResult result = check(size, "nothing", String.join(" ", ONE, LOSS, RERUN));

        assertEquals(TlcResult.HOLDS, result.exitCode(), result.output());
        assertEquals(size.distinctStates(), result.distinctStates(), result.output());
    }

    @ParameterizedTest
    @MethodSource("rules")
    void anInvariantBreaksWithoutTheRule(final Rule rule) throws IOException, InterruptedException {
        final TlcResult result = check(rule.size(), rule.name(), rule.invariant());

        assertEquals(rule.invariant(), result.violated(), result.output());
    }

    @Test
    void everyRuleThatTheModelCanLeaveOutIsTried() throws IOException {
        assertEquals(Tlc.rulesOf(MODULE), RULES.stream().map(Rule::name).collect(Collectors.toSet()));
    }

    private TlcResult check(final Size size, final String broken, final String invariants)
            throws IOException, InterruptedException {
        final String configuration = """
                SPECIFICATION Spec
                CONSTANTS %s Broken = "%s"
                INVARIANTS %s
                CHECK_DEADLOCK FALSE
                """.formatted(size.constants(), broken, invariants);
        return Tlc.quick(directory, TIME_LIMIT).check(MODULE, configuration);
    }
}
