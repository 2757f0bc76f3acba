package io.fencegate.sequencer;

import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.sequencer.service.RollbackEvidence;
import io.fencegate.sequencer.service.StopListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The log position after which a proof of a rollback counts, in the file {@code cluster/proofs.after}. A replay
 * therefore reports a proof that a crash has kept the node from storing.
 *
 * <p>The file is removed once a proof is stored. A node that starts without it takes the end of its log: the operator
 * has dismissed the proofs up to there, or a release that looked for none has logged them.
 *
 * <p>Created before the service starts, and then used on its thread.
 */
final class ProofMark {
    private static final String FILE_NAME = "proofs.after";

    private final Path file;
    private final long position;
    private final long logEnd;
    private boolean hasReported;

    /** Reads the mark of a node whose log ends at {@code logEnd}, and stores it if it is new. */
    ProofMark(final Path cluster, final long logEnd) {
        file = cluster.resolve(FILE_NAME);
        this.logEnd = logEnd;
        try {
            final long stored = Files.exists(file) ? read() : Long.MAX_VALUE;
            // Power loss may have taken the end of a log that is not synced.
            position = Math.min(stored, Math.max(0, logEnd));
            if (position != stored) {
                SyncedFile.replace(file, position + "\n");
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot use a file of the node: file=" + file, e);
        }
    }

    /**
     * Reports the first proof that counts. Evidence that is no proof changes nothing, and a replay dismisses it again.
     *
     * @param logPosition the end of the entry that holds the evidence
     */
    void onEvidence(final long logPosition, final RollbackEvidence evidence, final StopListener listener) {
        if (logPosition <= position || hasReported || !listener.isProof(evidence)) {
            return;
        }
        hasReported = true;
        try {
            if (listener.onRollback(evidence)) {
                Files.deleteIfExists(file);
                SyncedFile.sync(file.getParent());
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot remove a file of the node: file=" + file, e);
        }
        if (logPosition <= logEnd) {
            listener.onRollbackReplayed();
        }
    }

    /** With a damaged file, every proof counts. */
    private long read() throws IOException {
        final String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        return text.matches("\\d{1,18}\n") ? Long.parseLong(text.strip()) : 0;
    }
}
