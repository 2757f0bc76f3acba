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

/** The invariants of {@code Reclaiming.tla} hold, and each rule is needed for one of them. */
@Tag("system")
@Timeout(600)
class ReclaimingModelTest {
    private static final String MODULE = "Reclaiming";
    private static final Duration TIME_LIMIT = Duration.ofMinutes(8);
    private static final Size SMALL = new Size("{a, b}", 3, 1);
    private static final Size LARGE = new Size("{a, b, c}", 2, 2);

    /** A minimum that falls needs two fences at once, and a third token between theirs. */
    private static final Size TWO_FENCES = new Size("{a, b}", 3, 2);

    private static final List<Rule> RULES = List.of(
            new Rule("durable minimum", "NoStaleToken", LARGE),
            new Rule("minimum for absent names", "NoStaleToken", LARGE),
            new Rule("minimum never falls", "NoStaleToken", TWO_FENCES),
            new Rule("minimum is exclusive", "NoRepeat", LARGE),
            new Rule("fences without a record only", "RecordsKept", LARGE),
            new Rule("durable deletions only", "RecordsKept", LARGE),
            new Rule("unmarked fences only", "MarksKept", SMALL),
            new Rule("recovery restores marks", "MarksKept", SMALL),
            new Rule("a deletion frees a marked name", "DeletedNamesAreFree", SMALL),
            new Rule("unused fences only", "HoldersUndisturbed", LARGE));

    @TempDir
    private Path directory;

    private record Rule(String name, String invariant, Size size) {}

    private record Size(String names, int tokens, int capacity) {}

    static List<Rule> rules() {
        return RULES;
    }

    @Test
    void theInvariantsHoldInEveryState() throws IOException, InterruptedException {
        final TlcResult result = check(
                "nothing",
                "NoStaleToken NoRepeat RecordsKept MarksKept DeletedNamesAreFree HoldersUndisturbed",
                TestForm.IS_FULL ? LARGE : SMALL);

        assertEquals(TlcResult.HOLDS, result.exitCode(), result.output());
        assertEquals(TestForm.IS_FULL ? 214_566 : 4902, result.distinctStates(), result.output());
    }

    @ParameterizedTest
    @MethodSource("rules")
    @Tag("full")
    void anInvariantBreaksWithoutTheRule(final Rule rule) throws IOException, InterruptedException {
        final TlcResult result = check(rule.name(), rule.invariant(), rule.size());

        assertEquals(rule.invariant(), result.violated(), result.output());
    }

    @Test
    void everyRuleThatTheModelCanLeaveOutIsTried() throws IOException {
        assertEquals(Tlc.rulesOf(MODULE), RULES.stream().map(Rule::name).collect(Collectors.toSet()));
    }

    private TlcResult check(final String broken, final String invariants, final Size size)
            throws IOException, InterruptedException {
        final String configuration = """
                SPECIFICATION Spec
                CONSTANTS Names = %s TokensMax = %d Capacity = %d CrashesMax = 1 Broken = "%s"
                INVARIANTS %s
                CHECK_DEADLOCK FALSE
                """.formatted(size.names(), size.tokens(), size.capacity(), broken, invariants);
        return Tlc.quick(directory, TIME_LIMIT).check(MODULE, configuration);
    }
}
