package io.fencegate.etcd;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import io.fencegate.client.external.ExternalLock;
import io.fencegate.client.external.IssuerRecord;
import io.fencegate.client.external.LockNames;
import io.fencegate.client.external.LockService;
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
