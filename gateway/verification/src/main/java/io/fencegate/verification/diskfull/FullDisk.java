package io.fencegate.verification.diskfull;

import io.fencegate.app.cli.CommandException;
import io.fencegate.verification.promise.Crowd;
import io.fencegate.verification.promise.Figures;
import io.fencegate.verification.promise.JournalComparison;
import io.fencegate.verification.promise.Kept;
import io.fencegate.verification.promise.Patience;
import io.fencegate.verification.site.Site;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Fills the disk under a gateway, by its own writes and then by a stranger's file, and makes room again.
 *
 * <p>One thread.
 */
final class FullDisk {
    private static final int RESOURCES = 4;
    private static final int WINDOW = 256;
    private static final int OPENS = 20;
    private static final int CHUNK_LENGTH = 64 << 10;

    private final Site site;
    private final Path files;
    private final long ballastLength;
    private final Consumer<Figures> steps;

    /**
     * Nothing is full yet.
     *
     * @param site of the gateway
     * @param files where the small file system is mounted
     * @param ballastLength of a file that is removed when there is to be space again, in bytes
     * @param steps hears what happened, one after the other
     */
    FullDisk(final Site site, final Path files, final long ballastLength, final Consumer<Figures> steps) {
        this.site = site;
        this.files = files;
        this.ballastLength = ballastLength;
        this.steps = steps;
    }

    /** Plays it all. @param journal in that file system @return what the journal holds of what was told */
    Kept play(final Path journal) {
        final Path ballast = files.resolve("ballast");
        final Path stranger = files.resolve("stranger");
        try (Crowd crowd = new Crowd(site.aeronDirectory(), site.key(), RESOURCES, WINDOW)) {
            fill(ballast, ballastLength);
            site.begin(journal);
            step("the gateway fills it", await(crowd, () -> crowd.refusedFull() > 0, "STORAGE_FULL"), crowd);
            step(OPENS + " opens", open(crowd), crowd);
            fill(stranger, Long.MAX_VALUE);
            step("a stranger took the rest, " + OPENS + " opens", open(crowd), crowd);
            Files.delete(stranger);
            Files.delete(ballast);
            final long enough = crowd.acknowledged() + RESOURCES * WINDOW;
            step("there is space again", await(crowd, () -> crowd.acknowledged() > enough, "writes to resume"), crowd);
            crowd.settle(site);
            final Kept kept = JournalComparison.of(journal, crowd, true);
            return crowd.wrong() == null ? kept : kept.broken(crowd.wrong());
        } catch (final CommandException broken) {
            return Kept.NOTHING.broken(broken.getMessage());
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private long open(final Crowd crowd) {
        long tookNs = 0;
        for (int i = 0; i < OPENS; i++) {
            crowd.takeOver(i % RESOURCES);
            tookNs += await(crowd, crowd::isOpen, "a response to an open");
        }
        return tookNs;
    }

    private long await(final Crowd crowd, final java.util.function.BooleanSupplier due, final String what) {
        return Patience.await(crowd::write, () -> site.isReady() && due.getAsBoolean(), what);
    }

    private void step(final String what, final long tookNs, final Crowd crowd) {
        steps.accept(new Figures()
                .with("step", what)
                .with("tookMs", TimeUnit.NANOSECONDS.toMillis(tookNs))
                .with("acknowledged", crowd.acknowledged())
                .with("refusedStorageFull", crowd.refusedFull())
                .with("freeBytes", files.toFile().getUsableSpace()));
    }

    /** Writes a file until it is long enough, or there is no space left. */
    private static void fill(final Path file, final long length) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            final ByteBuffer chunk = ByteBuffer.allocate(CHUNK_LENGTH);
            for (long written = 0; written < length; written += chunk.position()) {
                chunk.clear();
                if (!write(channel, chunk)) {
                    return;
                }
            }
        }
    }

    private static boolean write(final FileChannel channel, final ByteBuffer chunk) {
        try {
            return channel.write(chunk) == CHUNK_LENGTH;
        } catch (final IOException full) {
            return false;
        }
    }
}
