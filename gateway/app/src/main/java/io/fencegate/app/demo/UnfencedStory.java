package io.fencegate.app.demo;

import io.fencegate.app.process.Actor;
import io.fencegate.app.process.Facts;
import io.fencegate.app.process.Role;
import io.fencegate.app.process.Stage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The demo without fencing: the leases are granted correctly, and the file is still corrupted.
 *
 * <p>Not thread-safe.
 */
final class UnfencedStory {
    private final Stage stage;
    private final Timeline timeline;

    UnfencedStory(final Stage stage, final Timeline timeline) {
        this.stage = stage;
        this.timeline = timeline;
    }

    void play() {
        timeline.title("The same two clients and lock service, but with storage that does not check tokens.");
        final Role sequencer = stage.startRole("sequencer", "sequencer");
        final Role driver = stage.startRole("driver", "driver");
        final Path file = stage.directory().resolve(Cast.RESOURCE + ".txt");
        final Actor storage = stage.startActor("storage", NaiveStorage.class, file.toString());
        timeline.tell("storage", "file server started, pid=" + storage.process().pid() + "; it accepts every write");

        final Cast cast = new Cast(stage, timeline, sequencer, driver);
        cast.enter(storage.ready().text("port"));
        cast.firstHolder();
        cast.secondHolder();
        final Facts late = cast.firstHolderWakes();
        timeline.tell("storage", "accepts A's late write at offset " + late.text("offset"));

        timeline.gap();
        timeline.tell("file", "now contains:");
        final List<String> lines = lines(file);
        timeline.show(lines);
        final List<String> lost = cast.acknowledged().stream()
                .filter(line -> !lines.contains(line))
                .toList();
        timeline.tell("file", "acknowledged but lost: " + lost);
        timeline.gap();
        timeline.check(
                "the file is corrupt: A's late write overwrote an acknowledged line from B",
                late.word().equals("accepted") && lost.equals(List.of("line 1 by B")));
    }

    private static List<String> lines(final Path file) {
        try {
            return Files.readAllLines(file).stream().map(String::stripTrailing).toList();
        } catch (final IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
