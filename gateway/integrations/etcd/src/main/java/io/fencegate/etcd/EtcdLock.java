package io.fencegate.etcd;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.common.exception.ClosedClientException;
import io.etcd.jetcd.common.exception.ErrorCode;
import io.etcd.jetcd.common.exception.EtcdException;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.lease.LeaseGrantResponse;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.support.CloseableClient;
import io.etcd.jetcd.support.Observers;
import io.fencegate.client.external.ExternalLock;
import io.fencegate.client.external.IssuerRecord;
import io.fencegate.core.grant.Grant;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * One attempt to hold one lock: a leased key below the lock's prefix. The key with the lowest creation revision holds
 * the lock, and each waiter watches the key before its own. etcd's lock service works the same way, but cannot try
 * without waiting.
 *
 * <p>All but {@link #isHeld()} and {@link #grant()} runs on one thread.
 */
final class EtcdLock implements ExternalLock {
    /** A waiter also polls at this interval, so that it fails if etcd does. */
    private static final long RECHECK_SECONDS = 5;

    private final Semaphore changes = new Semaphore(0);
    private final Client etcd;
    private final ByteSequence prefix;
    private final ByteSequence key;
    private final long leaseId;
    private final CloseableClient keepAlive;
    private volatile DeletionWatch ownWatch;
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
        deadlineNs = deadlineAfter(lease.getTTL());
        keepAlive = etcd.getLeaseClient()
                .keepAlive(
                        leaseId,
                        Observers.<LeaseKeepAliveResponse>builder()
                                .onNext(this::onRenewed)
                                .onError(this::onRenewalFailed)
                                .onCompleted(this::onLost)
                                .build());
    }

    static EtcdLock create(final Client etcd, final String prefix, final Duration ttl)
            throws IOException, InterruptedException {
        final long seconds = ttl.plusSeconds(1).minusNanos(1).toSeconds();
        final CompletableFuture<LeaseGrantResponse> lease =
                etcd.getLeaseClient().grant(seconds);
        try {
            return new EtcdLock(etcd, prefix, EtcdCall.await(lease.copy()));
        } catch (final IOException | InterruptedException abandoned) {
            lease.thenAccept(late -> etcd.getLeaseClient().revoke(late.getID()));
            throw abandoned;
        }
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
        ownWatch = DeletionWatch.start(etcd, key, revision, this::onLost);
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
            final DeletionWatch previous = DeletionWatch.start(
                    etcd, keys.get(1).getKey(), queue.getHeader().getRevision(), changes::release);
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

    /** A lease outlives the deletion of its key, so a renewal counts only once a read has found the key. */
    private void onRenewed(final LeaseKeepAliveResponse renewal) {
        final long renewedNs = deadlineAfter(renewal.getTTL());
        final DeletionWatch watch = ownWatch;
        if (watch == null) {
            extendTo(renewedNs);
        } else {
            watch.confirm(() -> extendTo(renewedNs));
        }
    }

    /** After any other error, jetcd renews again; the deadline limits how long that may take. */
    private void onRenewalFailed(final Throwable failure) {
        if (failure instanceof ClosedClientException
                || failure instanceof EtcdException refusal && refusal.getErrorCode() == ErrorCode.NOT_FOUND) {
            onLost();
        }
    }

    /** Reads can complete out of order. */
    private synchronized void extendTo(final long renewedNs) {
        if (renewedNs - deadlineNs > 0) {
            deadlineNs = renewedNs;
        }
    }

    private static long deadlineAfter(final long ttlSeconds) {
        return System.nanoTime() + TimeUnit.SECONDS.toNanos(ttlSeconds);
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
