package io.fencegate.benchmarks.peers.etcd;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.maintenance.StatusResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import io.fencegate.benchmarks.peers.load.FencedWrites;
import io.fencegate.benchmarks.peers.load.FuturePipeline;
import io.fencegate.benchmarks.peers.load.Peer;
import io.fencegate.benchmarks.peers.load.PeerClient;
import io.fencegate.benchmarks.peers.load.PeerLoad;
import io.fencegate.benchmarks.peers.load.PeerLock;
import io.fencegate.benchmarks.peers.load.Pipeline;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/**
 * etcd: a transaction compares the fence, a key of its own beside the value, with the writer's token, and puts the value
 * if they are equal. Each client of jetcd has a channel of its own, and its thread waits for each answer. Its lock is that
 * of etcd's lock service.
 */
public final class EtcdPeer implements Peer {
    private static final long ANSWER_DEADLINE_S = 30;
    private static final int LEADER_ATTEMPTS = 300;
    private static final long LEADER_PAUSE_MS = 100;
    private static final int DIGITS = 19;

    /** Null without TLS. */
    private final File certificate;

    private final String endpoint;
    private Client shared;

    private EtcdPeer(final String ports, final File certificate) throws Exception {
        this.certificate = certificate;
        endpoint = leaderOf(ports.split(","));
    }

    /**
     * Serves as the load of an etcd.
     *
     * @param args the members' client ports on this machine, separated by commas; then, for TLS, their certificate
     * @throws Exception if it fails
     */
    public static void main(final String[] args) throws Exception {
        PeerLoad.serveProcess(new EtcdPeer(args[0], args.length > 1 ? new File(args[1]) : null));
        // Threads of the library's may live on.
        System.exit(0);
    }

    @Override
    public String version() throws Exception {
        try (Client client = clientOf(endpoint)) {
            return await(client.getMaintenanceClient().statusMember(endpoint)).getVersion();
        }
    }

    @Override
    public PeerClient connect() throws SSLException {
        return new Connection(clientOf(endpoint));
    }

    @Override
    public PeerClient connectShared() throws SSLException {
        if (shared == null) {
            shared = clientOf(endpoint);
        }
        return new Connection(shared);
    }

    private Client clientOf(final String member) throws SSLException {
        final ClientBuilder builder = Client.builder().endpoints(member);
        if (certificate != null) {
            builder.authority("localhost").sslContext(tls -> tls.trustManager(certificate));
        }
        return builder.build();
    }

    @Override
    public void close() {
        if (shared != null) {
            shared.close();
        }
    }

    /** Clients connect to the leader, which saves them a hop. */
    private String leaderOf(final String[] ports) throws Exception {
        final String scheme = certificate == null ? "http" : "https";
        for (int attempt = 0; attempt < LEADER_ATTEMPTS; attempt++) {
            final String member = scheme + "://127.0.0.1:" + ports[attempt % ports.length];
            try (Client client = clientOf(member)) {
                final StatusResponse status =
                        await(client.getMaintenanceClient().statusMember(member));
                if (status.getLeader() == status.getHeader().getMemberId()) {
                    return member;
                }
            }
            Thread.sleep(LEADER_PAUSE_MS);
        }
        throw new IllegalStateException("etcd has no leader: ports=" + String.join(",", ports));
    }

    static <T> T await(final CompletableFuture<T> answer) throws Exception {
        return answer.get(ANSWER_DEADLINE_S, TimeUnit.SECONDS);
    }

    private static ByteSequence bytes(final String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }

    private final class Connection implements PeerClient {
        private final Client client;
        private final KV kv;
        private EtcdLock.Session session;

        Connection(final Client client) {
            this.client = client;
            kv = client.getKVClient();
        }

        @Override
        public FencedWrites open(final String resource, final long token) throws Exception {
            final ByteSequence fenceKey = bytes(resource + "/fence");
            // As many digits for each: etcd compares values byte by byte.
            final ByteSequence fence = bytes(String.format("%0" + DIGITS + "d", token));
            final List<KeyValue> before = await(kv.get(fenceKey)).getKvs();
            final Cmp unchanged = before.isEmpty()
                    ? new Cmp(fenceKey, Cmp.Op.EQUAL, CmpTarget.version(0))
                    : new Cmp(fenceKey, Cmp.Op.LESS, CmpTarget.value(fence));
            final TxnResponse opened = await(kv.txn()
                    .If(unchanged)
                    .Then(Op.put(fenceKey, fence, PutOption.DEFAULT))
                    .commit());
            if (!opened.isSucceeded()) {
                throw new IllegalStateException("the token is not the highest: token=" + token);
            }
            return new Writes(kv, resource, new Cmp(fenceKey, Cmp.Op.EQUAL, CmpTarget.value(fence)));
        }

        @Override
        public byte[] read(final String resource) throws Exception {
            final List<KeyValue> found = await(kv.get(bytes(resource))).getKvs();
            return found.isEmpty() ? null : found.get(0).getValue().getBytes();
        }

        @Override
        public PeerLock lock(final String name) throws Exception {
            if (session == null) {
                session = EtcdLock.Session.open(client.getLeaseClient());
            }
            return new EtcdLock(client, session, bytes(name));
        }

        @Override
        public void close() {
            if (session != null) {
                session.close();
            }
            if (client != shared) {
                client.close();
            }
        }
    }

    private record Writes(KV kv, String resource, Cmp isHolder) implements FencedWrites {
        @Override
        public boolean write(final byte[] payload) throws Exception {
            return await(start(payload));
        }

        @Override
        public Pipeline pipeline() {
            return new FuturePipeline(this::start);
        }

        private CompletableFuture<Boolean> start(final byte[] payload) {
            return kv.txn()
                    .If(isHolder)
                    .Then(Op.put(bytes(resource), ByteSequence.from(payload), PutOption.DEFAULT))
                    .commit()
                    .thenApply(TxnResponse::isSucceeded);
        }
    }
}
