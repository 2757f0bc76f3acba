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

/** The invariants of {@code Rollback.tla} hold, and each rule is needed for one of them. */
@Tag("system")
@Timeout(600)
class RollbackModelTest {
    private static final String MODULE = "Rollback";
    private static final Duration TIME_LIMIT = Duration.ofMinutes(8);
    private static final String ALARM = "NoFalseAlarm";
    private static final String VOTE = "NoVoteAgainstAWitness";
    private static final List<Rule> RULES = List.of(
            new Rule("each run has its own nonce", VOTE),
            new Rule("a peer keeps a stamp that the node lacks", VOTE),
            new Rule("a peer remembers replaced directories", VOTE),
            new Rule("a start waits for a majority's memory", VOTE),
            new Rule("a node that votes still compares", VOTE),
            new Rule("a stamp is synced before it is announced", ALARM),
            new Rule("a start syncs what it reads", ALARM));

    @TempDir
    private Path directory;

    private record Rule(String name, String invariant) {}

    static List<Rule> rules() {
        return TestForm.sample(RULES, 0, RULES.size());
    }

    @Test
    void theInvariantsHoldInEveryState() throws IOException, InterruptedException {
        final TlcResult result = check("nothing", ALARM + " " + VOTE);

        assertEquals(TlcResult.HOLDS, result.exitCode(), result.output());
        assertEquals(TestForm.IS_FULL ? 47_795 : 10_079, result.distinctStates(), result.output());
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
        final String configuration =
                """
                SPECIFICATION Spec
                CONSTANTS Peers = {1, 2} RunsMax = %d StampsMax = 2 Broken = "%s"
                INVARIANTS %s
                CHECK_DEADLOCK FALSE
                """.formatted(TestForm.IS_FULL || !broken.equals("nothing") ? 3 : 2, broken, invariants);
        return Tlc.quick(directory, TIME_LIMIT).check(MODULE, configuration);
    }
}
