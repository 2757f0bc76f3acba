package io.fencegate.replica.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.cluster.rules.LimitAgreement;
import io.fencegate.cluster.rules.TableLimits;
import io.fencegate.journal.JournalConfig;
import io.fencegate.storage.FenceLimits;
import io.fencegate.storage.GatewayConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The file in which a member remembers the fence table's limits. */
class LimitsFileTest {
    private static final FenceLimits AUTOMATIC = new FenceLimits(1 << 20, 128L << 20, 64, FenceLimits.Origin.AUTOMATIC);
    private static final TableLimits EARLIER_DEFAULTS = new TableLimits(65_536, 2 << 20);

    @TempDir
    Path directory;

    @Test
    void theLimitsOfAllMembersOutlastARestart() throws IOException {
        final LimitsFile first = open(AUTOMATIC);
        assertEquals(EARLIER_DEFAULTS, first.agreement().agreed());
        first.agreement().onLeader(500_000, 64 << 20);
        first.doWork();

        assertEquals(
                new TableLimits(500_000, 64 << 20), open(AUTOMATIC).agreement().agreed());

        Files.writeString(directory.resolve("limits"), "500000 671");
        assertEquals(EARLIER_DEFAULTS, open(AUTOMATIC).agreement().agreed());
    }

    @Test
    void anEarlierReleaseIsAssumedToHaveTheSameSettings() {
        assertEquals(
                new TableLimits(200_000, 2 << 20),
                open(new FenceLimits(200_000, 128 * 200_000, 64)).agreement().agreed());
        assertEquals(
                new TableLimits(200_000, 8 << 20),
                open(new FenceLimits(200_000, 8 << 20, 64)).agreement().agreed());
    }

    @Test
    void besideAnEarlierReleaseOnlyItsDefaultsAreTrusted() {
        assertEquals(EARLIER_DEFAULTS, besideEarlierRelease(AUTOMATIC));
        assertEquals(
                EARLIER_DEFAULTS,
                besideEarlierRelease(new FenceLimits(1 << 20, 128L << 20, 64, FenceLimits.Origin.PROFILE)));
        assertEquals(new TableLimits(1, 2 << 20), besideEarlierRelease(new FenceLimits(1 << 20, 128L << 20, 64)));
        assertEquals(
                new TableLimits(65_536, 1),
                besideEarlierRelease(new FenceLimits(1 << 20, 8 << 20, 64, FenceLimits.Origin.AUTOMATIC)));
    }

    private TableLimits besideEarlierRelease(final FenceLimits limits) {
        final LimitAgreement leader = open(limits).agreement();
        leader.onFollower(1, 0, 0);
        return leader.agreed();
    }

    private LimitsFile open(final FenceLimits limits) {
        return new LimitsFile(
                GatewayConfig.of("unused", JournalConfig.of(directory.resolve("journal")))
                        .withFences(limits),
                0,
                3);
    }
}
