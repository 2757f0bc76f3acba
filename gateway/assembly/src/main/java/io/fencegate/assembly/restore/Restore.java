package io.fencegate.assembly.restore;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.directory.LayoutCheck;
import io.fencegate.assembly.directory.PartitionDirectories;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Preset;
import io.fencegate.assembly.process.Components;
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
import io.fencegate.journal.Floor;
import io.fencegate.journal.FloorMissingException;
import io.fencegate.journal.JournalInUseException;
import io.fencegate.journal.backup.UnusableDirectoryException;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The work of {@code fencegate restore}: verifies a source, and copies its journal with a token floor. A host or a member
 * gets the first journal of a new cluster, and its old data is set aside. A single gateway's directory must be empty.
 *
 * <p>Runs on the main thread.
 */
public final class Restore {
    private final RestoreTarget target;
    private final Site site;
    private final Configuration configuration;
    private final Path directory;
    private final AssemblyListener listener;

    /**
     * A finished restore.
     *
     * @param source the backup, or the surviving data directory
     * @param position of the journal's last record
     * @param rules the source's lines of {@link SequencerRules}; empty if it lacks them
     * @param doubt why the source may lack acknowledged writes, or empty if it is complete
     */
    public record Result(Path source, long position, long floor, List<String> rules, Optional<String> doubt) {}

    /** Prepares a restore, without touching the data directory. */
    public Restore(final RestoreTarget target, final AssemblyListener listener) {
        this.target = target;
        this.listener = listener;
        site = target.site();
        configuration = site.configuration();
        directory = site.directory();
    }

    /**
     * Restores the target. After an interruption, call it again.
     *
     * @param given a backup, a directory of backups, or a data directory, which may be the target's
     * @throws AssemblyException REFUSED if a server of the old cluster runs; DAMAGED if the source is damaged; else
     *     INVALID
     */
    public Result run(final Path given) {
        try (Components held = new Components(() -> false, listener)) {
            if (target instanceof RestoreTarget.Gateway) {
                requireNoRestoreOfHost();
                PartitionDirectories.requireOneGateway(directory);
            }
            return site.isMember() ? startCluster(given, held) : fillSingle(given);
        } catch (final FloorMissingException tooLow) {
            throw invalid("the token floor is too low, so nothing was restored: "
                    + tooLow.getMessage().replaceFirst(".* reason: ", "")
                    + "; leave out --floor to get one from the sequencer, or pass a higher one");
        } catch (final UnusableDirectoryException | JournalForeignException | JournalInUseException unusable) {
            throw invalid(unusable.getMessage());
        } catch (final IOException | UncheckedIOException failed) {
            throw invalid("cannot restore: dir=" + directory + " reason=" + FailureText.reason(failed)
                    + "; nothing was lost: fix the cause and run this command again");
        } catch (final JournalCorruptException damaged) {
            throw new AssemblyException(
                    FailureKind.DAMAGED,
                    damaged.reason() + ": file=" + damaged.file() + "; nothing was restored; name an earlier backup"
                            + " or another source, or copy this one again");
        }
    }

    /** Finishing it as a gateway's would leave the old sequencer beside the request for a new one. */
    private void requireNoRestoreOfHost() {
        if (Stream.of(directory, directory.resolve(DataDirectory.RESTORE_READY))
                .anyMatch(place -> Files.exists(place.resolve(RestoreRequest.NAME)))) {
            throw invalid("the restore of a cluster has begun here: dir=" + directory
                    + "; to repeat it, pass the host's --config, or its --members and --secret");
        }
    }

    private Result fillSingle(final Path given) throws IOException {
        LayoutCheck.require(Plan.of(Preset.GATEWAY, configuration, directory));
        final RestoreSource source = RestoreSource.of(given, site, listener::onNotice);
        if (!source.isBackup()) {
            throw invalid("this is a journal, and no backup: dir=" + given + "; to let a single gateway continue from"
                    + " it, make it the gateway's --dir, and run fencegate init or fencegate up once with --replace");
        }
        return copy(source, Optional.empty(), site);
    }

    private Result startCluster(final Path given, final Components held) throws IOException {
        final RestoreStaging staging = new RestoreStaging(target);
        for (final Path lock : locksOfServers()) {
            held.add(DataDirectory.lock(lock.getParent(), lock.getFileName().toString()));
        }
        exchange(staging);
        staging.discard();
        staging.requireOneVolume();
        final Site staged = new Site(configuration, staging.path(), site.node());
        final RestoreSource source = RestoreSource.of(given, staged, listener::onNotice);
        final Optional<RestoreSource> own = ownData();
        requireReplaceable(source, own);
        if (!source.isBackup() && !Files.isSameFile(source.home(), directory)) {
            held.add(DataDirectory.lock(source.home(), "server"));
        }
        held.add(staging::discard);
        final Result result = copy(source, own, staged);
        DataDirectory.markJournal(staging.path());
        if (target instanceof RestoreTarget.Host host) {
            new RestoreInfo(configuration.get(Settings.SEQUENCER_MEMBERS), result.rules()).write(staging.path());
            RestoreRequest.store(staging.path(), host.grantDelayMs().orElseThrow());
            warnOfUnknownPrincipals(SequencerRules.parse(result.rules()));
        }
        staging.commit();
        exchange(staging);
        return result;
    }

    /** Returns the lock files, without their suffix, that exclude another restore and whatever uses the old data. */
    private List<Path> locksOfServers() {
        final List<Path> locks = new ArrayList<>();
        switch (target) {
            case RestoreTarget.Host _ -> {
                locks.add(directory.resolve("server"));
                if (Files.exists(directory.resolve("up.lock"))) {
                    locks.add(directory.resolve("up"));
                }
            }
            case RestoreTarget.Gateway _ -> locks.add(directory.resolve("import"));
        }
        IntStream.range(0, GatewayDirectory.MEMBERS_MAX)
                .mapToObj(id -> GatewayDirectory.member(directory, id))
                .filter(member -> Files.exists(member.resolve("node.lock")))
                .forEach(member -> locks.add(member.resolve("node")));
        return locks;
    }

    private void requireReplaceable(final RestoreSource source, final Optional<RestoreSource> own) {
        switch (target) {
            case RestoreTarget.Gateway _ -> {
                LayoutCheck.require(
                        Plan.of(Preset.GATEWAY, configuration, directory).withNode(site.member()));
                OldHostCheck.requireStopped(configuration, configuration.get(Settings.GATEWAY_MEMBERS), List.of());
            }
            case RestoreTarget.Host host -> {
                OldHostCheck.requireStopped(
                        configuration,
                        configuration.get(Settings.SEQUENCER_MEMBERS),
                        Stream.concat(Stream.of(source), own.stream())
                                .flatMap(RestoreSource::knownHosts)
                                .toList());
                if (!source.successors().isEmpty() && host.givenDelayMs().isEmpty()) {
                    throw invalid(
                            "this host had left its cluster, and lacks the writes since then, so nothing was restored:"
                                    + " dir=" + source.home() + " laterHosts=" + String.join(",", source.successors())
                                    + "; restore one of those, or a newer backup. To use it anyway, pass a --grant-delay above"
                                    + " the longest TTL");
                }
                try {
                    SequencerRules.parse(source.info().rules());
                } catch (final IllegalArgumentException invalid) {
                    throw new AssemblyException(FailureKind.DAMAGED, invalid.getMessage());
                }
            }
        }
    }

    private Result copy(final RestoreSource source, final Optional<RestoreSource> own, final Site into)
            throws IOException {
        final StoredJournal stored = StoredJournal.in(source.journal());
        if (!target.accepts(stored.partition())) {
            throw invalid("the source belongs to another partition, so nothing was restored: source=" + source.home()
                    + " partition=" + stored.partition() + " gateway.partition=" + site.partition() + " dir="
                    + directory
                    + "; name this partition's backup");
        }
        final BackupHistory history = new BackupHistory(source.home(), listener::onNotice);
        final Floor given = target.givenFloor();
        if (given.isGiven()
                && !source.isBackup()
                && given.token() <= Math.max(stored.extent().fenceHighest(), stored.storedFloor())) {
            throw stored.floorTooLow(given, "leave out --floor to get one from the sequencer");
        }
        final Floor floor = given.isGiven()
                ? given
                : target.floorOf(new NewFloor(
                        Stream.concat(Stream.of(source), own.stream())
                                .map(each -> StoredJournal.in(each.journal()))
                                .toList(),
                        history.tokenLater(),
                        source.isBackup() ? history.timeMs() : 0,
                        listener::onNotice));
        if (target instanceof RestoreTarget.Gateway gateway
                && gateway.grantDelayMs().isPresent()) {
            // This comes before the copy, so that no crash leaves a journal without the mark.
            RestoredUp.mark(directory, gateway.grantDelayMs().getAsLong());
        }

        final long position;
        try (Wait progress = listener.onWait("copying the journal: dir=" + source.journal())) {
            position = source.copy(into, floor, progress::update);
        }
        into.stored().onRestored();
        if (!given.isGiven() || floor.token() < BackupHistory.GIVEN_FLOOR_RECORDED_MAX) {
            history.record(floor.token());
        }
        return new Result(source.home(), position, floor.token(), source.info().rules(), source.doubt());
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
                        + " file, or add each with fencegate credentials FILE add NAME, which keeps its rules");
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

    private void exchange(final RestoreStaging staging) throws IOException {
        staging.exchange()
                .ifPresent(aside -> listener.onNotice(
                        "this host's old data is in " + aside + "; delete that once the cluster serves"));
    }

    private static AssemblyException invalid(final String message) {
        return new AssemblyException(FailureKind.INVALID, message);
    }
}
