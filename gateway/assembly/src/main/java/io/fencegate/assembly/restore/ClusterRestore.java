package io.fencegate.assembly.restore;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.registry.BackupHistory;
import io.fencegate.assembly.registry.NewFloor;
import io.fencegate.assembly.registry.Site;
import io.fencegate.assembly.registry.StoredJournal;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.assembly.report.Wait;
import io.fencegate.assembly.secret.Admissions;
import io.fencegate.core.access.AccessRule;
import io.fencegate.core.grant.Partition;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalInUseException;
import io.fencegate.journal.backup.UnusableDirectoryException;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.sequencer.bootstrap.LeaseSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The work of {@code fencegate server restore}: gives one host the first journal of a new cluster, and a
 * {@link RestoreRequest} that its server completes. It needs no running server.
 *
 * <p>Runs on the main thread.
 */
public final class ClusterRestore {
    private final Configuration configuration;
    private final Path directory;
    private final AssemblyListener listener;
    private final RestoreStaging staging;
    private final Site staged;

    /**
     * A finished restore.
     *
     * @param source the backup, or the surviving data directory
     * @param position of the journal's last record
     * @param hasRules whether the source has the sequencer's access rules and limits
     * @param doubt why the source may lack acknowledged writes, or empty if it is complete
     */
    public record Result(
            Path source, long position, long floor, long grantDelayMs, boolean hasRules, Optional<String> doubt) {}

    /** Prepares the restore of the host with the index {@code node}, without touching its data directory. */
    public ClusterRestore(
            final Configuration configuration, final Path directory, final int node, final AssemblyListener listener) {
        this.configuration = configuration;
        this.directory = directory;
        this.listener = listener;
        staging = new RestoreStaging(directory);
        staged = new Site(configuration, staging.path(), OptionalInt.of(node));
    }

    /**
     * Restores the host. After an interruption, call it again.
     *
     * @param given a backup, a directory of backups, or a data directory, which may be this host's
     * @param delayMs the operator's grant delay, if there is one
     * @throws AssemblyException REFUSED if a host of the old cluster runs; DAMAGED if the source is damaged; else
     *     INVALID
     */
    public Result run(final Path given, final OptionalLong delayMs) {
        try (Components held = new Components(() -> false, listener)) {
            held.add(DataDirectory.lock(directory, "server"));
            if (Files.exists(directory.resolve("up.lock"))) {
                held.add(DataDirectory.lock(directory, "up"));
            }
            exchange();
            staging.discard();
            staging.requireOneVolume();
            final RestoreSource source =
                    RestoreSource.of(given, staged.journalConfig(staged.journal()), listener::onNotice);
            final Optional<RestoreSource> own = ownData();
            OldHostCheck.requireStopped(
                    configuration,
                    Stream.concat(Stream.of(source), own.stream())
                            .flatMap(RestoreSource::knownHosts)
                            .toList());
            if (!source.isBackup() && !Files.isSameFile(source.home(), directory)) {
                held.add(DataDirectory.lock(source.home(), "server"));
            }
            held.add(staging::discard);
            final Result result = stage(source, own, delayMs);
            staging.commit();
            exchange();
            return result;
        } catch (final UnusableDirectoryException | JournalForeignException | JournalInUseException unusable) {
            throw new AssemblyException(FailureKind.INVALID, unusable.getMessage());
        } catch (final IOException | UncheckedIOException failed) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "cannot restore: dir=" + directory + " reason=" + FailureText.describe(failed)
                            + "; nothing was lost: fix the cause and run this command again");
        } catch (final JournalCorruptException damaged) {
            throw new AssemblyException(
                    FailureKind.DAMAGED,
                    damaged.reason() + ": file=" + damaged.file()
                            + "; nothing was restored; name another backup, or another host's directory");
        }
    }

    private Result stage(final RestoreSource source, final Optional<RestoreSource> own, final OptionalLong given)
            throws IOException {
        requireUsable(source);
        if (!source.successors().isEmpty() && given.isEmpty()) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "this host had left its cluster, and lacks the writes since then, so nothing was restored:"
                            + " dir=" + source.home() + " laterHosts=" + String.join(",", source.successors())
                            + "; restore one of those, or a newer backup. To use it anyway, pass a --grant-delay above the"
                            + " longest TTL");
        }
        final RestoreInfo info = source.info();
        // No source knows the TTLs that were used after it.
        final long delayMs = given.orElse(
                Math.max(LeaseSettings.GRANT_DELAY_SAFE_MS, configuration.get(Settings.SEQUENCER_GRANT_DELAY)));
        final BackupHistory history = new BackupHistory(source.home(), listener::onNotice);
        final Floor floor = NewFloor.ofLostCluster(
                Stream.concat(Stream.of(source), own.stream())
                        .map(each -> StoredJournal.in(each.journal()))
                        .toList(),
                history,
                source.isBackup());
        final long position;
        try (Wait progress = listener.onWait("copying the journal: dir=" + source.journal())) {
            position = source.copy(staged.journalConfig(staged.journal()), floor, progress::update);
        }
        staged.stored().onRestored();
        DataDirectory.markJournal(staging.path());
        new RestoreInfo(configuration.get(Settings.SEQUENCER_MEMBERS), info.rules()).write(staging.path());
        RestoreRequest.store(staging.path(), delayMs);
        history.record(floor.token());
        warnOfUnknownPrincipals(SequencerRules.parse(info.rules()));
        return new Result(
                source.home(), position, floor.token(), delayMs, !info.rules().isEmpty(), source.doubt());
    }

    private void requireUsable(final RestoreSource source) {
        final Partition stored = StoredJournal.in(source.journal()).partition();
        if (!stored.equals(staged.partition())) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "the journal belongs to another partition, so nothing was restored: dir=" + source.home()
                            + " partition=" + stored + " gateway.partition=" + staged.partition());
        }
        try {
            SequencerRules.parse(source.info().rules());
        } catch (final IllegalArgumentException invalid) {
            throw new AssemblyException(FailureKind.DAMAGED, invalid.getMessage());
        }
    }

    private void warnOfUnknownPrincipals(final SequencerRules rules) {
        configuration.get(Settings.SEQUENCER_CREDENTIALS_FILE).ifPresent(file -> {
            final Set<String> known = Admissions.read(file).names();
            final List<String> unknown = rules.access().rules().stream()
                    .map(AccessRule::principal)
                    .filter(name -> !name.equals(AccessRule.EVERYBODY) && !known.contains(name))
                    .distinct()
                    .toList();
            if (!unknown.isEmpty()) {
                listener.onNotice("warning: the rules name applications that cannot log in: principals="
                        + String.join(",", unknown) + " file=" + file
                        + "; start the hosts with the old cluster's secret"
                        + " file, or add each with fencegate credentials allow");
            }
        });
    }

    /** Damage to this host's data may be the very reason for the restore. */
    private Optional<RestoreSource> ownData() {
        try {
            return RestoreSource.survivor(directory, notice -> {})
                    .filter(own -> StoredJournal.in(own.journal()).extent().position() > 0)
                    .filter(own -> !StoredJournal.in(own.journal()).isDrill());
        } catch (final JournalCorruptException | JournalForeignException | UncheckedIOException unusable) {
            return Optional.empty();
        }
    }

    private void exchange() throws IOException {
        staging.exchange()
                .ifPresent(aside -> listener.onNotice(
                        "this host's old data is in " + aside + "; delete that once the cluster serves"));
    }
}
