package io.fencegate.assembly.restore;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Passes the TTLs of {@link RestoreInfo} from host to host. One that joins has seen none of the earlier leases, so a
 * restore from it would otherwise wait too briefly.
 *
 * <p>Thread-safe.
 */
public final class TtlHistory {
    /** Held while a thread reads, merges and replaces the file. */
    static final Object LOCK = new Object();

    private TtlHistory() {}

    /** Returns a host's TTLs as lines for {@link #inherit}; none if its file is unusable. */
    public static String of(final Path directory) {
        return String.join("\n", new RestoreInfo(List.of(), stored(directory).ttlsMs(), List.of()).clusterLines());
    }

    /** Adds another host's TTLs to this host's. A host also starts if they cannot be stored. */
    public static void inherit(final Path directory, final String lines) {
        synchronized (LOCK) {
            try {
                final RestoreInfo own = RestoreInfo.read(directory);
                final RestoreInfo merged =
                        own.withTtls(RestoreInfo.parse(lines.lines().toList()).ttlsMs());
                if (!merged.equals(own)) {
                    merged.write(directory);
                }
            } catch (final IOException reportedByTheWriter) {
                // RestoreInfoWriter warns of a file that is damaged or cannot be written.
            }
        }
    }

    static RestoreInfo stored(final Path directory) {
        try {
            return RestoreInfo.read(directory);
        } catch (final IOException reportedByTheWriter) {
            return RestoreInfo.NONE;
        }
    }
}
