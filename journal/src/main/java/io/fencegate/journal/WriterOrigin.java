package io.fencegate.journal;

import io.fencegate.journal.disk.FileIdentity;
import io.fencegate.journal.disk.FileSystemKind;
import io.fencegate.journal.disk.JournalDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a journal from a copy of it: a file that names its own inode, which no copy has. It is made anew at each start and
 * stop, and once a minute while the journal grows. So a backup that is written over the journal, into the files that are
 * there, names an inode that is gone. Behind a backup that was put back it names the gateway, too: to its clients that is another
 * one, since they may have been told of what the backup does not have.
 *
 * <p>Only for who holds the writer's lock: the thread that opens and closes the journal, and the segment agent's in between.
 */
final class WriterOrigin {
    private static final Logger LOGGER = LoggerFactory.getLogger(WriterOrigin.class);
    private static final long INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);
    private static final Pattern TEXT = Pattern.compile("inode ([^\n]+)\n(?:identity ([0-9a-f]{16})\n)?");

    private final JournalDirectory directory;
    private final long lastUsedMs;
    private long identity;
    private boolean isOriginal;
    private boolean isTold;
    private long position;
    private long renewedNs;

    private WriterOrigin(
            final JournalDirectory directory, final boolean isOriginal, final long identity, final long lastUsedMs) {
        this.directory = directory;
        this.isOriginal = isOriginal;
        this.identity = identity;
        this.lastUsedMs = lastUsedMs;
    }

    /**
     * Looks whether the file names itself.
     *
     * @param directory of the journal
     * @return what was found; where inodes do not last, every journal counts as one that was written there
     */
    static WriterOrigin of(final JournalDirectory directory) {
        final Path file = directory.writerOrigin();
        final boolean isAnyOriginal = !FileSystemKind.below(file).hasLastingInodes();
        try {
            // As bytes: damaged ones need not be text.
            final Matcher text = TEXT.matcher(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1));
            final boolean isWhole = text.matches();
            final String identity = isWhole ? text.group(2) : null;
            return new WriterOrigin(
                    directory,
                    isAnyOriginal || isWhole && text.group(1).equals(inodeOf(file)),
                    identity == null ? 0 : Long.parseUnsignedLong(identity, 16),
                    Files.getLastModifiedTime(file).toMillis());
        } catch (final NoSuchFileException missing) {
            return new WriterOrigin(directory, isAnyOriginal, 0, System.currentTimeMillis());
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read the journal's origin file: file=" + file, e);
        }
    }

    /**
     * A gateway had gone on behind what stands here: from now on this one is another one to its clients. A copy tells the next start
     * so from the next {@link #renew} on; until then it is known as one.
     *
     * @throws UncheckedIOException if that cannot be written where the next start would not know
     */
    void onBackup() {
        identity = new SecureRandom().nextLong();
        if (isOriginal) {
            isOriginal = false;
            renew();
        }
    }

    /** When the journal was last in use, to the minute, as the wall clock said then. @return since 1970; now for a new one */
    long lastUsedMs() {
        return lastUsedMs;
    }

    /** Who the gateway is to its clients. @param journalId of the journal @return that, unless a backup was put back since */
    long identity(final long journalId) {
        return identity == 0 ? journalId : identity;
    }

    /** Whether what stands here was written here. @return false for a copy, and before a journal's first start */
    boolean isOriginal() {
        return isOriginal;
    }

    /**
     * Makes the file anew: earlier copies of this journal are known as such from now on. Without space the older one does.
     *
     * @throws UncheckedIOException if there is none that does
     */
    void renew() {
        final Path file = directory.writerOrigin();
        final Path fresh = JournalDirectory.fresh(file);
        try {
            Files.deleteIfExists(fresh);
            try (FileChannel channel =
                    FileChannel.open(fresh, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                channel.write(StandardCharsets.US_ASCII.encode(textOf(fresh)));
                channel.force(true);
            }
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            isOriginal = true;
            isTold = false;
        } catch (final IOException e) {
            if (!isOriginal) {
                throw new UncheckedIOException("cannot write the journal's origin file: file=" + file, e);
            }
            if (!isTold) {
                LOGGER.warn(
                        "cannot renew the origin file; a backup taken from now on may not be detected if it is"
                                + " restored over this journal: file={}",
                        file,
                        e);
            }
            isTold = true;
        }
    }

    /**
     * Makes the file anew now and then.
     *
     * @param nowNs of a clock that only rises, in nanoseconds
     * @param positionLast of the journal
     * @return work done
     */
    int tend(final long nowNs, final long positionLast) {
        if (positionLast == position || nowNs - renewedNs < INTERVAL_NS) {
            return 0;
        }
        position = positionLast;
        renewedNs = nowNs;
        renew();
        return 1;
    }

    private String textOf(final Path file) throws IOException {
        return "inode " + inodeOf(file) + '\n'
                + (identity == 0 ? "" : "identity " + HexFormat.of().toHexDigits(identity) + '\n');
    }

    private static String inodeOf(final Path file) throws IOException {
        return String.valueOf(FileIdentity.of(file));
    }
}
