package io.fencegate.cluster.aeron.files;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.aeron.Aeron;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import io.fencegate.cluster.integrity.CorruptFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The copy is taken while Aeron may be writing the originals. */
class MetadataCopyTest {
    private static final int TERM_LENGTH = 4096;
    private static final int LOG_END = 1 << 30;

    @Test
    void aHalfWrittenVoteIsNotTakenForDamage(@TempDir final Path directory) throws IOException {
        Files.createFile(directory.resolve(RecordingLog.RECORDING_LOG_FILE_NAME));
        try (NodeStateFile votes = new NodeStateFile(directory.toFile(), true, 0)) {
            final MetadataCopy copy = new MetadataCopy(directory, directory);
            votes.updateCandidateTermId(3, 0, 1000);
            copy.update(0);
            votes.updateCandidateTermId(3, 0, 2000);
            copy.update(0);

            votes.updateCandidateTermId(4, 0, 2000);
            assertDoesNotThrow(() -> new MetadataCopy(directory, directory).update(0));

            votes.updateCandidateTermId(5, 0, 2000);
            assertThrows(CorruptFileException.class, () -> new MetadataCopy(directory, directory).update(0));
        }
    }

    @ParameterizedTest
    @CsvSource({"2000, 2000", "1800, 2000", "2000, 2200"})
    void twoVotesInOneMillisecondAreNotTakenForDamage(
            final long beforeReadMs, final long afterReadMs, @TempDir final Path directory) throws IOException {
        Files.createFile(directory.resolve(RecordingLog.RECORDING_LOG_FILE_NAME));
        try (NodeStateFile votes = new NodeStateFile(directory.toFile(), true, 0)) {
            final MetadataCopy copy = new MetadataCopy(directory, directory);
            votes.updateCandidateTermId(4, 0, 2000);
            copy.update(0, LongStream.of(beforeReadMs, afterReadMs).iterator()::nextLong);
            votes.updateCandidateTermId(5, 0, 2000);
            assertDoesNotThrow(() -> new MetadataCopy(directory, directory).update(0, () -> 2100));

            votes.updateCandidateTermId(7, 0, 2000);
            assertThrows(CorruptFileException.class, () -> new MetadataCopy(directory, directory).update(0));
        }
    }

    @Test
    void aVoteFromBeforeTheClockWasSetBackIsCopied(@TempDir final Path directory) throws IOException {
        Files.createFile(directory.resolve(RecordingLog.RECORDING_LOG_FILE_NAME));
        try (NodeStateFile votes = new NodeStateFile(directory.toFile(), true, 0)) {
            votes.updateCandidateTermId(4, 0, 9000);
            new MetadataCopy(directory, directory).update(0, () -> 2000);

            votes.updateCandidateTermId(0, 0, 9000);
            assertThrows(CorruptFileException.class, () -> new MetadataCopy(directory, directory).update(0));
        }
    }

    @Test
    void aTermThatBeginsWhileTheFileIsReadIsNotTakenForDamage(@TempDir final Path directory) throws IOException {
        new NodeStateFile(directory.toFile(), true, 0).close();
        try (RecordingLog terms = new RecordingLog(directory.toFile(), true)) {
            final MetadataCopy copy = new MetadataCopy(directory, directory);
            for (int i = 0; i < 200; i++) {
                final long term = i;
                final CompletableFuture<Void> election =
                        CompletableFuture.runAsync(() -> terms.appendTerm(0, term, term * TERM_LENGTH, 0));
                while (!election.isDone()) {
                    copy.update(LOG_END);
                }
                election.join();
                assertDoesNotThrow(() -> new MetadataCopy(directory, directory).update(LOG_END));
            }
        }
    }

    @Test
    void anEarlierTermMayOnlyEndWhereTheNextBegins(@TempDir final Path directory) throws IOException {
        new NodeStateFile(directory.toFile(), true, 0).close();
        try (RecordingLog terms = new RecordingLog(directory.toFile(), true)) {
            terms.appendTerm(0, 0, 0, 0);
            terms.appendSnapshot(1, 0, 0, 64, 0, 0);
            terms.appendTerm(0, 1, TERM_LENGTH, 0);
            // The copy has the new term, but was read before the old term's end was written.
            terms.commitLogPosition(0, Aeron.NULL_VALUE);
            new MetadataCopy(directory, directory).update(LOG_END);

            terms.commitLogPosition(0, TERM_LENGTH + 64);
            assertThrows(CorruptFileException.class, () -> new MetadataCopy(directory, directory).update(LOG_END));

            terms.commitLogPosition(0, TERM_LENGTH);
            assertDoesNotThrow(() -> new MetadataCopy(directory, directory).update(LOG_END));

            terms.commitLogPosition(0, Aeron.NULL_VALUE);
            assertThrows(CorruptFileException.class, () -> new MetadataCopy(directory, directory).update(LOG_END));
        }
    }
}
