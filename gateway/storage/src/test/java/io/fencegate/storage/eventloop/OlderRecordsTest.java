package io.fencegate.storage.eventloop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.core.fence.RecordRef;
import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.StoredRecords;
import io.fencegate.storage.recovery.FenceRecovery;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionLimits;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Places for records of older segments go round: whoever always wants one more does not keep the others waiting. */
class OlderRecordsTest {
    @TempDir
    Path directory;

    private final OlderRecords older = new OlderRecords();
    private final Session late = session();
    private final Session greedy = session();
    private OffHeapFenceTable fences;
    private Journal journal;
    private StoredRecords stored;

    @BeforeEach
    void start() {
        fences = new OffHeapFenceTable(8, 1024, 1024, 1);
        journal = Journal.open(
                new JournalConfig(directory, 1 << 20, 0, 64 << 10),
                new FenceRecovery(fences, directory.toString(), false, () -> {}));
        stored = journal.openStored();
        assertNull(older.find(greedy, record(1)));
        for (int i = 2; i <= OlderRecords.SLOTS; i++) {
            assertNull(older.find(session(), record(i)));
        }
    }

    @AfterEach
    void stop() {
        stored.close();
        journal.close();
        fences.close();
    }

    private static Session session() {
        return new Session(SessionLimits.DEFAULT, 0);
    }

    /** One that is kept nowhere, and so is looked for in vain. */
    private static RecordRef record(final int position) {
        final RecordRef record = new RecordRef();
        record.set(99, position, 1L << 40);
        return record;
    }

    private int fetch() {
        return older.fetch(stored, damage -> {
            throw damage;
        });
    }

    @Test
    void whoFoundNoPlaceGetsTheNextOne() {
        assertNull(older.find(late, record(100)), "there is no place");
        assertEquals(OlderRecords.SLOTS, fetch());
        assertNull(older.find(late, record(100)), "no answer has left");
        older.find(greedy, record(1)).release(greedy);
        assertNull(older.find(greedy, record(101)), "it was just served");
        assertNull(older.find(late, record(100)));
        assertEquals(1, fetch());
        assertNotNull(older.find(late, record(100)));
    }

    @Test
    void whoTakesNoAnswersKeepsNoPlace() {
        assertNull(older.find(late, record(100)));
        assertEquals(OlderRecords.SLOTS, fetch());
        older.dropClaims(late);
        older.dropClaims(greedy);
        final Session other = session();
        assertNull(older.find(other, record(102)));
        assertEquals(1, fetch());
        assertNotNull(older.find(other, record(102)));
    }
}
