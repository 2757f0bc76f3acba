package io.fencegate.journal.chain;

import io.fencegate.codecs.internal.SyncedFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Where a journal has its hash chain.
 *
 * <pre>
 *   chain.nodes     nodes up to the last record that was hashed; can be rebuilt
 *   chain.removed   nodes up to the start of history, which take the place of the removed records
 *   chain.last      the gateway's latest checkpoint, as text
 * </pre>
 *
 * @param journal the journal's directory
 */
public record ChainFiles(Path journal) {
    /** A regular expression for the names of the files that a copy of the journal needs. */
    public static final String NAMES = "chain\\.(nodes|removed)";

    private static final int CHECKPOINT_LENGTH_MAX = 128;

    public Path nodes() {
        return journal.resolve("chain.nodes");
    }

    public Path removed() {
        return journal.resolve("chain.removed");
    }

    /** Returns the files that a copy of the journal needs, whether or not they exist. */
    public List<Path> copied() {
        return List.of(nodes(), removed());
    }

    /** Stores the gateway's latest checkpoint. */
    public void publish(final ChainCheckpoint checkpoint) throws IOException {
        SyncedFile.replace(last(), checkpoint + "\n");
    }

    /** Returns the gateway's latest checkpoint, unless it has none or this user cannot read it. */
    public Optional<ChainCheckpoint> published() {
        try (InputStream in = Files.newInputStream(last())) {
            return ChainCheckpoint.parse(
                    new String(in.readNBytes(CHECKPOINT_LENGTH_MAX), StandardCharsets.US_ASCII).strip());
        } catch (final IOException unreadable) {
            return Optional.empty();
        }
    }

    private Path last() {
        return journal.resolve("chain.last");
    }
}
