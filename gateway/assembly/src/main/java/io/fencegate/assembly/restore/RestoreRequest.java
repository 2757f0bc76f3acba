package io.fencegate.assembly.restore;

import io.fencegate.assembly.config.ClientSettings;
import io.fencegate.assembly.control.HostReports;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.registry.SequencerRegistry;
import io.fencegate.assembly.registry.Site;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalChange;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.RegistryAction;
import io.fencegate.journal.JournalIdentity;
import io.fencegate.journal.backup.FileCopy;
import io.fencegate.sequencer.bootstrap.BootstrapPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * The half of a restore that needs the new sequencer. That grants nothing until the restored host has given it the
 * rules, the journal and the token floor, each of which can be repeated.
 *
 * <pre>
 *   DIR/restore.requested   on the restored host, until then: the grant delay in milliseconds
 *   DIR/restore.joined      on the others, until the sequencer's log has that delay: the same
 * </pre>
 *
 * <p>Thread-safe.
 */
public final class RestoreRequest {
    static final String NAME = "restore.requested";
    static final String JOINED_NAME = "restore.joined";

    private static final Duration WAIT = Duration.ofMinutes(1);

    private final Site site;
    private final Path directory;

    /** Refers to the files in a host's data directory, without reading them. */
    public RestoreRequest(final Site site) {
        this.site = site;
        directory = site.directory();
    }

    static void store(final Path directory, final long delayMs) throws IOException {
        SyncedFile.replace(directory.resolve(NAME), delayMs + "\n");
    }

    /** Returns whether this host was restored, and has yet to complete that. */
    public boolean exists() {
        return Files.exists(directory.resolve(NAME));
    }

    /** Returns whether a restore has begun or finished here, and the cluster has not served yet. */
    public boolean hasBegun() {
        return exists() || DataDirectory.hasUnfinishedRestore(directory);
    }

    /**
     * Returns the grant delay that this host proposes, or {@link BootstrapPolicy#NO_RESTORE}.
     *
     * @param isMember whether its node has joined a bootstrap, which it could then finish without the restored host
     */
    public long delayMs(final BooleanSupplier isMember) {
        final Path joined = directory.resolve(JOINED_NAME);
        final Path file = Files.exists(joined) && isMember.getAsBoolean() ? joined : directory.resolve(NAME);
        try {
            return Files.exists(file)
                    ? Integer.parseUnsignedInt(
                            FileCopy.readStart(file, Long.SIZE).strip())
                    : BootstrapPolicy.NO_RESTORE;
        } catch (final NumberFormatException damaged) {
            throw new AssemblyException(
                    FailureKind.DAMAGED, "the file is damaged: file=" + file + "; run fencegate restore again");
        } catch (final IOException unusable) {
            throw DataDirectory.unusable(directory, unusable);
        }
    }

    /** Stores the delay that another host proposes, or removes it for {@link BootstrapPolicy#NO_RESTORE}. */
    public void join(final long delayMs) {
        try {
            if (delayMs == BootstrapPolicy.NO_RESTORE) {
                remove(JOINED_NAME);
            } else if (!exists()) {
                SyncedFile.replace(directory.resolve(JOINED_NAME), delayMs + "\n");
            }
        } catch (final IOException unusable) {
            throw DataDirectory.unusable(directory, unusable);
        }
    }

    /**
     * Lets the sequencer grant, and removes the request. Call it once this host's node is ready.
     *
     * @param isAwaited whether the node's cluster is waiting for this
     * @throws AssemblyException INVALID if that cluster is not the restored one; UNREACHABLE if it does not respond
     */
    public void complete(final boolean isAwaited, final AssemblyListener listener) {
        final JournalEntry own = site.entryOf(JournalIdentity.of(site.journal()));
        try (SequencerRegistry registry = new SequencerRegistry(site, listener)) {
            final JournalEntry known = registry.checkIn(CheckIn.look(own), WAIT).known();
            if (isAwaited) {
                registry.requireBoundSeals(HostReports.of(site.configuration(), site.directory()));
                final RulesChange.Result rules = applyRules(registry, listener);
                if (registry.change(new JournalChange(RegistryAction.ADOPT, own), WAIT)
                        .outcome()
                        .isRefusal()) {
                    throw foreignCluster();
                }
                registry.withClient(client -> client.healer().raiseFloor(own.floor()), WAIT);
                listener.onNotice("the cluster is restored: floor=" + own.floor() + rules.text());
            } else if (known == null || known.floor() != own.floor()) {
                throw foreignCluster();
            }
            remove(NAME);
        } catch (final IOException unusable) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "cannot complete the restore: dir=" + directory + " reason=" + FailureText.describe(unusable));
        }
    }

    private RulesChange.Result applyRules(final SequencerRegistry registry, final AssemblyListener listener)
            throws IOException {
        final SequencerRules saved =
                SequencerRules.parse(RestoreInfo.read(directory).rules());
        final String principal =
                ClientSettings.login(site.configuration()).principal().name();
        return registry.withClient(
                client -> new RulesChange(client, principal, listener::onNotice).apply(saved, true), WAIT);
    }

    private AssemblyException foreignCluster() {
        return new AssemblyException(
                FailureKind.INVALID,
                "the other hosts run a cluster that is not the restored one: dir=" + directory + ". They still have"
                        + " old data, or run an earlier release. Stop them, move their data away, and run: fencegate"
                        + " server restore " + directory);
    }

    private void remove(final String name) throws IOException {
        if (Files.deleteIfExists(directory.resolve(name))) {
            SyncedFile.sync(directory);
        }
    }
}
