package io.fencegate.verification.model;

import static io.fencegate.verification.model.ReplicationBounds.ofRounds;
import static io.fencegate.verification.model.ReplicationBounds.ofWrites;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.verification.TestForm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The invariants of {@code Replication.tla} hold within these bounds, and each rule is needed for one of them. */
@Tag("system")
class ReplicationModelTest {
    private static final String MODULE = "Replication";
    private static final String INVARIANTS = "NothingLost OnMajority OnceAndFenced Linearizable JournalsAgree";
    private static final Duration TIME_LIMIT = Duration.ofMinutes(8);

    private static final List<Bounded> CONFIGURATIONS = List.of(
            new Bounded(ofWrites(2, 2, 0), 2_596),
            new Bounded(new ReplicationBounds(List.of("write", "open", "read"), 2, 2, 1, 0), 60_251),
            new Bounded(ofWrites(3, 2, 1), 60_237),
            new Bounded(ofRounds(2, 2, 0), 16_579));

    private static final List<Rule> RULES = List.of(
            new Rule("vote term of a confirmation", "NothingLost", ofWrites(2, 1, 0)),
            new Rule("term of a confirmation", "OnMajority", ofWrites(3, 3, 0)),
            new Rule("first entry applied", "OnMajority", ofWrites(3, 3, 0)),
            new Rule("barrier for reads", "Linearizable", ofWrites(2, 1, 0)),
            new Rule("uncommitted records count", "OnceAndFenced", ofWrites(1, 2, 0)),
            new Rule("divergence check", "JournalsAgree", ofWrites(3, 2, 0)),
            new Rule("confirmations", "NothingLost", ofWrites(3, 2, 0)),
            new Rule("restart after truncation", "JournalsAgree", ofWrites(3, 2, 0)),
            new Rule("first entry without records", "OnMajority", ofWrites(3, 2, 1)),
            new Rule("length of the seeding goal", "OnMajority", ofWrites(2, 1, 1)),
            new Rule("log term of the seeding goal", "OnMajority", ofWrites(3, 2, 1)),
            new Rule("answers after the request", "Linearizable", ofRounds(2, 2, 0)),
            new Rule("terms of an answer", "Linearizable", ofRounds(2, 2, 0)),
            new Rule("entry before the first round", "Linearizable", ofRounds(2, 1, 0)),
            new Rule("records of a read are acknowledged", "NothingLost", ofRounds(2, 2, 0)));

    @TempDir
    private Path directory;

    /** A configuration that holds, and its number of distinct states. */
    private record Bounded(ReplicationBounds bounds, long states) {}

    /** A rule that the model can leave out, and the invariant that then breaks. */
    private record Rule(String name, String invariant, ReplicationBounds bounds) {}

    static List<Bounded> configurations() {
        return TestForm.sample(CONFIGURATIONS, 0, CONFIGURATIONS.size());
    }

    static List<Rule> rules() {
        return TestForm.sample(RULES, 0, 6);
    }

    @ParameterizedTest
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    @MethodSource("configurations")
    void theInvariantsHoldInEveryState(final Bounded bounded) throws IOException, InterruptedException {
        final TlcResult result = check(bounded.bounds().configuration("nothing", INVARIANTS));
        assertEquals(TlcResult.HOLDS, result.exitCode(), result.output());
        assertEquals(bounded.states(), result.distinctStates(), result.output());
    }

    @ParameterizedTest
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    @MethodSource("rules")
    void anInvariantBreaksWithoutTheRule(final Rule rule) throws IOException, InterruptedException {
        final TlcResult result = check(rule.bounds().configuration(rule.name(), rule.invariant()));
        assertEquals(rule.invariant(), result.violated(), result.output());
        assertEquals(TlcResult.VIOLATED, result.exitCode(), result.output());
    }

    @Test
    void everyRuleThatTheModelCanLeaveOutIsTried() throws IOException {
        assertEquals(Tlc.rulesOf(MODULE), RULES.stream().map(Rule::name).collect(Collectors.toSet()));
    }

    private TlcResult check(final String configuration) throws IOException, InterruptedException {
        final Tlc tlc =
                TestForm.IS_FULL ? Tlc.steady(directory, TIME_LIMIT, 1, "1g") : Tlc.quick(directory, TIME_LIMIT);
        return tlc.check(MODULE, configuration);
    }
}
