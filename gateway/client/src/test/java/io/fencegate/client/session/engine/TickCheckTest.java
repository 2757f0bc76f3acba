package io.fencegate.client.session.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LastEnd;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The decision about a grant that came late. */
class TickCheckTest {
    /** A missing {@code agoMs} is a sequencer that does not know the query. */
    @ParameterizedTest
    @CsvSource({
        "1000, 8000, 8000, true, RUN",
        "1000, 8000, 8000, false, RUN",
        "1000, 8000, 7999, true, TAKEN",
        "30000, 4000, 3999, true, TAKEN",
        "6000, 3000, 0, false, RUN",
        "6000, 3001, 0, false, UNKNOWN",
        "6000, 3000, , false, RUN",
        "6000, 3001, , false, UNKNOWN",
        "500, 251, 0, false, UNKNOWN",
        "1, 100, 0, false, RUN",
        "500, 1000, , false, RUN",
        "500, 1001, , false, UNKNOWN"
    })
    void aLateGrantIsUsedOnlyIfTheTickCannotHaveRun(
            final long minimumMs,
            final long delayMs,
            final Long agoMs,
            final boolean isExact,
            final TickCheck.Result expected) {
        final long delayNs = TimeUnit.MILLISECONDS.toNanos(delayMs);
        final TickCheck check =
                new TickCheck(new Grant("job", 1, 2, 1000, 0), TimeUnit.MILLISECONDS.toNanos(minimumMs), 0, delayNs);

        assertEquals(expected, check.decide(agoMs == null ? null : new LastEnd(agoMs, isExact), delayNs));
    }
}
