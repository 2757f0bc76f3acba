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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The file in which a member remembers the fence table's limits. */
class LimitsFileTest {
    private static final FenceLimits AUTOMATIC = new FenceLimits(1 << 20, 128L << 20, 64, true);
    private static final TableLimits MILLION = new TableLimits(1 << 20, 128L << 20);
    private static final TableLimits STORED = new TableLimits(65_536, 2 << 20);

    @TempDir
    Path directory;

    @Test
    void theLimitsOfAllMembersOutlastARestart() throws IOException {
        final LimitsFile first = open(AUTOMATIC);
        first.agreement().onLeader(500_000, 64 << 20);
        first.doWork();

        assertEquals(
                new TableLimits(500_000, 64 << 20), open(AUTOMATIC).agreement().agreed());

        Files.writeString(directory.resolve("limits"), "500000 671");
        assertEquals(MILLION, open(AUTOMATIC).agreement().agreed());
    }

    /** A resize leaves no file, and a majority serves without the other members. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5})
    void aNewDirectoryAdmitsAMillionNamesBeforeEveryMemberHasReported(final int members) {
        final LimitAgreement leader = open(AUTOMATIC, members).agreement();
        for (int follower = 1; follower <= members / 2; follower++) {
            leader.onFollower(follower, MILLION.resources(), MILLION.nameBytes());
        }

        assertEquals(MILLION, leader.agreed());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5})
    void aStoredLimitRisesOnceEveryMemberHasAHigherOne(final int members) throws IOException {
        Files.writeString(directory.resolve("limits"), "65536 2097152\n");
        final LimitAgreement leader = open(AUTOMATIC, members).agreement();
        for (int follower = 1; follower < members; follower++) {
            assertEquals(STORED, leader.agreed());
            leader.onFollower(follower, MILLION.resources(), MILLION.nameBytes());
        }

        assertEquals(MILLION, leader.agreed());
    }

    private LimitsFile open(final FenceLimits limits) {
        return open(limits, 3);
    }

    private LimitsFile open(final FenceLimits limits, final int members) {
        return new LimitsFile(
                GatewayConfig.of("unused", JournalConfig.of(directory.resolve("journal")))
                        .withFences(limits),
                0,
                members);
    }
}
