package io.fencegate.replica.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.fencegate.core.grant.Partition;
import io.fencegate.journal.Floor;
import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.JournalIdentity;
import io.fencegate.journal.JournalRole;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.RecoveryHandler;
import io.fencegate.transport.link.Sealing;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What member 0 does with the journal that init has prepared. It has no peers, so nothing is contacted. */
class JournalSeedingTest implements RecoveryHandler {
    private static final Peers ALONE =
            new Peers(7, 0, List.of(InetSocketAddress.createUnresolved("localhost", 0)), Sealing.NONE);

    @TempDir
    private Path member;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void thePreparedJournalTakesTheFloorOfTheStart(final boolean wasStartInterrupted) {
        final Path prepared = create("journal.init");
        final long journalId = JournalIdentity.of(prepared).journalId();
        if (wasStartInterrupted) {
            JournalRole.memberOf(ALONE.clusterId()).store(prepared);
        }

        try (Journal journal = open(new Floor(9))) {
            assertEquals(journalId, journal.journalId());
            assertEquals(9, journal.recovered().floor());
        }
    }

    @Test
    void thePreparedJournalIsGoneOnceAnImportedOneServes() {
        final Path prepared = create("journal.init");
        JournalRole.IMPORTED.store(create("journal"));

        open(Floor.NOT_GIVEN).close();
        assertFalse(Files.exists(prepared));
    }

    private Path create(final String name) {
        JournalIdentity.declare(configOf(name), Floor.NOTHING_LOST);
        return member.resolve(name);
    }

    private Journal open(final Floor floor) {
        final JournalSeeding.Start start = new JournalSeeding.Start(floor, Partition.WHOLE, null);
        try (JournalSeeding seeding = new JournalSeeding(configOf("journal"), ALONE, start, notice -> {})) {
            return seeding.open(0, () -> this);
        }
    }

    private JournalConfig configOf(final String name) {
        return new JournalConfig(member.resolve(name), 1 << 20, 0, 64 << 10);
    }

    @Override
    public void onRecovering() {
        // No clients are waiting.
    }

    @Override
    public void onResource(final FenceState resource) {
        throw new AssertionError("the journal is empty");
    }
}
