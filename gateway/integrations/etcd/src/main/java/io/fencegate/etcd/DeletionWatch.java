package io.fencegate.etcd;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.options.WatchOption;
import io.fencegate.client.unload.Delays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Reports that a key has been deleted. jetcd ends a watch whose revision was compacted, and can skip events when it
 * resumes one. So after any error this reads the key, and starts a new watch from that revision.
 *
 * <p>Thread-safe. jetcd calls its listeners under a lock of its own, so they must not take this object's.
 */
final class DeletionWatch implements AutoCloseable {
    /** Restarts before jetcd would resume the watch, after 500 ms, which leaves the stream of a compacted one open. */
    private static final Executor AFTER_DELAY =
            task -> Delays.schedule(TimeUnit.MILLISECONDS.toNanos(200), () -> CompletableFuture.runAsync(task));

    private final Client etcd;
    private final ByteSequence key;
    private final long revision;
    private final Runnable onDeleted;
    private Watch.Watcher watcher;
    private volatile boolean isClosed;

    private DeletionWatch(final Client etcd, final ByteSequence key, final long revision, final Runnable onDeleted) {
        this.etcd = etcd;
        this.key = key;
        this.revision = revision;
        this.onDeleted = onDeleted;
    }

    /** Watches a key that existed at a revision. {@code onDeleted} runs on any thread, possibly more than once. */
    static DeletionWatch start(
            final Client etcd, final ByteSequence key, final long revision, final Runnable onDeleted) {
        final DeletionWatch watch = new DeletionWatch(etcd, key, revision, onDeleted);
        watch.watchAfter(revision);
        return watch;
    }

    /** Reads the key, and runs the action if it has not been deleted. If the read fails, nothing happens. */
    void confirm(final Runnable action) {
        etcd.getKVClient().get(key).thenAccept(read -> (exists(read) ? action : onDeleted).run());
    }

    private synchronized void watchAfter(final long seen) {
        if (isClosed) {
            return;
        }
        final AtomicBoolean hasEnded = new AtomicBoolean();
        final Runnable onEnded = () -> {
            if (!hasEnded.getAndSet(true)) {
                restartLater();
            }
        };
        final WatchOption option = WatchOption.builder()
                .withRevision(seen + 1)
                .withNoPut(true)
                .withRequireLeader(true)
                .build();
        watcher = etcd.getWatchClient()
                .watch(
                        key,
                        option,
                        Watch.listener(
                                response -> {
                                    if (!response.getEvents().isEmpty()) {
                                        onDeleted.run();
                                    }
                                },
                                error -> onEnded.run(),
                                onEnded));
    }

    private void restartLater() {
        if (!isClosed) {
            CompletableFuture.runAsync(this::closeWatcher, AFTER_DELAY)
                    .thenCompose(closed -> etcd.getKVClient().get(key))
                    .thenAccept(read -> {
                        if (exists(read)) {
                            watchAfter(read.getHeader().getRevision());
                        } else {
                            onDeleted.run();
                        }
                    })
                    .exceptionally(failure -> {
                        restartLater();
                        return null;
                    });
        }
    }

    private boolean exists(final GetResponse read) {
        return read.getKvs().stream().anyMatch(stored -> stored.getCreateRevision() <= revision);
    }

    private synchronized void closeWatcher() {
        watcher.close();
    }

    @Override
    public void close() {
        isClosed = true;
        closeWatcher();
    }
}
