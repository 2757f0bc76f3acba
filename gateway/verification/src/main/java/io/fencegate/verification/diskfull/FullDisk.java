package io.fencegate.verification.diskfull;

import io.fencegate.assembly.output.CommandException;
import io.fencegate.verification.harness.Await;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.deployment.GatewayHost;
import io.fencegate.verification.harness.load.ComparisonResult;
import io.fencegate.verification.harness.load.JournalComparison;
import io.fencegate.verification.harness.load.Workload;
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

    private final GatewayHost host;
    private final Path files;
    private final long ballastLength;
    private final Consumer<ResultLine> steps;

    /**
     * Nothing is full yet.
     *
     * @param host of the gateway
     * @param files where the small file system is mounted
     * @param ballastLength of a file that is removed when there is to be space again, in bytes
     * @param steps hears what happened, one after the other
     */
    FullDisk(final GatewayHost host, final Path files, final long ballastLength, final Consumer<ResultLine> steps) {
        this.host = host;
        this.files = files;
        this.ballastLength = ballastLength;
        this.steps = steps;
    }

    /** Plays it all. @param journal in that file system @return what the journal holds of what was told */
    ComparisonResult play(final Path journal) {
        final Path ballast = files.resolve("ballast");
        final Path stranger = files.resolve("stranger");
        try (Workload workload = new Workload(host.aeronDirectory(), host.key(), RESOURCES, WINDOW)) {
            fill(ballast, ballastLength);
            host.begin(journal);
            step("the gateway fills it", await(workload, () -> workload.refusedFull() > 0, "STORAGE_FULL"), workload);
            step(OPENS + " opens", open(workload), workload);
            fill(stranger, Long.MAX_VALUE);
            step("a stranger took the rest, " + OPENS + " opens", open(workload), workload);
            Files.delete(stranger);
            Files.delete(ballast);
            final long enough = workload.acknowledged() + RESOURCES * WINDOW;
            step(
                    "there is space again",
                    await(workload, () -> workload.acknowledged() > enough, "writes to resume"),
                    workload);
            workload.settle(host);
            final ComparisonResult result = JournalComparison.of(journal, workload, true);
            return workload.wrong() == null ? result : result.broken(workload.wrong());
        } catch (final CommandException broken) {
            return ComparisonResult.NOTHING.broken(broken.getMessage());
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private long open(final Workload workload) {
        long tookNs = 0;
        for (int i = 0; i < OPENS; i++) {
            workload.takeOver(i % RESOURCES);
            tookNs += await(workload, workload::isOpen, "a response to an open");
        }
        return tookNs;
    }

    private long await(final Workload workload, final java.util.function.BooleanSupplier due, final String what) {
        return Await.working(workload::write, () -> host.isReady() && due.getAsBoolean(), what);
    }

    private void step(final String what, final long tookNs, final Workload workload) {
        steps.accept(new ResultLine()
                .with("step", what)
                .with("tookMs", TimeUnit.NANOSECONDS.toMillis(tookNs))
                .with("acknowledged", workload.acknowledged())
                .with("refusedStorageFull", workload.refusedFull())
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
