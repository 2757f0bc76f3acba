package io.fencegate.journal;

import io.fencegate.journal.backup.Backups;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.journal.recovery.RecordHandler;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.journal.sender.Identity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Public API: reads each accepted write of a journal: single writes, the records of atomic batches, chunks of snapshots
 * and deletions. It verifies each one, changes no file, and does not disturb a running server.
 *
 * <pre>{@code
 * AcceptedWrites.readAll(directory, write -> out.println(write.principal() + " wrote to " + write.resource()));
 * }</pre>
 *
 * <p>The directory is a server's data directory, a journal, a backup, or a directory of backups, of which the newest is
 * read. Both methods throw {@link JournalForeignException} if it has no journal or several,
 * {@link JournalCorruptException} if the journal is damaged or a backup differs from its manifest, and
 * {@link UncheckedIOException} if a file cannot be read. To follow a journal, or to read without allocating, use
 * {@link Replay}.
 */
public final class AcceptedWrites {
    private static final int POLL_LIMIT = 1024;

    private AcceptedWrites() {}

    /**
     * Reads all writes that the journal has ever had, in order.
     *
     * @param directory the journal, or a directory that holds it
     * @param handler receives the writes, on the calling thread
     * @throws JournalTrimmedException if retention has removed records, or does so meanwhile
     */
    public static void readAll(final Path directory, final Consumer<AcceptedWrite> handler) {
        readFrom(journalIn(directory), 1, handler);
    }

    /**
     * Reads the writes that are still stored. Those that retention has kept from removed segments come first, resource
     * by resource, and then the others in order.
     *
     * @param directory the journal, or a directory that holds it
     * @param handler receives the writes, on the calling thread
     * @return the position from which no write is missing; 1 if retention has removed nothing
     * @throws JournalTrimmedException if retention removes unread records meanwhile
     */
    public static long readStored(final Path directory, final Consumer<AcceptedWrite> handler) {
        final Path journal = journalIn(directory);
        final long positionFirst;
        try (RemovedRecords removed = RemovedRecords.open(journal)) {
            positionFirst = removed.positionLast() + 1;
            removed.forEachKept(
                    resource -> true,
                    (write, resource, offset, sender) -> handler.accept(copy(write, resource, offset, sender)));
        }
        readFrom(journal, positionFirst, handler);
        return positionFirst;
    }

    private static void readFrom(final Path journal, final long position, final Consumer<AcceptedWrite> handler) {
        try (JournalReader reader = Replay.of(journal)
                .kinds(RecordView.Kind.WRITE_ACCEPTED)
                .senders()
                .open()) {
            if (reader.positionFirst() > position) {
                throw new JournalTrimmedException(position, reader.positionFirst());
            }
            final RecordHandler deliver = write ->
                    handler.accept(copy(write, reader.resource(write), reader.offset(write), reader.sender(write)));
            int polled;
            do {
                polled = reader.poll(deliver, POLL_LIMIT);
            } while (polled > 0);
        }
    }

    private static AcceptedWrite copy(
            final RecordView write, final String resource, final long offset, final Identity sender) {
        final byte[] payload = new byte[write.bytes().capacity()];
        if (payload.length > 0) {
            write.bytes().getBytes(0, payload);
        }
        return new AcceptedWrite(
                write.position(),
                Instant.ofEpochSecond(0, write.timestampNs()),
                resource,
                offset,
                write.token(),
                write.sequence(),
                sender == null ? null : sender.label(),
                sender == null ? null : sender.principal(),
                write.batchIndex(),
                write.batchCount(),
                write.flags(),
                payload);
    }

    private static Path journalIn(final Path directory) {
        try {
            final List<Path> journals = journalsIn(directory);
            if (journals.size() != 1) {
                throw new JournalForeignException(
                        directory.toString(),
                        journals.isEmpty()
                                ? "there is no journal; with partitions, name the directory of one"
                                : "it holds the journals of several members; name one, such as " + journals.getFirst());
            }
            JournalBackup.checkManifest(journals.getFirst());
            return journals.getFirst();
        } catch (final IOException e) {
            throw new UncheckedIOException("the journal cannot be read: directory=" + directory, e);
        }
    }

    /** An import or a split leaves a retired journal in the data directory, which lacks all later writes. */
    private static List<Path> journalsIn(final Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        if (isJournal(directory)) {
            return List.of(directory);
        }
        final Path members = directory.resolve("gateway");
        try (Stream<Path> nodes = Files.isDirectory(members) ? Files.list(members) : Stream.empty()) {
            final List<Path> live = Stream.concat(Stream.of(directory), nodes.sorted())
                    .map(Backups::journalOf)
                    .filter(journal -> isJournal(journal) && !JournalRole.RETIRED.isStoredIn(journal))
                    .toList();
            final Backups backups = new Backups(directory);
            return live.isEmpty() && backups.isSeries()
                    ? backups.newest().map(Backups::journalOf).stream().toList()
                    : live;
        }
    }

    private static boolean isJournal(final Path directory) {
        return Files.isDirectory(directory)
                && !new JournalDirectory(directory).checkpoints().isEmpty();
    }
}
