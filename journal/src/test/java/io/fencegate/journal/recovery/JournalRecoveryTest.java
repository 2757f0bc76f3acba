package io.fencegate.journal.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The rules of recovery, driven by journals and fence logs in memory. */
class JournalRecoveryTest {
    private final FenceLedger ledger = new FenceLedger(42);
    private final MemoryJournal journal = new MemoryJournal();
    private final MemoryFenceLog fenceLog = new MemoryFenceLog();
    private long syncedPosition;

    /** Positions: 1 start, 2 fence, 3 to 6 writes 1 to 4. */
    private void oneGeneration() {
        journal.start(1).fence(0, "orders", 10);
        for (int sequence = 1; sequence <= 4; sequence++) {
            journal.write(0, 10, sequence);
        }
        fenceLog.generation(1).fence(0, "orders", 10).synced();
    }

    private RecoveryPlan recover() {
        return JournalRecovery.recover(fenceLog, journal, MemoryJournal.JOURNAL_ID, syncedPosition, ledger);
    }

    @AfterEach
    void giveMemoryBack() {
        ledger.close();
    }

    private List<String> resources() {
        final List<String> resources = new ArrayList<>();
        for (int handle = 0; handle < ledger.size(); handle++) {
            final FenceState resource = ledger.read(handle, new FenceState());
            resources.add(resource.nameText() + " " + resource.token() + " last=" + resource.lastToken() + "/"
                    + resource.lastSequence() + " at " + resource.lastGeneration() + "/" + resource.lastPosition());
        }
        return resources;
    }

    private JournalCorruptException refuses() {
        return assertThrows(JournalCorruptException.class, this::recover);
    }

    @Test
    void findsFencesAndLastRecords() {
        oneGeneration();
        journal.start(2).fence(1, "stock", 11).fence(0, "orders", 12).write(0, 12, 1);
        fenceLog.generation(2).fence(1, "stock", 11).fence(0, "orders", 12).synced();
        final RecoveryPlan plan = recover();
        assertEquals(List.of("orders 12 last=12/1 at 2/10", "stock 11 last=0/0 at 0/0"), resources());
        assertEquals(10, plan.position());
        assertEquals(journal.at(10).crc, plan.end().crc());
        assertEquals(3, plan.generationNext());
        assertNull(plan.cut());
        assertEquals(0, plan.unjournaled());
    }

    @Test
    void anEmptyJournalIsRecoveredToNothing() {
        fenceLog.generation(1).synced();
        final RecoveryPlan plan = recover();
        assertEquals(0, plan.position());
        assertEquals(2, plan.generationNext());
    }

    @Test
    void damageAboveTheSyncedPositionIsCut() {
        oneGeneration();
        syncedPosition = 3;
        journal.at(5).flipped = true;
        final RecoveryPlan plan = recover();
        assertEquals(4, plan.position());
        assertEquals(5, plan.cut().position());
        assertEquals(1, plan.cut().salvaged());
        assertTrue(
                plan.cut().reason().startsWith("checksum mismatch"), plan.cut().reason());
    }

    @Test
    void damageAtTheSyncedPositionIsCorruption() {
        oneGeneration();
        syncedPosition = 5;
        journal.at(5).flipped = true;
        final JournalCorruptException e = refuses();
        assertEquals(5, e.position());
        assertEquals("memory/gen-1", e.file());
        assertTrue(e.reason().startsWith("checksum mismatch"), e.reason());
    }

    @Test
    void aSyncedPositionInARecordBehindTheDamageCounts() {
        oneGeneration();
        journal.at(4).flipped = true;
        journal.at(6).syncedPosition = 4;
        assertEquals(4, refuses().position());
    }

    @Test
    void recordsBehindAHoleAreCutOrCorruption() {
        oneGeneration();
        journal.hole(1, 3);
        final RecoveryPlan plan = recover();
        assertEquals(3, plan.position());
        assertEquals(4, plan.cut().position());
        assertEquals(3, plan.cut().salvaged());
    }

    @Test
    void aHoleBelowTheSyncedPositionIsCorruption() {
        oneGeneration();
        journal.hole(1, 3);
        syncedPosition = 4;
        assertEquals(4, refuses().position());
    }

    @Test
    void aMissingRecordBreaksThePositions() {
        oneGeneration();
        syncedPosition = 6;
        journal.generations.get(1L).remove(3);
        final JournalCorruptException e = refuses();
        assertEquals(4, e.position());
        assertTrue(e.reason().startsWith("positions are not contiguous: position=5 expected=4"), e.reason());
    }

    @Test
    void reorderedRecordsBreakThePositions() {
        oneGeneration();
        syncedPosition = 6;
        final List<MemoryJournal.Rec> recs = journal.generations.get(1L);
        recs.add(4, recs.remove(3));
        assertEquals(4, refuses().position());
    }

    @Test
    void aRecordOfAnotherHistoryBreaksTheChain() {
        oneGeneration();
        syncedPosition = 6;
        journal.at(4).previousCrc++;
        assertTrue(refuses().reason().startsWith("checksum chain is broken"));
    }

    @Test
    void aJournalThatEndsBelowTheSyncedPositionIsCorrupt() {
        oneGeneration();
        syncedPosition = 7;
        final JournalCorruptException e = refuses();
        assertEquals(7, e.position());
        assertTrue(e.reason().startsWith("journal ends below the synced position"), e.reason());
    }

    @Test
    void aMissingGenerationIsCorruption() {
        oneGeneration();
        journal.start(2).start(3);
        fenceLog.generation(3).synced();
        journal.generations.remove(2L);
        assertEquals(7, refuses().position());
    }

    @Test
    void whatWasCutStaysCut() {
        oneGeneration();
        journal.at(5).flipped = true;
        journal.restartBehind(4, 2).write(0, 10, 3);
        fenceLog.generation(2).synced();
        final RecoveryPlan plan = recover();
        assertEquals(6, plan.position());
        assertNull(plan.cut());
        assertEquals(List.of("orders 10 last=10/3 at 2/6"), resources());
    }

    @Test
    void laterDamageBelowATakeOverIsCorruption() {
        oneGeneration();
        journal.start(2);
        fenceLog.generation(2).synced();
        journal.at(4).unreadable = true;
        final JournalCorruptException e = refuses();
        assertEquals(4, e.position());
        assertEquals("memory/gen-1", e.file());
    }

    @Test
    void aGenerationThatDiedBeforeItsFirstRecordIsSkipped() {
        oneGeneration();
        journal.start(2);
        journal.at(7).unreadable = true;
        journal.restartBehind(6, 3);
        fenceLog.generation(3).synced();
        final RecoveryPlan plan = recover();
        assertEquals(7, plan.position());
        assertEquals(3, plan.end().generation());
        assertNull(plan.cut());
    }

    @Test
    void aGenerationOfAnotherJournalIsCorruption() {
        oneGeneration();
        syncedPosition = 6;
        journal.at(1).journalId = 1;
        assertTrue(refuses().reason().startsWith("generation belongs to another journal"));
    }

    @Test
    void aFenceThatFallsBreaksS3() {
        oneGeneration();
        journal.fence(0, "orders", 9);
        final JournalCorruptException e = refuses();
        assertEquals(7, e.position());
        assertTrue(e.reason().startsWith("S3 is violated"), e.reason());
    }

    @Test
    void aWriteUnderAnotherTokenThanTheFenceBreaksS3() {
        oneGeneration();
        journal.fence(0, "orders", 20).write(0, 10, 5);
        assertTrue(refuses().reason().startsWith("S3 is violated"));
    }

    @Test
    void aSequenceThatRepeatsOrSkipsBreaksS4() {
        oneGeneration();
        journal.write(0, 10, 4);
        assertTrue(refuses().reason().startsWith("S4 is violated"));
    }

    @Test
    void fencesKnownOnlyToTheFenceLogAreBroughtIntoTheJournal() {
        oneGeneration();
        fenceLog.fence(1, "stock", 11).fence(0, "orders", 15).synced();
        assertEquals(2, recover().unjournaled());
        assertEquals(List.of("orders 15 last=10/4 at 1/6", "stock 11 last=0/0 at 0/0"), resources());
        assertFalse(ledger.read(0, new FenceState()).isJournaled());
    }

    @Test
    void fencesKnownOnlyToTheJournalAreKept() {
        oneGeneration();
        journal.fence(0, "orders", 15).fence(1, "stock", 16);
        assertEquals(0, recover().unjournaled());
        assertEquals(List.of("orders 15 last=10/4 at 1/6", "stock 16 last=0/0 at 0/0"), resources());
    }

    @Test
    void twoNamesForOneHandleContradictEachOther() {
        oneGeneration();
        fenceLog.entries.get(0).name = "stock";
        final JournalCorruptException e = refuses();
        assertEquals(2, e.position());
        assertTrue(e.reason().startsWith("one handle has two names"), e.reason());
    }

    @Test
    void twoGrantsWithOneTokenContradictEachOther() {
        oneGeneration();
        fenceLog.entries.get(0).clientId++;
        assertTrue(refuses().reason().contains("one token has two grants"));
    }

    @Test
    void aFenceLogThatWentBackIsCorruption() {
        oneGeneration();
        journal.start(2);
        assertTrue(refuses().reason().startsWith("fence log is older than the journal"));
    }

    @Test
    void aTornTailOfTheFenceLogIsDropped() {
        oneGeneration();
        fenceLog.fence(0, "orders", 30).entries.get(1).flipped = true;
        assertEquals("offset=1100 reason: flipped", recover().torn());
        assertEquals(List.of("orders 10 last=10/4 at 1/6"), resources());
    }

    @Test
    void severalEntriesThatWereNeverSyncedMayBeTorn() {
        oneGeneration();
        fenceLog.fence(0, "orders", 30).fence(0, "orders", 31).entries.get(1).flipped = true;
        assertNotNull(recover().torn());
        assertEquals(List.of("orders 10 last=10/4 at 1/6"), resources());
    }

    @Test
    void aDamagedEntryThatWasSyncedIsCorruption() {
        oneGeneration();
        fenceLog.entries.get(0).flipped = true;
        final JournalCorruptException e = refuses();
        assertEquals("memory/fence.log", e.file());
        assertEquals(1000, e.position());
    }

    @Test
    void aSyncedOffsetInALaterEntryCounts() {
        oneGeneration();
        fenceLog.syncedOffset = MemoryFenceLog.BEGIN;
        fenceLog.fence(0, "orders", 30).entries.get(1).syncedOffset = 1100;
        fenceLog.entries.get(0).flipped = true;
        assertEquals(1000, refuses().position());
    }

    @Test
    void aMissingSyncedEntryIsCorruption() {
        oneGeneration();
        fenceLog.entries.remove(0);
        assertTrue(refuses().reason().startsWith("fence log ends below the synced offset"));
    }

    @Test
    void theFloorIsTheHighestThatAnybodyKnows() {
        oneGeneration();
        journal.start(2).floor(12);
        fenceLog.generation(2);
        final RecoveryPlan plan = recover();
        assertEquals(12, plan.end().floor());
        assertEquals(12, plan.raisedTo(11).end().floor());
        assertEquals(15, plan.raisedTo(15).end().floor());
    }

    @Test
    void aWriteBelowTheFloorIsCorruption() {
        oneGeneration();
        journal.start(2).floor(12).write(0, 10, 5);
        fenceLog.generation(2);
        assertTrue(refuses().reason().startsWith("S3 is violated, a write is below the token floor"));
    }

    @Test
    void aFloorThatFallsIsCorruption() {
        oneGeneration();
        fenceLog.generation(2).floor(12);
        journal.start(2).floor(11);
        assertTrue(refuses().reason().startsWith("S3 is violated, the token floor decreases"));
    }

    @Test
    void anEntryInAnothersPlaceIsCorruption() {
        oneGeneration();
        fenceLog.entries.get(0).fileOffset += 8;
        assertTrue(refuses().reason().startsWith("entry is at the wrong offset"));
    }

    /** The checkpoint tells of positions 1 to 4. */
    private void checkpointBehindTheSecondWrite() {
        oneGeneration();
        fenceLog.upTo(journal.at(4), 1).entries.clear();
        fenceLog.synced().resources.add(new MemoryFenceLog.Resource("orders", 10, true, 10, 2));
    }

    @Test
    void onlyWhatStandsBehindTheCheckpointIsReplayed() {
        checkpointBehindTheSecondWrite();
        journal.at(3).flipped = true;
        final RecoveryPlan plan = recover();
        assertEquals(2, plan.records());
        assertEquals(6, plan.position());
        assertEquals(List.of("orders 10 last=10/4 at 1/6"), resources());
    }

    @Test
    void aCheckpointBeyondTheJournalsEndIsImpossible() {
        checkpointBehindTheSecondWrite();
        journal.generations.get(1L).subList(3, 6).clear();
        final JournalCorruptException e = refuses();
        assertEquals(4, e.position());
        assertTrue(e.reason().startsWith("checkpoint is past the end of the journal"), e.reason());
    }

    @Test
    void aCheckpointOfAnotherHistoryIsImpossible() {
        checkpointBehindTheSecondWrite();
        journal.at(4).crc++;
        assertEquals(4, refuses().position());
    }

    @Test
    void theNextRecordVouchesForADamagedOneAtTheCheckpointsEnd() {
        checkpointBehindTheSecondWrite();
        journal.at(4).flipped = true;
        final RecoveryPlan plan = recover();
        assertEquals(4, plan.passed().position());
        assertEquals(6, plan.position());
        assertNull(plan.cut());
    }

    @Test
    void withoutANextRecordDamageAtTheCheckpointsEndIsCorruption() {
        checkpointBehindTheSecondWrite();
        journal.at(4).flipped = true;
        journal.generations.get(1L).subList(4, 6).clear();
        final JournalCorruptException e = refuses();
        assertEquals(4, e.position());
        assertTrue(e.reason().startsWith("checksum mismatch"), e.reason());
    }

    @Test
    void whatACutHasLeftBehindItsCheckpointIsVoid() {
        checkpointBehindTheSecondWrite();
        journal.start(2).write(0, 10, 5);
        fenceLog.generation(3);
        final RecoveryPlan plan = recover();
        assertEquals(4, plan.position());
        assertEquals(4, plan.generationNext());
        assertNull(plan.cut());
    }

    @Test
    void aCheckpointThatLacksAResourceIsCorruption() {
        checkpointBehindTheSecondWrite();
        fenceLog.resourcesMissing = 1;
        assertTrue(refuses().reason().startsWith("checkpoint is damaged"));
    }

    @Test
    void behindTheEndOfAGenerationOnlyTheNextOneIsRead() {
        checkpointBehindTheSecondWrite();
        fenceLog.generation(2);
        journal.restartBehind(4, 2).write(0, 10, 3);
        assertEquals(2, recover().records());
        assertEquals(List.of("orders 10 last=10/3 at 2/6"), resources());
    }

    @Test
    void aFenceThatOnlyTheFenceLogKnewAtTheCheckpointIsJournaledBehindIt() {
        journal.start(1).start(2).fence(0, "orders", 10).write(0, 10, 1);
        fenceLog.generation(2)
                .upTo(journal.at(1), 1)
                .resources
                .add(new MemoryFenceLog.Resource("orders", 10, false, 0, 0));
        assertEquals(0, recover().unjournaled());
        assertEquals(List.of("orders 10 last=10/1 at 2/4"), resources());
    }
}
