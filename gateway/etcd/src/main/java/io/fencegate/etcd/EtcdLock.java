package io.fencegate.etcd;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.lease.LeaseGrantResponse;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.support.CloseableClient;
import io.etcd.jetcd.support.Observers;
import io.fencegate.client.external.ExternalLock;
import io.fencegate.client.external.IssuerRecord;
import io.fencegate.core.grant.Grant;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * One attempt to hold one lock: a leased key below the lock's prefix. The key with the lowest creation revision holds the
 * lock, and each waiter watches the key before its own. etcd's lock service works the same way, but cannot try without
 * waiting.
 *
 * <p>All but {@link #isHeld()} and {@link #grant()} runs on one thread.
 */
final class EtcdLock implements ExternalLock {
    /** A waiter also looks this often, in case a watch was lost with its connection. */
    private static final long RECHECK_SECONDS = 5;

    private final Semaphore changes = new Semaphore(0);
    private final Client etcd;
    private final ByteSequence prefix;
    private final ByteSequence key;
    private final long leaseId;
    private final CloseableClient keepAlive;
    private Watch.Watcher ownWatch;
    private volatile Grant grant;
    private volatile long deadlineNs;
    private volatile boolean isLost;

    /** How an attempt ended. */
    enum Outcome {
        HELD,
        TAKEN,
        /** Its own key was deleted or has expired. */
        LOST
    }

    private EtcdLock(final Client etcd, final String prefix, final LeaseGrantResponse lease) {
        this.etcd = etcd;
        this.prefix = ByteSequence.from(prefix, StandardCharsets.UTF_8);
        leaseId = lease.getID();
        key = ByteSequence.from(prefix + Long.toHexString(leaseId), StandardCharsets.UTF_8);
        onRenewed(lease.getTTL());
        keepAlive =
                etcd.getLeaseClient().keepAlive(leaseId, Observers.observer(response -> onRenewed(response.getTTL())));
    }

    static EtcdLock create(final Client etcd, final String prefix, final Duration ttl)
            throws IOException, InterruptedException {
        final long seconds = ttl.plusSeconds(1).minusNanos(1).toSeconds();
        return new EtcdLock(etcd, prefix, EtcdCall.await(etcd.getLeaseClient().grant(seconds)));
    }

    Outcome acquire(final String resource, final IssuerRecord record, final boolean mayWait)
            throws IOException, InterruptedException {
        final long revision = EtcdCall.await(etcd.getKVClient()
                        .put(
                                key,
                                ByteSequence.EMPTY,
                                PutOption.builder().withLeaseId(leaseId).build()))
                .getHeader()
                .getRevision();
        ownWatch = watchDeletion(key, revision, this::onLost);
        while (true) {
            final GetResponse queue = ownAndPrevious(revision);
            final List<KeyValue> keys = queue.getKvs();
            if (keys.isEmpty() || !keys.get(0).getKey().equals(key) || !isHeld()) {
                return Outcome.LOST;
            }
            if (keys.size() == 1) {
                grant = record.grant(resource, keys.get(0).getCreateRevision());
                return Outcome.HELD;
            }
            if (!mayWait) {
                return Outcome.TAKEN;
            }
            final Watch.Watcher previous =
                    watchDeletion(keys.get(1).getKey(), queue.getHeader().getRevision(), changes::release);
            try (previous) {
                if (changes.tryAcquire(RECHECK_SECONDS, TimeUnit.SECONDS)) {
                    changes.drainPermits();
                }
            }
        }
    }

    private GetResponse ownAndPrevious(final long revision) throws IOException, InterruptedException {
        return EtcdCall.await(etcd.getKVClient()
                .get(
                        prefix,
                        GetOption.builder()
                                .isPrefix(true)
                                .withMaxCreateRevision(revision)
                                .withSortField(GetOption.SortTarget.CREATE)
                                .withSortOrder(GetOption.SortOrder.DESCEND)
                                .withLimit(2)
                                .build()));
    }

    private Watch.Watcher watchDeletion(final ByteSequence watched, final long after, final Runnable action) {
        return etcd.getWatchClient()
                .watch(
                        watched,
                        WatchOption.builder()
                                .withRevision(after + 1)
                                .withNoPut(true)
                                .build(),
                        response -> {
                            if (!response.getEvents().isEmpty()) {
                                action.run();
                            }
                        });
    }

    private void onRenewed(final long ttlSeconds) {
        deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(ttlSeconds);
    }

    private void onLost() {
        isLost = true;
        changes.release();
    }

    @Override
    public Grant grant() {
        return grant;
    }

    @Override
    public boolean isHeld() {
        if (System.nanoTime() - deadlineNs >= 0) {
            isLost = true;
        }
        return !isLost;
    }

    @Override
    public void close() {
        isLost = true;
        keepAlive.close();
        if (ownWatch != null) {
            ownWatch.close();
        }
        try {
            EtcdCall.await(etcd.getLeaseClient().revoke(leaseId));
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (final IOException ignored) {
            // The lease is no longer renewed, and expires.
        }
    }
}
