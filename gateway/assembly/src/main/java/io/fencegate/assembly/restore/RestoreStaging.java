package io.fencegate.assembly.restore;

import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.LastBackup;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.codecs.internal.FileTree;
import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.journal.backup.FileCopy;
import io.fencegate.journal.backup.RestoreRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Replaces a host's or a member's data by that of a restore. No server starts while one of the first two directories exists.
 *
 * <pre>
 *   DIR/restore.new/         the new data, while it is copied; the old data is untouched
 *   DIR/restore.ready/       the same, complete, while the two are exchanged
 *   DIR/restore.ready/old/   collects the old data
 *   DIR/before-restore/      the old data, numbered if there are several
 * </pre>
 *
 * <p>Runs on the main thread, which holds the data directory's lock.
 */
final class RestoreStaging {
    /** Anything else in the directory, such as a secret file or backups, is the operator's. */
    private static final List<String> OF_HOST = List.of(
            "sequencer",
            "gateway",
            "journal",
            "journal.begun",
            "gateways-3.begun",
            "gateways-5.begun",
            "create.requested",
            "endpoints.properties",
            "members",
            "resize",
            "removed",
            RestoreRecord.FILE_NAME,
            LastBackup.NAME,
            RestoreInfo.NAME,
            RestoreRequest.NAME,
            RestoreRequest.JOINED_NAME);

    /** A sequencer node may share the directory, and keeps running. */
    private static final List<String> OF_MEMBERS = List.of("gateway", RestoreRecord.FILE_NAME);

    private static final String OLD = "old";

    private final Path directory;
    private final Path ready;
    private final List<String> data;

    RestoreStaging(final RestoreTarget target) {
        directory = target.site().directory();
        data = switch (target) {
            case RestoreTarget.Host _ -> OF_HOST;
            case RestoreTarget.Gateway _ -> OF_MEMBERS;
        };
        ready = directory.resolve(DataDirectory.RESTORE_READY);
    }

    /** Returns the directory in which the new data is built, in the layout of a data directory. */
    Path path() {
        return directory.resolve(DataDirectory.RESTORE_NEW);
    }

    /** Throws INVALID if some data is on another volume, which a rename would fail on, or leave behind. */
    void requireOneVolume() throws IOException {
        for (final String name : data) {
            final Path entry = directory.resolve(name);
            if (Files.isSymbolicLink(entry)
                    || Files.isDirectory(entry) && !Files.getFileStore(entry).equals(Files.getFileStore(directory))) {
                throw new AssemblyException(
                        FailureKind.INVALID,
                        "a restore cannot replace a link or a mount point: path=" + entry + "; restore into a new"
                                + " --dir, and move its contents to where the old data was");
            }
        }
    }

    /** Deletes new data that is not complete. */
    void discard() {
        FileTree.deleteUnchecked(path());
    }

    /** Declares the new data complete. From then on {@link #exchange} puts it in place, also after a crash. */
    void commit() throws IOException {
        Files.createDirectory(path().resolve(OLD));
        FileCopy.syncDirectories(path());
        move(path(), ready);
    }

    /** Puts complete new data in place, if there is any. Returns where the old data went, if there was any. */
    Optional<Path> exchange() throws IOException {
        if (Files.notExists(ready)) {
            return Optional.empty();
        }
        final Optional<Path> aside = Files.exists(ready.resolve(OLD)) ? setAside() : Optional.empty();
        for (final Path entry : entriesOf(ready)) {
            move(entry, directory.resolve(entry.getFileName()));
        }
        Files.delete(ready);
        SyncedFile.sync(directory);
        return aside;
    }

    private Optional<Path> setAside() throws IOException {
        final Path old = ready.resolve(OLD);
        for (final String name : data) {
            if (Files.exists(directory.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
                move(directory.resolve(name), old.resolve(name));
            }
        }
        if (entriesOf(old).isEmpty()) {
            Files.delete(old);
            SyncedFile.sync(ready);
            return Optional.empty();
        }
        Path aside = directory.resolve("before-restore");
        for (int number = 2; Files.exists(aside); number++) {
            aside = directory.resolve("before-restore-" + number);
        }
        move(old, aside);
        return Optional.of(aside);
    }

    private static List<Path> entriesOf(final Path parent) throws IOException {
        try (Stream<Path> entries = Files.list(parent)) {
            return entries.toList();
        }
    }

    private static void move(final Path from, final Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        SyncedFile.sync(to.getParent());
        SyncedFile.sync(from.getParent());
    }
}
