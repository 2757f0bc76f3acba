package io.fencegate.verification.flips;

import io.fencegate.codecs.internal.FileTree;
import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalVerifier;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

/**
 * Audits, reads and opens a damaged journal, and checks that each of these handles the damage correctly. One thread.
 */
final class DamageChecker {
    private final Path directory;
    private final ByteArrayOutputStream stderr;
    private final long synced;
    private final RecordDigests digests;
    private final RecoveredResources recovered = new RecoveredResources();
    private final String lastFile;
    private final int unsyncedOffset;

    /** How a damage was handled. */
    enum Outcome {
        /** The start is refused, with file, position and reason. */
        STOPPED,
        /** The start is refused: this is no journal. */
        FOREIGN,
        /** Only unsynced records are truncated, with a warning. */
        CUT,
        /** A checkpoint covers the damaged part, so the start succeeds. An audit reports the damage. */
        AUDITED,
        /** Everything is there. */
        HARMLESS
    }

    /** The damage was handled incorrectly. */
    static final class BrokenException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        BrokenException(final String words, final Throwable cause) {
            super(words, cause);
        }
    }

    /**
     * Reads the intact journal, as the reference.
     *
     * @param directory for copies
     * @param whole journal without a damage
     * @param synced position up to which it was synced
     * @param stderr what the journal says on standard error
     */
    DamageChecker(
            final Path directory, final DirectoryImage whole, final long synced, final ByteArrayOutputStream stderr)
            throws IOException {
        this.synced = synced;
        this.stderr = stderr;
        this.directory = directory;
        final Path copy = directory.resolve("whole");
        whole.write(copy);
        digests = RecordDigests.of(copy, Long.MAX_VALUE);
        try (Journal journal = SampleJournal.open(copy, recovered)) {
            check(journal.recovered().position() == digests.size(), "the journal is damaged before anything was done");
        }
        final byte[] mark = SampleJournal.UNSYNCED.getBytes(StandardCharsets.US_ASCII);
        String file = null;
        int offset = 0;
        for (final Map.Entry<String, DirectoryImage.Content> entry :
                whole.files().entrySet()) {
            final int found = new String(entry.getValue().bytes(), StandardCharsets.ISO_8859_1)
                    .indexOf(new String(mark, StandardCharsets.ISO_8859_1));
            if (found >= 0) {
                file = entry.getKey();
                offset = found;
            }
        }
        lastFile = file;
        unsyncedOffset = offset;
    }

    /** Checks a damaged copy, and throws {@link BrokenException} if it is handled incorrectly. */
    Outcome classify(final Damage damage) throws IOException {
        final Path copy = directory.resolve("damaged");
        damage.folder().write(copy);
        try {
            return classify(copy, damage);
        } catch (final BrokenException broken) {
            throw broken;
        } catch (final RuntimeException | Error crash) {
            throw new BrokenException("no verdict but a crash: " + crash, crash);
        } finally {
            FileTree.tryDelete(copy);
        }
    }

    /** Damage that reaches no record which was synced. */
    private boolean isLeftByPowerLoss(final Damage damage) {
        return damage.file().equals(lastFile)
                && damage.kind() != Damage.Kind.MISSING
                && damage.offset() >= unsyncedOffset;
    }

    private Outcome classify(final Path copy, final Damage damage) {
        final boolean isLeftByPowerLoss = isLeftByPowerLoss(damage);
        final boolean isIntact = audit(copy);
        stderr.reset();
        final RecoveredResources started = new RecoveredResources();
        try (Journal journal = SampleJournal.open(copy, started)) {
            final long position = journal.recovered().position();
            check(
                    RecordDigests.of(copy, journal.generation()).isBeginningOf(digests),
                    "after a start a reader gets altered records");
            check(started.isWhatIsLeftOf(recovered, position), "a start recalls what never was");
            if (position == digests.size()) {
                return isIntact ? Outcome.HARMLESS : Outcome.AUDITED;
            }
            check(
                    journal.recovered().cut() != null || isLeftByPowerLoss && damage.isToTheEnd(),
                    "records vanished without a word: positionLast=" + position);
            check(position >= synced, "what was synced was cut: positionLast=" + position);
            check(journal.recovered().cut() == null || stderr.size() > 0, "it was cut in silence");
            return Outcome.CUT;
        } catch (final JournalCorruptException stopped) {
            check(!isIntact, "stops a start, but an audit calls it intact: " + stopped.getMessage());
            check(!isLeftByPowerLoss, "power loss explains it, but the start is refused: " + stopped.getMessage());
            check(
                    damage.kind() != Damage.Kind.FLIPPED || stopped.file().endsWith(damage.file()),
                    "another file is named: " + stopped.getMessage());
            return Outcome.STOPPED;
        } catch (final JournalForeignException foreign) {
            check(!isLeftByPowerLoss, "power loss explains it, but the start is refused: " + foreign.getMessage());
            return Outcome.FOREIGN;
        }
    }

    private boolean audit(final Path copy) {
        try {
            final boolean isIntact = JournalVerifier.verify(copy).isIntact();
            check(RecordDigests.of(copy, Long.MAX_VALUE).isBeginningOf(digests), "a reader gets altered records");
            return isIntact;
        } catch (final JournalForeignException foreign) {
            return false;
        }
    }

    private static void check(final boolean isSo, final String otherwise) {
        if (!isSo) {
            throw new BrokenException(otherwise, null);
        }
    }
}
