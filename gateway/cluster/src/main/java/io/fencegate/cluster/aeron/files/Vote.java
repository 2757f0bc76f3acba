package io.fencegate.cluster.aeron.files;

import io.aeron.Aeron;
import io.aeron.cluster.NodeStateFile;
import io.fencegate.cluster.integrity.CorruptFileException;
import io.fencegate.core.grant.Token;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The last vote of a node, from Aeron's {@code node-state.dat}. Immutable. */
record Vote(long term, long position, long timestamp) {
    static final Vote NONE = new Vote(Aeron.NULL_VALUE, Aeron.NULL_VALUE, Aeron.NULL_VALUE);

    private static final int FILE_LENGTH = 1 << 20;

    static Vote read(final Path cluster) throws IOException {
        final Path file = cluster.resolve(NodeStateFile.FILENAME);
        if (!Files.exists(file)) {
            return NONE;
        }
        if (Files.size(file) < FILE_LENGTH) {
            throw new CorruptFileException(file, "truncated");
        }
        final Vote vote;
        try (NodeStateFile state = new NodeStateFile(cluster.toFile(), false, 0)) {
            vote = of(state.candidateTerm());
        } catch (final RuntimeException invalid) {
            throw new CorruptFileException(file, invalid.getMessage());
        }
        if (vote.term < Aeron.NULL_VALUE || vote.term > Token.TERM_MAX) {
            throw new CorruptFileException(file, "invalid term " + vote.term);
        }
        return vote;
    }

    /** Aeron writes the term last, so a new term comes with a new timestamp. */
    boolean canFollow(final Vote earlier) {
        return term == earlier.term || term > earlier.term && timestamp != earlier.timestamp;
    }

    /** A running node may vote between two of the reads. */
    private static Vote of(final NodeStateFile.CandidateTerm last) {
        Vote vote;
        do {
            vote = new Vote(last.candidateTermId(), last.logPosition(), last.timestamp());
        } while (vote.term != last.candidateTermId());
        return vote;
    }
}
