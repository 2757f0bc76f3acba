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

/** The invariants of {@code Divergence.tla} hold, and each rule is needed for one of them. */
@Tag("system")
@Timeout(600)
class DivergenceModelTest {
    private static final String MODULE = "Divergence";
    private static final Duration TIME_LIMIT = Duration.ofMinutes(8);
    private static final String KEEP = "HealthyNodesKeepTheirLogs";
    private static final String ACKNOWLEDGED = "NothingDivergedIsAcknowledged";
    private static final String CAN_STOP = "ADivergedLeaderCanStop";
    private static final List<Rule> RULES = List.of(
            new Rule("a follower waits for the announcement", KEEP),
            new Rule("an announcement counts only in its term", KEEP),
            new Rule("a leader announces only what a majority has confirmed", KEEP),
            new Rule("a minority does not stop the leader", KEEP),
            new Rule("a majority stops the leader", CAN_STOP),
            new Rule("a follower confirms only its own fingerprint", ACKNOWLEDGED),
            new Rule("a response waits for a majority", ACKNOWLEDGED),
            new Rule("a report counts only in its term", ACKNOWLEDGED),
            new Rule("a new term forgets the reports", ACKNOWLEDGED),
            new Rule("a restarted follower waits for the announcement", ACKNOWLEDGED));

    @TempDir
    private Path directory;

    private record Rule(String name, String invariant) {}

    static List<Rule> rules() {
        return TestForm.sample(RULES, 0, RULES.size());
    }

    @Test
    void theInvariantsHoldInEveryState() throws IOException, InterruptedException {
        final TlcResult result = check("nothing", KEEP + " " + ACKNOWLEDGED + " " + CAN_STOP);

        assertEquals(TlcResult.HOLDS, result.exitCode(), result.output());
        assertEquals(TestForm.IS_FULL ? 48_876 : 8_516, result.distinctStates(), result.output());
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
                CONSTANTS Nodes = {0, 1, 2} TermsMax = %d Broken = "%s"
                INVARIANTS %s
                CHECK_DEADLOCK FALSE
                """.formatted(TestForm.IS_FULL ? 3 : 2, broken, invariants);
        return Tlc.quick(directory, TIME_LIMIT).check(MODULE, configuration);
    }
}
