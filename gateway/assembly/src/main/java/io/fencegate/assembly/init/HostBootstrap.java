package io.fencegate.assembly.init;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.registry.Site;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.restore.RestoreRequest;
import io.fencegate.assembly.role.Creation;
import io.fencegate.assembly.role.Sequencers;
import io.fencegate.assembly.start.BootstrapFacts;
import io.fencegate.assembly.start.BootstrapFacts.Kind;
import io.fencegate.assembly.start.StartRules;
import io.fencegate.cluster.LateAdvice;
import io.fencegate.cluster.membership.DirectoryState;
import io.fencegate.cluster.membership.Membership;
import io.fencegate.sequencer.bootstrap.BootstrapPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;

/**
 * Says when a host of {@code fencegate server} lets a new cluster form. The first host needs the operator's
 * {@link Creation} request, without which it also creates no journal. A {@link RestoreRequest} on any host takes its place.
 *
 * <p>Thread-safe.
 */
public final class HostBootstrap implements BootstrapPolicy {
    private static final String NO_LOG =
            "has a gateway's data but no sequencer log, which it copies from the other hosts";
    private static final String REBUILD_ADVICE =
            ". Start them. If a majority has lost theirs, see \"Restore a cluster\" in"
                    + " docs/operate/recovery.md: run fencegate server restore. A cluster that was never resized"
                    + " can set sequencer.grant.delay instead";
    private static final long UNKNOWN = Long.MIN_VALUE;

    private final Configuration configuration;
    private final Path directory;
    private final int node;
    private final LateAdvice wait = new LateAdvice();
    private final Creation creation;
    private final RestoreRequest restore;
    private volatile long ownDelayMs;
    private volatile long delayOfAllMs = UNKNOWN;

    /** Refers to the requests in a host's data directory. Only host 0 may ask for an empty cluster. */
    public HostBootstrap(final Configuration configuration, final Path directory, final int node) {
        this.node = node;
        this.configuration = configuration;
        this.directory = directory;
        creation = new Creation(directory);
        restore = new RestoreRequest(site());
        ownDelayMs = restore.delayMs(this::isMember);
    }

    /**
     * Stores the request. The host's server may be running.
     *
     * @throws AssemblyException REFUSED if the host belongs to a cluster; INVALID if the directory is unusable
     */
    public void request() {
        site().requireValid();
        if (restore.hasBegun()) {
            throw new AssemblyException(
                    FailureKind.REFUSED,
                    "this host is being restored: dir=" + directory
                            + "; server restore takes the place of server create");
        }
        if (isMember()) {
            throw new AssemblyException(
                    FailureKind.REFUSED,
                    "this host already belongs to a cluster: dir=" + directory + "; a cluster is created only once");
        }
        if (decide() == BootstrapFacts.Decision.REFUSE_LOG_LOST) {
            throw new AssemblyException(FailureKind.REFUSED, "this host " + NO_LOG + REBUILD_ADVICE);
        }
        creation.request();
    }

    /** Returns whether the host's sequencer node has the log of a cluster. */
    public boolean isMember() {
        final Membership membership = Membership.read(
                DataDirectory.sequencer(directory).resolve("node" + node).resolve("cluster"));
        return membership != null && membership.state() != DirectoryState.EMPTY;
    }

    /** Returns why no new sequencer may form now, as the end of a sentence about the node, or an empty string. */
    public String obstacle() {
        return switch (decide()) {
            case ALLOW -> "";
            case REFUSE_DATA_BESIDE_RESTORE ->
                "keeps the restored cluster from forming, because this host has data or was declared new: stop"
                        + " it, move " + directory + " away, and start it again";
            case REFUSE_LOG_LOST -> wait.appendTo(NO_LOG, REBUILD_ADVICE);
            case REFUSE_NOT_CREATED -> notCreated();
        };
    }

    private BootstrapFacts.Decision decide() {
        final Kind kind = ownDelayMs != NO_RESTORE
                ? Kind.RESTORED_HOST
                : delayOfAllMs >= 0 ? Kind.BESIDE_RESTORED_HOST : Kind.HOST;
        final boolean hasGrantDelay = configuration.get(Settings.SEQUENCER_GRANT_DELAY) > 0;
        return StartRules.decide(
                new BootstrapFacts(kind, node == 0, creation.isRequested(), hasGrantDelay, hasServed()));
    }

    private String notCreated() {
        return configuration.get(Settings.SEQUENCER_MEMBERS).size() == 1
                ? "has no data: dir=" + directory
                        + ". If it has served before, mount its volume, or run fencegate server"
                        + " restore with a backup. If this cluster is new, run fencegate server create on this host, with"
                        + " the same options. To join a running cluster, run server resize"
                : wait.appendTo(
                        "has no log yet, and is looking for the other hosts. If this cluster is new, run fencegate server"
                                + " create on this host, with the same options. To join a running cluster, run server resize or"
                                + " server replace",
                        ". Otherwise start the other hosts, and check that the volumes are mounted. If a majority has"
                                + " lost its data, see \"Restore a cluster\" in docs/operate/recovery.md");
    }

    @Override
    public String get() {
        return obstacle();
    }

    @Override
    public long restoreDelayMs() {
        return ownDelayMs;
    }

    @Override
    public void onRestoreDelayOfAll(final long delayMs) {
        if (delayMs != delayOfAllMs) {
            restore.join(delayMs);
            delayOfAllMs = delayMs;
        }
    }

    /** If this host was restored, waits for the new sequencer, and gives it the rules and the token floor. */
    public void finishRestore(final Sequencers sequencer, final AssemblyListener listener) {
        if (restore.exists()) {
            listener.onNotice("this host was restored; the cluster forms once all others run with empty directories");
            sequencer.awaitReady();
            try {
                restore.complete(sequencer.node().orElseThrow().counters().isRestoring(), listener);
            } catch (final AssemblyException refused) {
                throw StartChecks.atStart(refused);
            }
        }
    }

    /** Returns whether the host is to create the journal of a gateway that is known to be new. */
    public boolean createsJournal() {
        return node == 0 && creation.isRequested() && !hasServed();
    }

    /** Removes the request, once the host belongs to a cluster. */
    public void complete() {
        ownDelayMs = NO_RESTORE;
        restore.join(NO_RESTORE);
        creation.complete();
    }

    private boolean hasServed() {
        return DataDirectory.hadJournal(directory) || Files.exists(site().journal());
    }

    private Site site() {
        return new Site(configuration, directory, OptionalInt.of(node));
    }
}
