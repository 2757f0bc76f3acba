package io.fencegate.etcd;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.fencegate.client.external.ExternalLock;
import io.fencegate.client.external.IssuerRecord;
import io.fencegate.client.external.LockNames;
import io.fencegate.client.external.LockService;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Issuer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Locks in etcd, whose token is the revision that created the holder's key.
 * <pre>{@code
 * try (var gate = FencegateConnection.connect("fencegate://?gateway=gw", new EtcdLocks(etcd, "/fencegate"));
 *         var held = gate.lock("orders").acquire()) {
 *     held.write(bytes);
 * }
 * }</pre>
 *
 * <p>A lock excludes {@code etcdctl lock ROOT/locks/NAME}. Each has an etcd lease, whose TTL is the lock's, rounded up
 * to seconds and to the server's minimum. A call to etcd fails after 10 s.
 *
 * <p>Thread-safe.
 */
public final class EtcdLocks implements LockService {
    private final Client etcd;
    private final String root;

    /**
     * Creates the service, without contacting etcd.
     *
     * @param etcd a client, which the caller closes after the connection
     * @param root the key prefix below which the locks and the issuer's record are kept
     */
    public EtcdLocks(final Client etcd, final String root) {
        this.etcd = Objects.requireNonNull(etcd, "etcd");
        this.root = root.endsWith("/") ? root : root + "/";
    }

    /**
     * Returns the issuer of this service's tokens. The first call for a root creates its record.
     *
     * @return the value for {@code tokens.issuer} and {@code --issuer}
     * @throws IOException if etcd cannot be reached, or the record is malformed
     * @throws InterruptedException if the thread is interrupted
     */
    public Issuer issuer() throws IOException, InterruptedException {
        return record().issuer();
    }

    /**
     * Returns the grant for a lock that the caller holds through etcd's lock service, under any name. Pass it to
     * {@code FencegateClient.open} to make fenced writes. The caller keeps the lock and releases it.
     *
     * <p>The token is the {@code create_revision} of the lock key plus the issuer's offset, as for this service's own
     * locks. It is not the revision in the header of the lock response.
     *
     * @param resource the resource that the lock protects; all its writers must use the same lock
     * @param lockKey the caller's own key, from {@code LockResponse.getKey()}
     * @return the grant
     * @throws IllegalStateException if the key does not exist, or is waiting for the lock
     * @throws IOException if etcd cannot be reached, or the issuer's record is malformed
     * @throws InterruptedException if the thread is interrupted
     */
    public Grant grantOf(final String resource, final ByteSequence lockKey) throws IOException, InterruptedException {
        // Read first: a former holder that read a new offset would get a token above its successor's.
        final IssuerRecord record = record();
        final int prefixLength = lockKey.toString(StandardCharsets.ISO_8859_1).lastIndexOf('/') + 1;
        final GetOption oldest = GetOption.builder()
                .isPrefix(true)
                .withSortField(GetOption.SortTarget.CREATE)
                .withSortOrder(GetOption.SortOrder.ASCEND)
                .withLimit(1)
                .build();
        final List<KeyValue> head = prefixLength == 0
                ? List.of()
                : EtcdCall.await(etcd.getKVClient().get(lockKey.substring(0, prefixLength), oldest))
                        .getKvs();
        if (head.isEmpty() || !head.get(0).getKey().equals(lockKey)) {
            throw new IllegalStateException("The key " + lockKey + " does not hold its lock: it is gone, is still"
                    + " waiting, or is not a lock key. Acquire the lock, and pass your own key.");
        }
        return record.grant(resource, head.get(0).getCreateRevision());
    }

    @Override
    public Optional<ExternalLock> acquire(final String name, final Duration ttl, final boolean mayWait)
            throws IOException, InterruptedException {
        while (true) {
            final IssuerRecord record = record();
            final EtcdLock lock = EtcdLock.create(etcd, root + "locks/" + LockNames.encode(name) + "/", ttl);
            boolean isGranted = false;
            try {
                final EtcdLock.Outcome outcome = lock.acquire(name, record, mayWait);
                if (outcome == EtcdLock.Outcome.TAKEN) {
                    return Optional.empty();
                }
                isGranted = outcome == EtcdLock.Outcome.HELD && record.equals(record());
            } finally {
                if (!isGranted) {
                    lock.close();
                }
            }
            if (isGranted) {
                return Optional.of(lock);
            }
        }
    }

    private IssuerRecord record() throws IOException, InterruptedException {
        final ByteSequence key = ByteSequence.from(root + "issuer", StandardCharsets.UTF_8);
        while (true) {
            final List<KeyValue> stored =
                    EtcdCall.await(etcd.getKVClient().get(key)).getKvs();
            if (!stored.isEmpty()) {
                return IssuerRecord.parse(
                        Issuer.Kind.ETCD, stored.get(0).getValue().getBytes(), root + "issuer");
            }
            EtcdCall.await(etcd.getKVClient()
                    .txn()
                    .If(new Cmp(key, Cmp.Op.EQUAL, CmpTarget.version(0)))
                    .Then(Op.put(key, ByteSequence.from(IssuerRecord.random()), PutOption.DEFAULT))
                    .commit());
        }
    }
}
