package io.fencegate.storage.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.codecs.FetchModes;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.fetch.FetchRules.Step;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verdicts for offsets and cursors. */
class FetchRulesTest {
    /**
     * Offset N is at position 100 + N of generation 2, which ends at 120. Generation 1 has been removed, and reached
     * position 90. The offsets 3 and 4 held chunks.
     */
    private record Log(long incarnation, long offsetFirst, long offsetNext) implements LogBounds {
        @Override
        public long generationEnd(final long generation) {
            return generation == 2 ? 120 : UNKNOWN;
        }

        @Override
        public boolean hasReached(final long generation, final long position) {
            return generation == 1 && position <= 90;
        }

        @Override
        public boolean areChunksFrom(final long offset) {
            return offset >= 3;
        }

        @Override
        public boolean isRecord(final long offset, final long generation, final long position) {
            return offset >= offsetFirst && generation == 2 && position == 100 + offset;
        }
    }

    private final FetchRules rules = new FetchRules();
    private final FetchQuery query = new FetchQuery();

    @ParameterizedTest
    @CsvSource({
        " 5, 7, 2, 104, FOUND",
        " 5, 7, 1, 104, HISTORY_CHANGED",
        " 5, 7, 1,  90, FOUND",
        " 5, 7, 1,  91, HISTORY_CHANGED",
        " 5, 0, 1,  90, HISTORY_CHANGED",
        " 8, 7, 2, 121, HISTORY_CHANGED",
        " 8, 6, 2, 107, HISTORY_CHANGED",
        " 8, 0, 2, 107, FOUND",
        " 8, 0, 2,  50, HISTORY_CHANGED",
        "11, 7, 2, 110, HISTORY_CHANGED",
        " 4, 7, 2, 103, TRIMMED",
        " 4, 7, 2, 121, HISTORY_CHANGED",
        " 4, 0, 0,   0, TRIMMED",
        "11, 0, 0,   0, OFFSET_MISMATCH"
    })
    void aFetchContinuesExactlyOrIsRefused(
            final long offset,
            final long incarnation,
            final long generationLast,
            final long positionLast,
            final Verdict verdict) {
        query.reset(offset, incarnation, 100, false).cursor(generationLast, positionLast);
        final boolean needsBarrier = verdict == Verdict.HISTORY_CHANGED || verdict == Verdict.OFFSET_MISMATCH;
        assertEquals(needsBarrier ? Step.CONFIRM : Step.RESPOND, rules.decide(query, new Log(7, 5, 10)));
        query.confirm();
        assertEquals(Step.RESPOND, rules.decide(query, new Log(7, 5, 10)));
        assertEquals(verdict, rules.verdict());
        assertEquals(verdict == Verdict.FOUND ? 10 - offset : 0, rules.count());
    }

    @ParameterizedTest
    @CsvSource({"3, 2, 102, 5", "3, 1, 90, 5", "3, 0, 0, 5", "2, 2, 101, 2", "3, 1, 91, 3"})
    void onlyAReaderWhoseLastRecordHasSurvivedPassesTrimmedChunks(
            final long offset, final long generationLast, final long positionLast, final long offsetToContinue) {
        query.reset(offset, 7, 100, false).cursor(generationLast, positionLast);
        assertEquals(Step.RESPOND, rules.decide(query, new Log(7, 5, 10)));
        assertEquals(Verdict.TRIMMED, rules.verdict());
        assertEquals(offsetToContinue, rules.offset());
    }

    @Test
    void aParkedFetchKeepsItsOffsetAndIncarnation() {
        query.reset(FetchModes.OFFSET_NEXT, 0, 100, true).confirm();
        assertEquals(Step.PARK, rules.decide(query, new Log(7, 0, 10)));
        assertEquals(Step.RESPOND, rules.decide(query, new Log(7, 0, 12)));
        assertEquals(10, rules.offset());
        assertEquals(2, rules.count());
        rules.decide(query, new Log(8, 0, 12));
        assertEquals(Verdict.HISTORY_CHANGED, rules.verdict());
    }
}
