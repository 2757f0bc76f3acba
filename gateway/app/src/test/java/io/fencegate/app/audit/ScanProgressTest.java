package io.fencegate.app.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.assembly.report.Wait;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a long scan shows. */
class ScanProgressTest implements Wait {
    private final List<String> shown = new ArrayList<>();

    @Test
    void itShowsTheShareOfTheRangeAndComesBackAfterRows() {
        final ScanProgress progress = new ScanProgress(message -> {
            shown.add("start " + message);
            return this;
        });
        progress.onRead(100, 150, 300);
        progress.onRead(100, 400, 300);
        progress.erase();
        progress.onRead(100, 7, 0);
        progress.erase();

        assertEquals(
                List.of(
                        "start reading the journal: position=150 done=25%",
                        "reading the journal: position=400 done=100%",
                        "erased",
                        "start reading the journal: position=7 done=0%",
                        "erased"),
                shown);
    }

    @Override
    public void update(final String message) {
        shown.add(message);
    }

    @Override
    public void beginPhase(final String message) {
        update(message);
    }

    @Override
    public void close() {
        shown.add("erased");
    }
}
