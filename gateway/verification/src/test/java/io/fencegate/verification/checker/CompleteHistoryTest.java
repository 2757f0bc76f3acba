package io.fencegate.verification.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.grant.Token;
import io.fencegate.verification.checker.fact.Violation;
import io.fencegate.verification.checker.log.StoredLogs;
import io.fencegate.verification.history.History;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The checks that need every call and the whole journal. Each case begins with a holder that has written and trimmed. */
class CompleteHistoryTest {
    private static final long TOKEN = Token.of(1, 1);
    private static final String AFTER_FIRST = Integer.toHexString(StoredLogs.digest(0, 0, TOKEN, 0xa1));
    private static final List<String> CALLS = List.of(
            "history durability=process sealed=true transport=stream",
            "0 A ACQUIRE_CALLED op=1 resource=log client=a",
            "0 A ACQUIRE_ENDED op=1 resource=log word=GRANTED token=1/1",
            "0 A OPEN_CALLED op=2 resource=log client=a token=1/1",
            "0 A OPEN_ENDED op=2 resource=log word=OPENED",
            "0 A STATE_BUILT resource=log token=1/1",
            "0 A WRITE_CALLED op=3 resource=log token=1/1 sequence=1 crc=a1",
            "0 A WRITE_ENDED op=3 resource=log word=ACCEPTED generation=1 position=3",
            "0 A TRIM_ACKNOWLEDGED resource=log token=1/1 offset=1");
    private static final String FENCE =
            "0 gateway JOURNALED_FENCE resource=log client=a token=1/1 generation=1 position=2";
    private static final String WRITE =
            "0 gateway JOURNALED_WRITE resource=log token=1/1 sequence=1 crc=a1 generation=1 position=3";
    private static final String SECOND =
            "0 gateway JOURNALED_WRITE resource=log token=1/1 sequence=2 crc=a2 generation=1 position=4";
    private static final String TRIM = "0 gateway JOURNALED_TRIM resource=log token=1/1 offset=1";
    private static final String POWER_LOST = "0 gateway FAULT word=POWER_LOST";

    @Test
    void correctHoldersPass() {
        final String successor = "0 B STATE_BUILT resource=log token=1/2 crc=" + AFTER_FIRST;
        assertEquals(List.of(), violations(successor, FENCE, WRITE, SECOND + " word=CHUNK", TRIM));
    }

    @Test
    void aTakeOverThatLacksARecord() {
        assertViolation("a new holder's state", "0 B STATE_BUILT resource=log token=1/2", FENCE, WRITE, TRIM);
    }

    @Test
    void aLostTrimThatASuccessorHasMadeUpFor() {
        assertViolation("an acknowledged trim is lost", FENCE, WRITE, TRIM.replace("1/1", "1/2"));
    }

    @Test
    void aRecordThatNobodySent() {
        assertViolation("nobody sent", FENCE, WRITE, SECOND, TRIM);
    }

    @Test
    void aLostFenceNeedsAPowerLossAndAFloorAboveIt() {
        final String floor = "0 gateway JOURNALED_FLOOR token=1/2";
        assertEquals(List.of(), violations(POWER_LOST, floor, WRITE, TRIM));
        assertViolation("an acknowledged fence is lost", floor, WRITE, TRIM);
        assertViolation("an acknowledged fence is lost", POWER_LOST, floor.replace("1/2", "1/1"), WRITE, TRIM);
    }

    @Test
    void aFenceWithoutAGrantCountsOnlyWhereGrantsAreKnown() {
        final String forged = "0 gateway JOURNALED_FENCE resource=%s client=b token=1/9 generation=1 position=9";
        assertViolation("without a grant", FENCE, WRITE, TRIM, forged.formatted("log"));
        assertEquals(List.of(), violations(FENCE, WRITE, TRIM, forged.formatted("remote")));
    }

    private static List<Violation> violations(final String... events) {
        final History history =
                History.parse(Stream.concat(CALLS.stream(), Stream.of(events)).toList());
        return Properties.checkComplete(history, resource -> !resource.equals("remote"))
                .violations();
    }

    private static void assertViolation(final String text, final String... events) {
        final List<Violation> violations = violations(events);
        assertEquals(1, violations.size(), violations::toString);
        assertTrue(violations.getFirst().sentence().contains(text), violations::toString);
    }
}
