package io.fencegate.verification.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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

/** The invariants of {@code LostSequencer.tla} hold, and each rule is needed for one of them. */
@Tag("system")
@Timeout(600)
class LostSequencerModelTest {
    private static final String MODULE = "LostSequencer";
    private static final Duration TIME_LIMIT = Duration.ofMinutes(8);
    private static final String NO_ALARM = "NoFalseAlarm";
    private static final String RISE = "TokensRise";
    private static final String STOPPED = "NoGrantAfterAStop";
    private static final String KEPT = "ProofIsKept";
    private static final String PROOF = "LostTicketsAreProof";

    /** With fewer states, the model has lost behaviours, and proves less. */
    private static final long STATES_MIN = 8_000;

    private static final List<Rule> RULES = List.of(
            new Rule("an empty directory does not start", RISE),
            new Rule("a copy does not start", RISE),
            new Rule("the proof is stored", STOPPED),
            new Rule("a replay finds the proof", KEPT),
            new Rule("the proof is stored before a snapshot", KEPT),
            new Rule("a proof is sealed", NO_ALARM),
            new Rule("a gap starts at the next token", NO_ALARM),
            new Rule("tickets prove nothing during a restore", NO_ALARM),
            new Rule("an election during a restore leaves no gap", NO_ALARM),
            new Rule("an election leaves a gap", PROOF),
            new Rule("a future token is proof", PROOF));

    @TempDir
    private Path directory;

    private record Rule(String name, String invariant) {}

    static List<Rule> rules() {
        return RULES;
    }

    @Test
    void theInvariantsHoldInEveryState() throws IOException, InterruptedException {
        final TlcResult result = check("nothing", String.join(" ", NO_ALARM, RISE, STOPPED, KEPT, PROOF));

        assertEquals(TlcResult.HOLDS, result.exitCode(), result.output());
        assertTrue(result.distinctStates() >= STATES_MIN, result.output());
    }

    @Tag("full")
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
                CONSTANTS TermMax = 2 SerialMax = 2 FaultsMax = 1 Broken = "%s"
                INVARIANTS %s
                CHECK_DEADLOCK FALSE
                """.formatted(broken, invariants);
        return Tlc.quick(directory, TIME_LIMIT).check(MODULE, configuration);
    }
}
