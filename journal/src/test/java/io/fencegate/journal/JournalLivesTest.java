package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Whatever is done to a journal, in any order, each start tells what was synced and every fence, and an audit finds nothing.
 * {@code -Dlives.count=5000} looks for more than the build does, {@code -Dlives.from} begins at another seed.
 */
class JournalLivesTest {
    private static final long COUNT_OF_BUILD = 3;
    private static final long FROM = Long.getLong("lives.from", 4);
    private static final long COUNT = Long.getLong("lives.count", COUNT_OF_BUILD);
    private static final List<String> KINDS = List.of(
            "raise", "write", "batch", "sync", "checkpoint", "retain", "kill", "power", "broken", "cut", "start");

    @TempDir
    Path temporary;

    @Test
    void everyLifeKeepsWhatItPromised() throws Exception {
        final Set<String> happened = new TreeSet<>();
        for (long seed = FROM; seed < FROM + COUNT; seed++) {
            try (RandomJournalRun life = new RandomJournalRun(seed, temporary.resolve("life-" + seed))) {
                happened.addAll(life.live());
            }
        }
        assertTrue(
                COUNT < COUNT_OF_BUILD || happened.containsAll(KINDS), () -> "something never happened: " + happened);
    }
}
