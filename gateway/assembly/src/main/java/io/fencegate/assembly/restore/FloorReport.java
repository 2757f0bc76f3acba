package io.fencegate.assembly.restore;

import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.registry.StoredJournal;
import io.fencegate.client.connection.address.StatusReport;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.replica.MemberConfig;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The fields of a host's status report that tell a restored cluster from the one before it. Each restore has a token
 * floor of its own, which all members share.
 *
 * <p>Thread-safe.
 */
public final class FloorReport {
    private static final String FLOOR = "floor";
    private static final String RESTORING = "restoring";

    private final Path directory;
    private volatile OptionalLong floor = OptionalLong.empty();

    /** Describes the host that has this data directory. */
    public FloorReport(final Path directory) {
        this.directory = directory;
    }

    /** Adds the fields to a report's process line. */
    public void putInto(final Map<String, String> process) {
        if (Files.exists(directory.resolve(RestoreRequest.NAME))) {
            process.put(RESTORING, "true");
        }
        floor().ifPresent(value -> process.put(FLOOR, Long.toString(value)));
    }

    /** Returns the floor of the host's journal, or empty while it has none that can be read. */
    OptionalLong floor() {
        for (int node = 0; floor.isEmpty() && node < GatewayDirectory.MEMBERS_MAX; node++) {
            final StoredJournal journal =
                    StoredJournal.in(MemberConfig.journalOf(GatewayDirectory.member(directory, node)));
            try {
                if (journal.exists()) {
                    floor = OptionalLong.of(journal.storedFloor());
                }
            } catch (final JournalCorruptException | JournalForeignException | UncheckedIOException leftToTheMember) {
                return floor;
            }
        }
        return floor;
    }

    /** Returns empty if a host has no journal, or runs an earlier release. */
    static OptionalLong floorOf(final StatusReport report) {
        try {
            return OptionalLong.of(Long.parseLong(report.process().getOrDefault(FLOOR, "")));
        } catch (final NumberFormatException none) {
            return OptionalLong.empty();
        }
    }

    /** Returns whether a host was restored, and its cluster has not served yet. */
    static boolean isRestoring(final StatusReport report) {
        return report.process().containsKey(RESTORING);
    }
}
