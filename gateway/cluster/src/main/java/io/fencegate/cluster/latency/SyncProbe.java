package io.fencegate.cluster.latency;

import io.fencegate.cluster.rules.HandOverRule;
import io.fencegate.codecs.internal.Buffers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;

/**
 * Overwrites and syncs a small file beside the log. Unlike the log's own syncs, that is the same work on every member,
 * and goes on while the cluster is idle.
 *
 * <p>It has a thread of its own, which a hung disk blocks. Does not allocate.
 */
final class SyncProbe implements Agent {
    static final long INTERVAL_MS = 500;

    private final ByteBuffer content = ByteBuffer.allocateDirect(Long.BYTES);
    private final Path file;
    private final OperationTimer timer;
    private final ErrorHandler errors;
    private FileChannel channel;

    SyncProbe(final Path directory, final OperationTimer timer, final ErrorHandler errors) {
        this.errors = errors;
        file = directory.resolve("sync.probe");
        this.timer = timer;
    }

    /** A slow sync counts as work, so the next one follows at once and shows whether the disk is still slow. */
    @Override
    public int doWork() {
        final long startNs = System.nanoTime();
        timer.start(startNs);
        try {
            if (channel == null) {
                channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            }
            content.clear().putLong(0, startNs);
            Buffers.write(content, channel, 0);
            channel.force(false);
        } catch (final ClosedByInterruptException closing) {
            return 0;
        } catch (final IOException failed) {
            errors.onError(new UncheckedIOException("cannot probe the disk: file=" + file, failed));
        }
        final long endNs = System.nanoTime();
        timer.stop(endNs);
        return endNs - startNs >= HandOverRule.SLOW_NS ? 1 : 0;
    }

    @Override
    public void onClose() {
        CloseHelper.quietClose(channel);
    }

    @Override
    public String roleName() {
        return "sync-probe";
    }
}
