package io.fencegate.core.fence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.grant.Verdict;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** While names come and go, the off-heap table's index and name space agree with a map. */
class ReclaimTest {
    @ParameterizedTest
    @CsvSource({"1, 128", "7, 4096", "64, 4096", "64, 300"})
    void theTableAgreesWithItsTwin(final int capacity, final int nameBytes) {
        final Random random = new Random(capacity + nameBytes);
        int reclaims = 0;
        try (FenceTable table = new OffHeapFenceTable(capacity, nameBytes, 1, random.nextLong());
                FenceTable twin = new MapFenceTable(capacity, nameBytes, 1)) {
            for (long step = 1; step <= 20_000; step++) {
                final int number = random.nextInt(4 * capacity);
                final OpenRequest open = open("x".repeat(number % 23) + number, Math.max(1, step - random.nextInt(5)));
                final Verdict verdict = twin.checkOpen(open, true, true);
                assertEquals(verdict, table.checkOpen(open, true, true));
                assertEquals(twin.find(open), table.find(open));
                final int victim = random.nextInt(Math.max(1, twin.size()));
                if (verdict == Verdict.TABLE_FULL && !twin.isVacant(victim)) {
                    twin.reclaim(victim);
                    table.reclaim(victim);
                    reclaims++;
                } else if (verdict == Verdict.OPENED && open.token() > twin.tokenLeast(twin.find(open))) {
                    assertEquals(twin.raise(open), table.raise(open));
                }
                assertEquals(describe(twin, victim), describe(table, victim));
            }
        }
        assertTrue(reclaims > 1000, "reclaims=" + reclaims);
    }

    private static OpenRequest open(final String name, final long token) {
        final byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        return new OpenRequest().name(new UnsafeBuffer(bytes), 0, bytes.length).grant(token, 1, 0);
    }

    private static String describe(final FenceTable table, final int handle) {
        final UnsafeBuffer name = new UnsafeBuffer(new byte[128]);
        return name.getStringWithoutLengthUtf8(0, table.copyName(handle, name, 0)) + " " + table.token(handle) + " "
                + table.clientId(handle) + " " + table.incarnation(handle) + " " + table.reclaimedToken() + " "
                + table.isShortOfNameSpace();
    }
}
