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

/** The invariants of {@code ResourceLog.tla} hold, and each rule is needed for one of them. */
@Tag("system")
@Timeout(600)
class ResourceLogModelTest {
    private static final String MODULE = "ResourceLog";
    private static final Duration TIME_LIMIT = Duration.ofMinutes(8);
    private static final String S7 = "CompleteOrRefused";
    private static final String S8 = "TakeOverIsComplete";
    private static final String S9 = "BatchesAreAtomic";
    private static final String KEPT = "KeptRecordsStay";
    private static final String SUCCESSOR = "SuccessorCanRecover";

    /** Each size is just large enough to show the fault. */
    private static final List<Rule> RULES = List.of(
            new Rule("a reopen compares the last record", S8, new Size(2, 1, 0)),
            new Rule("a reopen marks again", SUCCESSOR, new Size(1, 1, 0)),
            new Rule("the fence rises before the catch-up", S8, new Size(2, 0, 0)),
            new Rule("a take-over compares records, not offsets", S8, new Size(2, 1, 0)),
            new Rule("a take-over marks the resource", SUCCESSOR, new Size(1, 0, 0)),
            new Rule("a take-over saves what is gone", SUCCESSOR, new Size(3, 0, 1)),
            new Rule("the trim follows the last chunk", SUCCESSOR, new Size(4, 0, 0)),
            new Rule("a cursor names its incarnation", S7, new Size(4, 0, 0)),
            new Rule("a cursor names its last record", S7, new Size(2, 1, 0)),
            new Rule("a reader compares the record itself", S7, new Size(2, 1, 0)),
            new Rule("retention leaves a summary", S7, new Size(2, 1, 1)),
            new Rule("missing history is refused", S7, new Size(2, 0, 1)),
            new Rule("offset 0 is never loaded", S7, new Size(2, 0, 0)),
            new Rule("a reader waits for a batch's end", S9, new Size(2, 0, 0)),
            new Rule("recovery removes a torn batch", S9, new Size(2, 1, 0)),
            new Rule("a batch's remnant is hidden", S9, new Size(2, 0, 1)),
            new Rule("retention looks for marks", KEPT, new Size(3, 0, 1)),
            new Rule("a mark stops a commit", KEPT, new Size(3, 0, 1)),
            new Rule("a catch-up waits for the index", SUCCESSOR, new Size(3, 0, 1)),
            new Rule("unsynced marks count", KEPT, new Size(3, 0, 1)),
            new Rule("only synced trims and deletions count", KEPT, new Size(4, 1, 1)));

    @TempDir
    private Path directory;

    private record Rule(String name, String invariant, Size size) {}

    private record Size(int records, int crashes, int retentions) {}

    private record Space(Size size, long states) {}

    static List<Rule> rules() {
        return TestForm.sample(RULES, 0, 7);
    }

    /** Three records let retention race with a mark, and four hold a write, a snapshot and its trim. */
    static List<Space> spaces() {
        final List<Space> spaces = List.of(
                new Space(new Size(2, 1, 1), 2021),
                new Space(new Size(3, 1, 1), 50_676),
                new Space(new Size(4, 0, 1), 20_585));
        return TestForm.sample(spaces, 0, spaces.size());
    }

    @ParameterizedTest
    @MethodSource("spaces")
    void theInvariantsHoldInEveryState(final Space space) throws IOException, InterruptedException {
        final TlcResult result = check("nothing", String.join(" ", S7, S8, S9, KEPT, SUCCESSOR), space.size());

        assertEquals(TlcResult.HOLDS, result.exitCode(), result.output());
        assertEquals(space.states(), result.distinctStates(), result.output());
    }

    @ParameterizedTest
    @MethodSource("rules")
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
        final String configuration =
                """
                SPECIFICATION Spec
                CONSTANTS RecordsMax = %d CrashesMax = %d RetentionsMax = %d Broken = "%s"
                INVARIANTS %s
                CHECK_DEADLOCK FALSE
                """.formatted(size.records(), size.crashes(), size.retentions(), broken, invariants);
        return Tlc.quick(directory, TIME_LIMIT).check(MODULE, configuration);
    }
}
