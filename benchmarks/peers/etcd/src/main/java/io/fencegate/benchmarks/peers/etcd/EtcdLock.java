package io.fencegate.benchmarks.peers.etcd;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.Lease;
import io.etcd.jetcd.Lock;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.etcd.jetcd.lock.LockResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.support.CloseableClient;
import io.fencegate.benchmarks.peers.load.PeerLock;
import io.grpc.stub.StreamObserver;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * etcd's lock service: a key under the client's lease, which is kept alive as long as the lock may be wanted. The number
 * of a grant is the store's revision at that moment; the key of each later grant is a later change.
 */
final class EtcdLock implements PeerLock {
    private static final long TTL_S = 60;
    private static final long TRY_MS = 300;

    private final Lock locks;
    private final Lease leases;
    private final ByteSequence name;
    private final long lease;
    private final KV kv;
    private ByteSequence key;

    EtcdLock(final Client client, final Session session, final ByteSequence name) {
        locks = client.getLockClient();
        leases = client.getLeaseClient();
        this.name = name;
        lease = session.lease;
        kv = client.getKVClient();
    }

    @Override
    public long acquire() throws Exception {
        return held(EtcdPeer.await(locks.lock(name, lease)));
    }

    @Override
    public OptionalLong tryAcquire() throws Exception {
        // A lease for this attempt alone: the queue forgets who stops waiting when that is revoked.
        final long attempt = EtcdPeer.await(leases.grant(TTL_S)).getID();
        try {
            return OptionalLong.of(held(locks.lock(name, attempt).get(TRY_MS, TimeUnit.MILLISECONDS)));
        } catch (final TimeoutException stillHeld) {
            EtcdPeer.await(leases.revoke(attempt));
            return OptionalLong.empty();
        }
    }

    private long held(final LockResponse granted) {
        key = granted.getKey();
        return granted.getHeader().getRevision();
    }

    @Override
    public byte[] read() throws Exception {
        return EtcdPeer.await(kv.get(name)).getKvs().stream()
                .map(found -> found.getValue().getBytes())
                .findFirst()
                .orElse(null);
    }

    /** One transaction checks that the holder's key still exists, and stores the value. */
    @Override
    public boolean write(final byte[] payload) throws Exception {
        final Cmp isHolder = new Cmp(key, Cmp.Op.GREATER, CmpTarget.version(0));
        final Op store = Op.put(name, ByteSequence.from(payload), PutOption.DEFAULT);
        return EtcdPeer.await(kv.txn().If(isHolder).Then(store).commit()).isSucceeded();
    }

    @Override
    public void release() throws Exception {
        EtcdPeer.await(locks.unlock(key));
    }

    @Override
    public void close() {
        // What is held goes with the session.
    }

    /** The lease that a client's locks share. */
    record Session(Lease leases, long lease, CloseableClient alive) {
        static Session open(final Lease leases) throws Exception {
            final long lease = EtcdPeer.await(leases.grant(TTL_S)).getID();
            return new Session(leases, lease, leases.keepAlive(lease, new Unheard()));
        }

        void close() {
            alive.close();
            leases.revoke(lease);
        }
    }

    /** That the lease lives on is nothing to act on. */
    private static final class Unheard implements StreamObserver<LeaseKeepAliveResponse> {
        @Override
        public void onNext(final LeaseKeepAliveResponse kept) {
            // As it should be.
        }

        @Override
        public void onError(final Throwable cause) {
            // A lost lease is told by the unlock that finds no key, or by a number that does not rise.
        }

        @Override
        public void onCompleted() {
            // The session was closed.
        }
    }
}
