package io.fencegate.assembly.init;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.output.CommandException;
import io.fencegate.assembly.output.ExitCode;
import io.fencegate.assembly.registry.Site;
import io.fencegate.cluster.LateAdvice;
import io.fencegate.cluster.membership.DirectoryState;
import io.fencegate.cluster.membership.Membership;
import io.fencegate.journal.disk.JournalDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;

/**
 * The operator's request for a new cluster, which is the file {@code create.requested} in the data directory of the first
 * host. Without it that host lets no sequencer form, and creates no journal. A cluster needs all its hosts to form, so
 * empty directories never pass for a new one.
 *
 * <p>Thread-safe.
 */
public final class Creation {
    private static final String NAME = "create.requested";
    private static final String NO_LOG =
            "has a gateway's data but no sequencer log, which it copies from the other hosts";
    private static final String REBUILD_ADVICE =
            ". Start them. If a majority has lost theirs, see \"Restore a cluster\" in"
                    + " docs/operate/recovery.md, and run fencegate server restore";

    private final Configuration configuration;
    private final Path directory;
    private final int node;
    private final LateAdvice wait = new LateAdvice();

    /** Refers to the request in a host's data directory, without reading it. Only that of host 0 counts. */
    public Creation(final Configuration configuration, final Path directory, final int node) {
        this.node = node;
        this.configuration = configuration;
        this.directory = directory;
    }

    /**
     * Stores the request. The host's server may be running.
     *
     * @throws CommandException REFUSED if the host belongs to a cluster; USAGE if the directory is unusable
     */
    public void request() {
        site().requireValid();
        if (isMember()) {
            throw new CommandException(
                    ExitCode.REFUSED,
                    "this host already belongs to a cluster: dir=" + directory + "; a cluster is created only once");
        }
        if (lacksGrantDelay()) {
            throw new CommandException(ExitCode.REFUSED, "this host " + NO_LOG + REBUILD_ADVICE);
        }
        try {
            new JournalDirectory(directory).make();
        } catch (final IOException unusable) {
            throw DataDirectory.unusable(directory, unusable);
        }
        DataDirectory.mark(directory, NAME);
    }

    /** Returns whether the host's sequencer node has the log of a cluster. */
    public boolean isMember() {
        final Membership membership = Membership.read(
                DataDirectory.sequencer(directory).resolve("node" + node).resolve("cluster"));
        return membership != null && membership.state() != DirectoryState.EMPTY;
    }

    /** Returns why no new sequencer may form now, as the end of a sentence about the node, or an empty string. */
    public String obstacle() {
        if (lacksGrantDelay()) {
            return wait.appendTo(NO_LOG, REBUILD_ADVICE);
        }
        return node != 0 || isRequested()
                ? ""
                : wait.appendTo(
                        "has no log yet, and is looking for the other hosts. If this cluster is new, run fencegate server"
                                + " create on this host, with the same options",
                        ". Otherwise start the other hosts, and check that the volumes are mounted. If a majority has"
                                + " lost its data, see \"Restore a cluster\" in docs/operate/recovery.md");
    }

    /** Returns whether the host is to create the journal of a gateway that is known to be new. */
    public boolean createsJournal() {
        return node == 0 && isRequested() && !hasServed();
    }

    /** Removes the request, once the host belongs to a cluster. */
    public void complete() {
        try {
            if (Files.deleteIfExists(directory.resolve(NAME))) {
                JournalDirectory.sync(directory);
            }
        } catch (final IOException unusable) {
            throw DataDirectory.unusable(directory, unusable);
        }
    }

    private boolean isRequested() {
        return Files.exists(directory.resolve(NAME));
    }

    private boolean hasServed() {
        return DataDirectory.hadJournal(directory) || Files.exists(site().journal());
    }

    /** Holders of the lost sequencer may still work, so a new one must not grant their locks at once. */
    private boolean lacksGrantDelay() {
        return hasServed() && configuration.get(Settings.SEQUENCER_GRANT_DELAY) == 0;
    }

    private Site site() {
        return new Site(configuration, directory, OptionalInt.of(node));
    }
}
