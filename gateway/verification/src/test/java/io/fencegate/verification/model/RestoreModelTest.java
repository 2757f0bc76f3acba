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

/** The invariants of {@code Restore.tla} hold, and each rule is needed for one of them. */
@Tag("system")
@Timeout(600)
class RestoreModelTest {
    private static final String MODULE = "Restore";
    private static final Duration TIME_LIMIT = Duration.ofMinutes(8);
    private static final String ENDED = "NoEarlierTicketOpens";
    private static final List<Rule> RULES = List.of(
            new Rule("each bound floor is new", ENDED, "{0}"),
            new Rule("a bound journal refuses unbound seals", ENDED, "{0}"),
            new Rule("a bound journal's successor is bound", ENDED, "{0}"),
            new Rule("an unknown partition is an estimate", ENDED, "{0, 1}"),
            new Rule("a bound floor is at the clock", "TokensRise", "{0}"));

    @TempDir
    private Path directory;

    private record Rule(String name, String invariant, String partitions) {}

    static List<Rule> rules() {
        return RULES;
    }

    @Test
    void theInvariantsHoldForOneGateway() throws IOException, InterruptedException {
        final TlcResult result = check("nothing", ENDED + " NewTicketsOpen TokensRise", "{0}");

        assertEquals(TlcResult.HOLDS, result.exitCode(), result.output());
    }

    @Test
    @Tag("full")
    void earlierTicketsEndInEachPartition() throws IOException, InterruptedException {
        final TlcResult result = check("nothing", ENDED + " NewTicketsOpen TokensRise", "{0, 1}");

        assertEquals(TlcResult.HOLDS, result.exitCode(), result.output());
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("rules")
    void anInvariantBreaksWithoutTheRule(final Rule rule) throws IOException, InterruptedException {
        final TlcResult result = check(rule.name(), rule.invariant(), rule.partitions());

        assertEquals(rule.invariant(), result.violated(), result.output());
    }

    @Test
    void everyRuleThatTheModelCanLeaveOutIsTried() throws IOException {
        assertEquals(Tlc.rulesOf(MODULE), RULES.stream().map(Rule::name).collect(Collectors.toSet()));
    }

    private TlcResult check(final String broken, final String invariants, final String partitions)
            throws IOException, InterruptedException {
        final boolean isSingle = partitions.equals("{0}");
        final String configuration = """
                SPECIFICATION Spec
                CONSTANTS Partitions = %s RestoresMax = 4 LossesMax = %d Broken = "%s"
                INVARIANTS %s
                CHECK_DEADLOCK FALSE
                """.formatted(partitions, isSingle ? 2 : 1, broken, invariants);
        return Tlc.quick(directory, TIME_LIMIT).check(MODULE, configuration);
    }
}
