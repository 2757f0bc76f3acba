package io.fencegate.assembly.restore;

import io.fencegate.assembly.control.HostSlot;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.registry.Site;
import io.fencegate.assembly.registry.StoredJournal;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalBackup;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.JournalImport;
import io.fencegate.journal.JournalRestore;
import io.fencegate.journal.JournalRole;
import io.fencegate.journal.backup.Backups;
import io.fencegate.journal.backup.Manifest;
import io.fencegate.storage.PartitionFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The backup or the surviving data directory that is restored. Its journal is only read. Methods throw
 * the journal's exceptions if that is damaged.
 *
 * @param home the directory of the backup, or the data directory
 * @param journal the journal's directory
 * @param doubt why it may lack acknowledged writes, or empty if it is complete
 */
record RestoreSource(Path home, Path journal, boolean isBackup, RestoreInfo info, Optional<String> doubt) {
    /**
     * Finds the newest backup, or else the longest journal, in a directory that the operator names.
     *
     * @param into the site whose journal {@link #copy} will create
     */
    static RestoreSource of(final Path given, final Site into, final Consumer<String> notices) throws IOException {
        if (!Files.isDirectory(given)) {
            throw new AssemblyException(FailureKind.INVALID, "no such directory: dir=" + given);
        }
        final Backups backups = new Backups(given);
        if (Manifest.isIn(given)
                || JournalBackup.isBackup(Backups.journalOf(given))
                || backups.newest().isPresent()
                || Files.exists(backups.lock())) {
            final Path backup = JournalRestore.prepare(given, into.journalConfig(into.journal()))
                    .backup();
            final Manifest manifest = Manifest.read(backup);
            return new RestoreSource(
                    backup, Backups.journalOf(backup), true, RestoreInfo.of(manifest), Completeness.doubtOf(manifest));
        }
        return survivor(given, notices)
                .orElseThrow(() -> new AssemblyException(
                        FailureKind.INVALID,
                        "there is neither a backup nor a journal: dir=" + given + "; name the target of fencegate"
                                + " backup, one backup in it, or the --dir of a host that has survived"));
    }

    /** Returns the longest journal in a data directory, if there is one. */
    static Optional<RestoreSource> survivor(final Path directory, final Consumer<String> notices) {
        return GatewayDirectory.findJournals(directory).stream()
                .filter(journal -> StoredJournal.in(journal).exists())
                .max(Comparator.comparingLong(
                        journal -> StoredJournal.in(journal).extent().position()))
                .map(journal -> {
                    final boolean isBare = journal.equals(directory) && !directory.endsWith("journal");
                    final Path home = isBare ? directory : RestoreInfo.homeOf(journal);
                    return new RestoreSource(
                            home, journal, false, infoIn(home, notices), Completeness.doubtOfStopped(journal));
                });
    }

    /** Returns the hosts of the source's cluster. A host that has left it also knows those that went on without it. */
    Stream<String> knownHosts() {
        return Stream.concat(info.hosts().stream(), successors().stream());
    }

    /** Returns the hosts that went on without the source, which are none unless it has left its cluster. */
    List<String> successors() {
        return HostSlot.read(home.resolve("removed"))
                .map(slot -> slot.list().members())
                .orElse(List.of());
    }

    /** Makes a verified copy with a token floor, which for a member is the first journal of a new cluster. Returns its last position. */
    long copy(final Site into, final Floor floor, final Consumer<String> progress) throws IOException {
        final JournalConfig target = into.journalConfig(into.journal());
        if (!isBackup) {
            return JournalImport.copy(journal, target, floor).positionLast();
        }
        final JournalRestore restore = JournalRestore.prepare(home, target);
        restore.run(floor, progress);
        if (!into.isMember()) {
            return restore.position();
        }
        final Path partition = target.directory().resolve(PartitionFile.NAME);
        if (Files.exists(partition)) {
            Files.move(partition, target.directory().resolveSibling(PartitionFile.NAME));
        }
        JournalRole.IMPORTED.store(target.directory());
        return restore.position();
    }

    private static RestoreInfo infoIn(final Path directory, final Consumer<String> notices) {
        try {
            return RestoreInfo.read(directory);
        } catch (final IOException unusable) {
            notices.accept("warning: the host's rules are left out: " + FailureText.describe(unusable));
            return RestoreInfo.NONE;
        }
    }
}
