package io.fencegate.assembly.role;

import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.start.BootstrapFacts;
import io.fencegate.assembly.start.StartRules;
import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.journal.disk.JournalDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The operator's request for a new sequencer, from {@code server create}. It is the file
 * {@code create.requested} in the data directory of node 0. A sequencer needs all its nodes to form, so empty directories
 * never pass for a new one. For a sequencer without {@code fencegate server}, a grant delay takes the place of the request.
 *
 * <p>Thread-safe.
 *
 * @param directory the data directory
 */
public record Creation(Path directory) {
    private static final String REQUEST = "create.requested";

    /** {@code up} needs no request for its first sequencer, and leaves this file in the data directory. */
    private static final String BEGUN = "sequencer.begun";

    /**
     * Stores the request. The node may be running.
     *
     * @throws AssemblyException REFUSED if the directory has a sequencer; INVALID if it is unusable
     */
    public void request() {
        if (hasLog()) {
            throw new AssemblyException(
                    FailureKind.REFUSED,
                    "this directory already has a sequencer: dir=" + directory + "; a sequencer is created only once");
        }
        DataDirectory.requireNoBackup(directory);
        try {
            new JournalDirectory(directory).make();
        } catch (final IOException unusable) {
            throw DataDirectory.unusable(directory, unusable);
        }
        DataDirectory.mark(directory, REQUEST);
    }

    /** Returns whether the request is stored. */
    public boolean isRequested() {
        return Files.exists(directory.resolve(REQUEST));
    }

    /** Returns whether any node in the directory has a log. */
    public boolean hasLog() {
        return NodeGuard.nodesIn(DataDirectory.sequencer(directory)).stream().anyMatch(NodeGuard::hasLog);
    }

    /** Returns why no new sequencer may form now, as the end of a sentence about node 0, or an empty string. */
    public String obstacle(final Plan plan) {
        final boolean isFirstOfUp = plan.preset().isWholeDeployment() && Files.notExists(directory.resolve(BEGUN));
        final BootstrapFacts facts = new BootstrapFacts(
                BootstrapFacts.Kind.SEQUENCER,
                plan.node().orElse(0) == 0,
                isFirstOfUp || isRequested(),
                plan.configuration().get(Settings.SEQUENCER_GRANT_DELAY) > 0,
                false);
        if (StartRules.decide(facts) == BootstrapFacts.Decision.ALLOW) {
            return "";
        }
        return "has no log. If this sequencer is new, run: fencegate server create --dir " + directory
                + ". Otherwise check that its volume is mounted, and start any other nodes. If the log is lost, holders"
                + " may still work: see \"Rebuild the sequencer\" in docs/reference/role-procedures.md";
    }

    /** Like {@link #complete()}, and records that {@code up} has had its first sequencer. */
    public void complete(final Plan plan) {
        if (plan.preset().isWholeDeployment()) {
            DataDirectory.mark(directory, BEGUN);
        }
        complete();
    }

    /** Removes the request, once the sequencer has formed. */
    public void complete() {
        try {
            if (Files.deleteIfExists(directory.resolve(REQUEST))) {
                SyncedFile.sync(directory);
            }
        } catch (final IOException unusable) {
            throw DataDirectory.unusable(directory, unusable);
        }
    }
}
