package io.fencegate.verification.story.real;

import io.fencegate.verification.TestForm;
import io.fencegate.verification.story.Checked;
import io.fencegate.verification.story.StageKind;
import io.fencegate.verification.story.Stories;
import io.fencegate.verification.story.Story;
import io.fencegate.verification.story.StoryPlayer;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Every story that a running system can play, played by one. */
@Tag("system")
final class RealStoryTest {
    @TempDir
    private static Path directory;

    private static RealWorld world;

    @BeforeAll
    static void start() {
        world = new RealWorld(directory);
    }

    @AfterAll
    static void stop() {
        CloseHelper.close(world);
    }

    @TestFactory
    Stream<DynamicTest> theSystemKeepsTheStory() {
        return TestForm.sample(Stories.on(StageKind.REAL), 0, 6).stream()
                .map(story -> DynamicTest.dynamicTest(story.name(), () -> play(story, GatewayWay.ipc())));
    }

    /** What a gateway's verdicts depend on is no way that requests take. */
    @TestFactory
    Stream<DynamicTest> andKeepsItAlikeOverUdp() {
        return TestForm.sample(Stories.on(StageKind.REAL), 3, 6).stream()
                .map(story -> DynamicTest.dynamicTest(story.name(), () -> play(story, GatewayWay.udp())));
    }

    private static void play(final Story story, final GatewayWay way) {
        try (RealStage stage = new RealStage(world, story, way)) {
            Checked.check(StoryPlayer.play(story, StageKind.REAL, stage));
        }
    }
}
