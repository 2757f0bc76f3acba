package io.fencegate.benchmarks.peers.client;

import io.fencegate.benchmarks.peers.load.FencedWrites;
import io.fencegate.benchmarks.peers.load.Peer;
import io.fencegate.benchmarks.peers.load.PeerClient;
import io.fencegate.benchmarks.peers.load.PeerLoad;
import io.fencegate.benchmarks.peers.load.PeerLock;
import io.fencegate.benchmarks.peers.load.Pipeline;
import io.fencegate.benchmarks.run.ProgramOutput;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.LastRecord;
import io.fencegate.client.Receipt;
import io.fencegate.client.connection.FencedLock;
import io.fencegate.client.connection.FencedMutex;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.connection.address.LocalEndpoints;
import io.fencegate.client.error.LockLostException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.agrona.CloseHelper;

/** Fencegate through its thread-safe API. */
public final class ConnectionPeer implements Peer {
    private final Path directory;
    private final String url;
    private final List<String> revokeCommand;
    private FencegateConnection shared;
    private FencegateClient operator;

    private ConnectionPeer(final Path directory, final String url, final List<String> revokeCommand) {
        this.directory = directory;
        this.url = url;
        this.revokeCommand = revokeCommand;
    }

    /** Serves load commands. The arguments are the server's data directory and a connection string. */
    public static void main(final String[] args) throws Exception {
        PeerLoad.serveProcess(new ConnectionPeer(Path.of(args[0]), args[1], List.of()));
    }

    /** The load process of a cluster, which has no local data directory. */
    public static final class Remote {
        private Remote() {}

        /** Serves load commands. The arguments are a connection string, and the command that revokes a lease. */
        public static void main(final String[] args) throws Exception {
            PeerLoad.serveProcess(
                    new ConnectionPeer(null, args[0], List.of(args).subList(1, args.length)));
        }
    }

    @Override
    public PeerClient connect() {
        return new Client(FencegateConnection.connect(url));
    }

    @Override
    public PeerClient connectShared() {
        if (shared == null) {
            shared = FencegateConnection.connect(url);
        }
        return new Client(shared);
    }

    /** The old holder is not notified, so it is the gateway that refuses its next write. */
    private void revoke(final String resource) throws IOException {
        if (directory == null) {
            final List<String> command = new ArrayList<>(revokeCommand);
            command.add(resource);
            ProgramOutput.of(new ProcessBuilder(command)).checked("fencegate revoke");
            return;
        }
        if (operator == null) {
            final LocalEndpoints endpoints = LocalEndpoints.read(directory);
            operator = FencegateClient.connect(
                    ClientConfig.of(endpoints.aeronDirectory()).withSequencer(endpoints.sequencer()));
        }
        operator.revoke(resource);
    }

    /** An operator's session lasts no longer than the client that needed it, so that none is open during a block. */
    private void closeOperator() {
        CloseHelper.close(operator);
        operator = null;
    }

    @Override
    public void close() {
        CloseHelper.close(shared);
    }

    /** One thread's use of a connection. */
    private final class Client implements PeerClient {
        private final FencegateConnection gate;

        Client(final FencegateConnection gate) {
            this.gate = gate;
        }

        @Override
        public FencedWrites open(final String resource, final long token) throws IOException {
            final FencedLock lock = gate.lock(resource);
            if (!lock.tryLock()) {
                revoke(resource);
                lock.lock();
            }
            return new Writes(lock.held());
        }

        @Override
        public byte[] read(final String resource) {
            return gate.read(resource).orElseThrow().payload();
        }

        @Override
        public OptionalLong records(final String resource) {
            return OptionalLong.of(gate.read(resource).orElseThrow().offset() + 1);
        }

        @Override
        public PeerLock lock(final String name) {
            return new Locking(gate.lock(name), gate.mutex(name));
        }

        @Override
        public void close() {
            closeOperator();
            if (gate != shared) {
                gate.close();
            }
        }
    }

    /** Calls of {@code writeAsync}, which itself blocks while too many writes are unacknowledged. */
    private record AsyncWrites(HeldLock held, Queue<CompletableFuture<Receipt>> pending) implements Pipeline {
        @Override
        public void send(final byte[] payload) {
            try {
                pending.add(held.writeAsync(payload));
            } catch (final LockLostException fenced) {
                pending.add(CompletableFuture.failedFuture(fenced));
            }
        }

        @Override
        public boolean receive() throws InterruptedException, ExecutionException {
            try {
                return pending.remove().get().verdict().isSuccess();
            } catch (final ExecutionException failure) {
                if (failure.getCause() instanceof LockLostException) {
                    return false;
                }
                throw failure;
            }
        }
    }

    /** Writes under a held lock. */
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
        public Pipeline pipeline() {
            return new AsyncWrites(held, new ArrayDeque<>());
        }

        @Override
        public void close() {
            held.close();
        }
    }

    /** Unlike a bare lease, each acquire also shuts out the earlier holders. */
    private static final class Locking implements PeerLock {

        private final FencedMutex mutex;
        private final FencedLock lock;
        private HeldLock held;

        Locking(final FencedLock lock, final FencedMutex mutex) {
            this.mutex = mutex;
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
        public boolean write(final byte[] payload) {
            return held.write(payload).verdict().isSuccess();
        }

        @Override
        public byte[] read() {
            return held.read().map(LastRecord::payload).orElse(null);
        }

        @Override
        public boolean writeOnce(final byte[] payload) throws InterruptedException {
            return mutex.write(payload).verdict().isSuccess();
        }

        @Override
        public void release() {
            held.close();
        }

        @Override
        public void startRelease() {
            held.closeInBackground();
        }

        @Override
        public void close() {
            CloseHelper.close(held);
        }
    }
}
