package io.fencegate.cluster.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Member 0 leads. A disk is a function from the time to the duration of its syncs, both in milliseconds. */
class HandOverRuleTest {
    private static final long NEVER = -1;
    private static final LongUnaryOperator QUICK = nowMs -> 2;

    @ParameterizedTest
    @CsvSource({
        "1000 2 2,           1500",
        "3000 700 700,       1500",
        "1000 2 2 2 3000,    1500",
        "200 2 2,            -1",
        "700 700 700,        -1",
        "3000 1000 1000,     -1",
        "3000 2 3000,        -1",
        "3000 2 0,           -1",
        "1000 2 2 3000 3000, -1",
        "3000,               -1"
    })
    void aLeaderHandsOverOnlyToAMuchFasterMajority(final String syncsMs, final long expectedMs) {
        final LongUnaryOperator[] disks = Arrays.stream(syncsMs.split(" "))
                .<LongUnaryOperator>map(syncMs -> nowMs -> Long.parseLong(syncMs))
                .toArray(LongUnaryOperator[]::new);

        assertEquals(expectedMs, handOverMs(disks));
    }

    @Test
    void aHungSyncCountsBeforeItEnds() {
        assertEquals(1700, handOverMs(nowMs -> nowMs, QUICK, QUICK));
    }

    @Test
    void separateSlowSyncsDoNotAddUp() {
        assertEquals(NEVER, handOverMs(nowMs -> nowMs % 1500, QUICK, QUICK));
    }

    @Test
    void aHangOfAllDisksIsNotBlamedOnTheFirstToNotice() {
        final LongUnaryOperator later = nowMs -> Math.max(2, nowMs - 600);

        assertEquals(NEVER, handOverMs(nowMs -> nowMs, later, later));
    }

    @Test
    void aFollowerThatHasFallenSilentDoesNotCount() {
        final HandOverRule rule = new HandOverRule(3);
        rule.onFollower(1, 1, 0);
        for (long nowMs = 0; nowMs < 5000; nowMs += 50) {
            rule.onFollower(2, 1, nowMs);
            assertFalse(rule.isDue(TimeUnit.SECONDS.toNanos(3), nowMs));
        }
    }

    @Test
    void aPauseOfTheProcessIsNoSlowDisk() {
        final HandOverRule rule = new HandOverRule(3);
        rule.onFollower(1, 1, 5000);
        rule.onFollower(2, 1, 5000);

        assertFalse(rule.isDue(TimeUnit.SECONDS.toNanos(5), 5000));
    }

    private static long handOverMs(final LongUnaryOperator... disks) {
        final HandOverRule rule = new HandOverRule(disks.length);
        for (long nowMs = 0; nowMs < 60_000; nowMs += 50) {
            for (int member = 1; member < disks.length; member++) {
                rule.onFollower(member, TimeUnit.MILLISECONDS.toNanos(disks[member].applyAsLong(nowMs)), nowMs);
            }
            if (rule.isDue(TimeUnit.MILLISECONDS.toNanos(disks[0].applyAsLong(nowMs)), nowMs)) {
                return nowMs;
            }
        }
        return NEVER;
    }
}
