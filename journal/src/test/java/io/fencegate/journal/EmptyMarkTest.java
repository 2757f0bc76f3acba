package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.RecoveryHandler;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recovery reports which resources without a record were marked since their last deletion. */
class EmptyMarkTest implements RecoveryHandler {
    private static final List<String> MARKED = List.of("resource-1", "resource-3");

    private final List<String> marked = new ArrayList<>();

    @TempDir
    private Path root;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void marksSurviveRestartsBackupsImportsAndSplits(final boolean isRetained) throws IOException {
        final Path path = root.resolve("journal");
        try (KeptFixture fixture = new KeptFixture(path)) {
            fixture.open().trim(0);
            fixture.open().trim(0).delete();
            final KeptFixture.Resource markedAgain = fixture.open().trim(0).write(1, 1);
            markedAgain.delete();
            markedAgain.trim(0);
            final KeptFixture.Resource deletedAgain = fixture.open();
            deletedAgain.delete();
            deletedAgain.trim(0).delete();
            if (isRetained) {
                fixture.retain();
            }
        }
        assertMarks(path);
        assertMarks(path);

        JournalBackup.run(path, root.resolve("backups"), progress -> {});
        final Path restored = root.resolve("restored");
        JournalRestore.prepare(root.resolve("backups"), JournalFixture.config(restored))
                .run(new Floor(100), progress -> {});
        assertMarks(restored);

        final JournalConfig member = JournalFixture.config(root.resolve("member"));
        JournalImport.run(restored, member, Floor.NOTHING_LOST);
        Journal.resume(member, this).close();
        assertEquals(MARKED, marked);

        final List<JournalConfig> children =
                List.of(JournalFixture.config(root.resolve("a")), JournalFixture.config(root.resolve("b")));
        try (JournalSplit split = JournalSplit.lock(path)) {
            split.write(
                    children,
                    new JournalSplit.Rules(name -> name.endsWith("0") ? 0 : 1, seal -> false),
                    Floor.NOTHING_LOST,
                    step -> {});
        }
        JournalRole.SINGLE.store(root.resolve("b"));
        assertMarks(root.resolve("b"));
    }

    @Test
    void aJournalInWhichAnEarlierReleaseReclaimedAMarkedNameOpens() {
        try (KeptFixture fixture = new KeptFixture(root)) {
            final int handle = fixture.open().trim(0).handle;
            fixture.journal.appender().appendFenceReclaimed(handle, 1);
            fixture.journal.fenceLog().appendReclaim(handle, 1);
            new JournalFixture().raise(fixture.journal, handle, "successor", 2);
        }
        Journal.open(JournalFixture.config(root), this).close();

        assertEquals(List.of(), marked);
        assertNull(JournalVerifier.verify(root).violation());
    }

    private void assertMarks(final Path path) {
        Journal.open(JournalFixture.config(path), this).close();
        assertEquals(MARKED, marked);
        assertNull(JournalVerifier.verify(path).violation());
    }

    @Override
    public void onRecovering() {
        marked.clear();
    }

    @Override
    public void onResource(final FenceState resource) {
        if (resource.isMarkedEmpty()) {
            marked.add(resource.nameText());
        }
    }
}
