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

/** The invariants of {@code Replace.tla} hold, and each rule is needed for one of them. */
@Tag("system")
@Timeout(600)
class ReplaceModelTest {
    private static final String MODULE = "Replace";
    private static final Duration TIME_LIMIT = Duration.ofMinutes(8);
    private static final String ONE = "OneConfigurationServes";
    private static final String LOSS = "NothingIsLost";
    private static final String RERUN = "ARerunFinishes";

    private static final Size TWO_SLOTS = new Size("FirstSlot = 1 SecondSlot = 3 RunsMax = 2 WipesMax = 0", 6_089);
    private static final Size ONE_SLOT = new Size("FirstSlot = 3 SecondSlot = 3 RunsMax = 2 WipesMax = 0", 1_900);
    private static final Size WIPE = new Size("FirstSlot = 3 SecondSlot = 3 RunsMax = 1 WipesMax = 1", 8_904);
    private static final List<Size> SIZES = List.of(TWO_SLOTS, ONE_SLOT, WIPE);
    private static final List<Rule> RULES = List.of(
            new Rule("a host sends nothing to the old one", LOSS, WIPE),
            new Rule("a new host hears from every other one", LOSS, WIPE),
            new Rule("an empty host waits until all have its list", ONE, WIPE),
            new Rule("a switch undoes no other", ONE, TWO_SLOTS),
            new Rule("every other host has its log", RERUN, TWO_SLOTS),
            new Rule("the old host is stopped after the switch", RERUN, TWO_SLOTS),
            new Rule("a host leaves by itself only once its successor has joined", RERUN, TWO_SLOTS));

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
