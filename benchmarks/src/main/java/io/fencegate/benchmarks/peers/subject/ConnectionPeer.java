package io.fencegate.benchmarks.peers.subject;

import io.fencegate.benchmarks.peers.load.FencedWrites;
import io.fencegate.benchmarks.peers.load.Peer;
import io.fencegate.benchmarks.peers.load.PeerClient;
import io.fencegate.benchmarks.peers.load.PeerLoad;
import io.fencegate.benchmarks.peers.load.PeerLock;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.connection.ConnectionString;
import io.fencegate.client.connection.FencedLock;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.connection.address.LocalEndpoints;
import io.fencegate.client.error.LockLostException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.agrona.CloseHelper;

/** Fencegate through its high-level API, over IPC. */
public final class ConnectionPeer implements Peer {
    private final Path directory;

    private ConnectionPeer(final Path directory) {
        this.directory = directory;
    }

    /**
     * Serves load commands.
     *
     * @param args the server's endpoints file
     */
    public static void main(final String[] args) throws Exception {
        PeerLoad.serveProcess(new ConnectionPeer(Path.of(args[0]).getParent()));
    }

    @Override
    public String version() {
        return "";
    }

    @Override
    public PeerClient connect() {
        final String encoded =
                URLEncoder.encode(directory.toString(), StandardCharsets.UTF_8).replace("+", "%20");
        // The rig suspends this server while it measures others.
        return new Client(
                FencegateConnection.connect(ConnectionString.LOCAL + "?ttl=1h&timeout=60s&dir=" + encoded),
                LocalEndpoints.read(directory));
    }

    @Override
    public void close() {
        // Each client closes its own connection.
    }

    /** One connection. */
    private record Client(FencegateConnection gate, LocalEndpoints endpoints) implements PeerClient {
        @Override
        public FencedWrites open(final String resource, final long token) {
            final FencedLock lock = gate.lock(resource);
            if (!lock.tryLock()) {
                revoke(resource);
                lock.lock();
            }
            return new Writes(lock.held());
        }

        /** The old holder is not notified, so it is the gateway that refuses its next write. */
        private void revoke(final String resource) {
            try (FencegateClient operator = FencegateClient.connect(
                    ClientConfig.of(endpoints.aeronDirectory()).withSequencer(endpoints.sequencer()))) {
                operator.revoke(resource);
            }
        }

        @Override
        public byte[] read(final String resource) {
            return gate.read(resource).orElseThrow().payload();
        }

        @Override
        public PeerLock lock(final String name) {
            return new Locking(gate.lock(name));
        }

        @Override
        public void close() {
            gate.close();
        }
    }

    /** Blocking writes under a held lock. */
    private record Writes(HeldLock held) implements FencedWrites {
        @Override
        public boolean write(final byte[] payload) {
            try {
                return held.write(payload).verdict().isSuccess();
            } catch (final LockLostException fenced) {
                return false;
            }
        }

        @Override
        public void close() {
            held.close();
        }
    }

    /** Unlike a bare lease, each acquire also raises the fence and syncs it to disk. */
    private static final class Locking implements PeerLock {
        private final FencedLock lock;
        private HeldLock held;

        Locking(final FencedLock lock) {
            this.lock = lock;
        }

        @Override
        public long acquire() {
            lock.lock();
            return onAcquired();
        }

        @Override
        public OptionalLong tryAcquire() {
            return lock.tryLock() ? OptionalLong.of(onAcquired()) : OptionalLong.empty();
        }

        private long onAcquired() {
            held = lock.held();
            return held.token();
        }

        @Override
        public void release() {
            held.close();
        }

        @Override
        public void close() {
            CloseHelper.close(held);
        }
    }
}
