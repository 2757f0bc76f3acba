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

/** The invariants of {@code Registry.tla} hold, and each rule is needed for one of them. */
@Tag("system")
@Timeout(600)
class RegistryModelTest {
    private static final String MODULE = "Registry";
    private static final Duration TIME_LIMIT = Duration.ofMinutes(8);
    private static final String NEW = "NoEmptyJournalPassesForNew";
    private static final List<Rule> RULES = List.of(
            new Rule("an entry refuses another journal", NEW),
            new Rule("a journal is registered before it is created", NEW),
            new Rule("the reservation goes before the journal serves", NEW),
            new Rule("tokens from before the registry are a gap", NEW),
            new Rule("a repeat keeps its floor", NEW),
            new Rule("a repeat uses the reserved ID", "CrashesAreRepeatable"),
            new Rule("a replacement has a higher floor", "ReplacedStaysReplaced"),
            new Rule("a prepared journal waits until no member has one", "MembersAgree"));

    @TempDir
    private Path directory;

    private record Rule(String name, String invariant) {}

    static List<Rule> rules() {
        return TestForm.sample(RULES, 0, 8);
    }

    @Test
    void theInvariantsHoldInEveryState() throws IOException, InterruptedException {
        final TlcResult result = check("nothing", NEW + " MembersAgree ReplacedStaysReplaced CrashesAreRepeatable");

        assertEquals(TlcResult.HOLDS, result.exitCode(), result.output());
        assertEquals(TestForm.IS_FULL ? 48_672 : 5_574, result.distinctStates(), result.output());
    }

    @ParameterizedTest
    @MethodSource("rules")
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
                CONSTANTS Members = {0, 1} IdsMax = %d LossesMax = 2 Broken = "%s"
                INVARIANTS %s
                CHECK_DEADLOCK FALSE
                """.formatted(TestForm.IS_FULL ? 3 : 2, broken, invariants);
        return Tlc.quick(directory, TIME_LIMIT).check(MODULE, configuration);
    }
}
