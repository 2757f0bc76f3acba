package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which appends the event loop notices. */
class FollowedHandlesTest {
    @Test
    void onlyWritesOfAFollowedHandleAreNoticed(@TempDir final Path path) {
        final JournalFixture fixture = new JournalFixture();
        try (Journal journal = Journal.open(JournalFixture.config(path), fixture)) {
            final FollowedHandles followed = journal.followed();
            fixture.raise(journal, 0, "orders", 7);
            fixture.raise(journal, 1, "ledger", 8);
            followed.add(1);
            followed.add(Long.SIZE);
            fixture.write(journal, 0, 7, 1, "other");
            assertEquals(0, followed.position());

            fixture.write(journal, 1, 8, 1, "followed");
            final long position = journal.position();
            assertEquals(position, followed.position());

            followed.remove(1);
            fixture.write(journal, 1, 8, 2, "no longer followed");
            assertEquals(position, followed.position());
        }
    }
}
