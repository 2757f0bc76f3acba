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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** In {@code Settled.tla} no earlier holder writes after a lock is delivered, and each rule is needed for that. */
@Tag("system")
@Timeout(600)
class SettledModelTest {
    private static final String MODULE = "Settled";
    private static final String INVARIANT = "EarlierHoldersCannotWrite";
    private static final List<Rule> RULES = List.of(
            new Rule("a grant removes the entry", 3, 1, 0),
            new Rule("only the release of the current lease counts", 3, 1, 0),
            new Rule("a settled tenure had its fence in force", 3, 1, 0),
            new Rule("a settled tenure has no write in doubt", 2, 1, 0),
            new Rule("a ticket is never settled", 2, 1, 0),
            new Rule("a mark names the gateway's run", 3, 2, 0),
            new Rule("a new term ends the marks", 3, 1, 1),
            new Rule("a client never uses a settled token again", 2, 1, 1),
            new Rule("a raised floor ends the marks", 3, 1, 3));

    @TempDir
    private Path directory;

    private record Rule(String name, int tokens, int runs, int jumps) {}

    static List<Rule> rules() {
        return RULES;
    }

    @Test
    void theInvariantHoldsForThreeTenures() throws IOException, InterruptedException {
        theInvariantHoldsWithFaultsOfTheServers(1, 0);
    }

    @Test
    void anEarlierHolderWritesIfAGrantKeepsTheEntry() throws IOException, InterruptedException {
        theInvariantBreaksWithoutTheRule(RULES.getFirst());
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"2, 1", "1, 3"})
    void theInvariantHoldsWithFaultsOfTheServers(final int runs, final int jumps)
            throws IOException, InterruptedException {
        final TlcResult result = check(new Rule("nothing", 3, runs, jumps));

        assertEquals(TlcResult.HOLDS, result.exitCode(), result.output());
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("rules")
    void theInvariantBreaksWithoutTheRule(final Rule rule) throws IOException, InterruptedException {
        final TlcResult result = check(rule);

        assertEquals(INVARIANT, result.violated(), result.output());
    }

    @Test
    void everyRuleThatTheModelCanLeaveOutIsTried() throws IOException {
        assertEquals(Tlc.rulesOf(MODULE), RULES.stream().map(Rule::name).collect(Collectors.toSet()));
    }

    private TlcResult check(final Rule rule) throws IOException, InterruptedException {
        final String configuration = """
                SPECIFICATION Spec
                CONSTANTS TokensMax = %d RunsMax = %d JumpsMax = %d Broken = "%s"
                INVARIANTS %s
                CHECK_DEADLOCK FALSE
                """.formatted(rule.tokens(), rule.runs(), rule.jumps(), rule.name(), INVARIANT);
        return Tlc.quick(directory, Duration.ofMinutes(8)).check(MODULE, configuration);
    }
}
