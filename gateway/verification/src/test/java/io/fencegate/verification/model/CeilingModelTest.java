package io.fencegate.verification.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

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

/** The invariants of {@code Ceiling.tla} hold, and each rule is needed for one of them. */
@Tag("system")
@Timeout(600)
class CeilingModelTest {
    private static final String MODULE = "Ceiling";
    private static final Duration TIME_LIMIT = Duration.ofMinutes(8);
    private static final String S3 = "NoStaleToken";

    private static final List<Rule> RULES = List.of(
            new Rule("a missing witness shows nothing", S3),
            new Rule("the fence log must reach the witness", S3),
            new Rule("the witness precedes the response", S3),
            new Rule("opens above the ceiling wait", S3),
            new Rule("a ceiling is synced before it is used", S3),
            new Rule("a ceiling in use only rises", S3),
            new Rule("a ceiling is out of use before it is cleared", S3),
            new Rule("fences are synced before the ceiling is cleared", S3),
            new Rule("the checkpoint precedes the new ceiling file", S3),
            new Rule("the floor is above the ceiling", "NoSecondOpen"),
            new Rule("a complete fence log needs no floor", "HoldersUndisturbed"));

    @TempDir
    private Path directory;

    private record Rule(String name, String invariant) {}

    static List<Rule> rules() {
        return RULES;
    }

    @Test
    void theInvariantsHoldInEveryState() throws IOException, InterruptedException {
        final TlcResult result = check("nothing", "NoStaleToken NoSecondOpen HoldersUndisturbed");

        assertEquals(TlcResult.HOLDS, result.exitCode(), result.output());
        assertEquals(88_435, result.distinctStates(), result.output());
    }

    @ParameterizedTest
    @MethodSource("rules")
    @Tag("full")
    void anInvariantBreaksWithoutTheRule(final Rule rule) throws IOException, InterruptedException {
        final TlcResult result = check(rule.name(), rule.invariant());

        assertEquals(rule.invariant(), result.violated(), result.output());
    }

    @Test
    void everyRuleThatTheModelCanLeaveOutIsTried() throws IOException {
        assertEquals(Tlc.rulesOf(MODULE), RULES.stream().map(Rule::name).collect(Collectors.toSet()));
    }

    private TlcResult check(final String broken, final String invariants) throws IOException, InterruptedException {
        final String configuration = """
                SPECIFICATION Spec
                CONSTANTS TokensMax = 4 StopsMax = 3 Broken = "%s"
                INVARIANTS %s
                CHECK_DEADLOCK FALSE
                """.formatted(broken, invariants);
        return Tlc.quick(directory, TIME_LIMIT).check(MODULE, configuration);
    }
}
