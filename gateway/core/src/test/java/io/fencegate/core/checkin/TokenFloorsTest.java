package io.fencegate.core.checkin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.TokenClock;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalChange;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.JournalRegistry;
import io.fencegate.core.registry.RegistryAction;
import io.fencegate.core.registry.Stamp;
import io.fencegate.core.registry.Standing;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/** How high a new floor is. Tokens are written as term/serial, where {@code last} is a term's last serial. */
class TokenFloorsTest {
    private static final long NOW_MS = TokenClock.START_MS + 70_000_000_000L;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        // name,                                  registered floor, reported fence, next token, surviving, stored floor,
        // result
        "an intact sequencer,                     0,    2/50, 2/60, 2/40, 0,    2/50",
        "the journal has an unreported fence,     0,    2/50, 2/60, 2/55, 0,    2/55",
        "the registered floor is higher,          3/1,  2/50, 3/9,  2/40, 0,    3/1",
        "the stored floor is higher,              0,    2/50, 2/60, 2/40, 2/99, 2/99",
        "a rolled-back sequencer,                 0,    2/50, 2/60, 2/60, 0,    clock",
        "a rebuilt sequencer,                      ,        , 0/1,  2/40, 0,    clock",
        "one that has issued many tokens since,    ,        , 9/1,  2/40, 0,    clock",
        "one that has been raised since,           ,        , 65536/1, 2/40, 0, 2/40",
        "a journal that only init has registered, 3/1,      , 9/1,  2/40, 0,    3/1",
        "nothing survives,                         ,        , 0/1,  0,    0,    clock",
        "a token of an earlier restore,            ,        , 0/1,  4194304/1, 0, clock",
    })
    void aFloorIsAboveWhatSurvivesAndAtTheClockIfTokensMayBeLost(final ArgumentsAccessor row) {
        final JournalRegistry registry = new JournalRegistry();
        registry.enableCheckIns();
        final JournalEntry journal = new JournalEntry(Partition.WHOLE, 1, token(row.getString(1)), 0, "");
        if (row.get(1) != null) {
            registry.change(new JournalChange(RegistryAction.ADOPT, journal), true);
        }
        if (row.get(2) != null) {
            final long fence = token(row.getString(2));
            registry.checkIn(
                    new CheckIn(CheckIn.Kind.REPORT, journal, 0, Stamp.NONE, new Stamp(1, 1), 1, 1, fence, 0, false),
                    1,
                    1);
        }
        final Standing standing = registry.checkIn(CheckIn.look(journal), token(row.getString(3)), 1);

        final FloorEvidence evidence =
                new FloorEvidence(token(row.getString(4)), token(row.getString(5)), 0, 0, NOW_MS);

        assertEquals(
                token(row.getString(6)),
                FloorPlan.of(standing, evidence, false, 0).below());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        // token,      the end of its step
        "0/1,          65535/last",
        "65535/last,   65535/last",
        "65536/1,      131071/last",
        "4194303/1,    4194303/last",
        "4194304/1,    4194304/1",
        "8388607/last, 8388607/last",
    })
    void aRebuildTakesAStepOnlyBelowTheClockRange(final String token, final String endOfStep) {
        assertEquals(token(endOfStep), TokenFloors.endOfStep(token(token)));
    }

    private static long token(final String text) {
        if (text == null || text.equals("0")) {
            return 0;
        }
        if (text.equals("clock")) {
            return TokenClock.at(NOW_MS);
        }
        final String[] parts = text.split("/");
        return Token.of(
                Long.parseLong(parts[0]), parts[1].equals("last") ? Token.SERIAL_MAX : Long.parseLong(parts[1]));
    }
}
