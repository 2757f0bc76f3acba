package io.fencegate.benchmarks.peers.redis;

import io.fencegate.benchmarks.peers.load.FencedWrites;
import io.fencegate.benchmarks.peers.load.Peer;
import io.fencegate.benchmarks.peers.load.PeerClient;
import io.fencegate.benchmarks.peers.load.PeerLoad;
import io.fencegate.benchmarks.peers.load.PeerLock;
import io.fencegate.benchmarks.peers.load.PeerLog;
import io.fencegate.benchmarks.peers.load.Pipeline;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import javax.net.SocketFactory;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;

/**
 * Redis or Valkey doing Fencegate's whole job with three scripts, each called by its digest: a lock whose grants are
 * numbered, a write that checks that number and appends to a stream, and a release that checks the owner. A connection of
 * jedis is not thread-safe, so each thread has its own.
 */
public final class RedisPeer implements Peer {
    private static final String ACQUIRE = """
            if not redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', 3600000) then return 0 end
            return redis.call('INCR', KEYS[2])
            """;
    private static final String WRITE = """
            if tonumber(ARGV[1]) < tonumber(redis.call('GET', KEYS[1])) then return 0 end
            redis.call('XADD', KEYS[2], '*', 'v', ARGV[2])
            return 1
            """;
    private static final String RELEASE = """
            if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
            return redis.call('DEL', KEYS[1])
            """;
    private static final byte[] TWO_KEYS = bytes("2");

    private final Sockets sockets;
    private final byte[] acquire;
    private final byte[] write;
    private final byte[] release;

    private RedisPeer(final Sockets sockets) {
        this.sockets = sockets;
        try (Jedis jedis = newConnection()) {
            // A rewrite of the growing streams would slow the server, and take a core from the next subject.
            jedis.configSet("auto-aof-rewrite-percentage", "0");
            acquire = bytes(jedis.scriptLoad(ACQUIRE));
            write = bytes(jedis.scriptLoad(WRITE));
            release = bytes(jedis.scriptLoad(RELEASE));
        }
    }

    /**
     * Serves load commands.
     *
     * @param args the server's port on this machine, and its certificate's file if it has TLS
     * @throws Exception if it fails
     */
    public static void main(final String[] args) throws Exception {
        final int port = Integer.parseInt(args[0]);
        PeerLoad.serveProcess(new RedisPeer(
                args.length > 1
                        ? Sockets.withTls(port, Path.of(args[1]))
                        : new Sockets(SocketFactory.getDefault(), port)));
    }

    /** Valkey reports its own version after that of the Redis that it is compatible with. */
    @Override
    public String version() {
        try (Jedis jedis = newConnection()) {
            return jedis.info("server")
                    .lines()
                    .filter(line -> line.startsWith("redis_version:") || line.startsWith("valkey_version:"))
                    .map(line -> line.substring(line.indexOf(':') + 1).strip())
                    .reduce((first, last) -> last)
                    .orElse("unknown");
        }
    }

    @Override
    public PeerLog log(final String name) {
        return new RedisLog(sockets.port(), name);
    }

    @Override
    public PeerClient connect() {
        return new Client(newConnection());
    }

    private Jedis newConnection() {
        return new Jedis(sockets);
    }

    private static boolean isOne(final Object reply) {
        if (reply instanceof Long number && (number == 0 || number == 1)) {
            return number == 1;
        }
        throw new IllegalStateException("neither 0 nor 1: reply=" + reply);
    }

    static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** One connection. */
    private final class Client implements PeerClient {
        private final Jedis jedis;

        Client(final Jedis jedis) {
            this.jedis = jedis;
        }

        @Override
        public FencedWrites open(final String resource, final long token) {
            final Resource opened = new Resource(jedis, resource);
            opened.token = bytes(Long.toString(token));
            jedis.set(opened.fenceKey, opened.token);
            return opened;
        }

        @Override
        public byte[] read(final String resource) {
            final List<Object> last = jedis.xrevrange(bytes(resource), bytes("+"), bytes("-"), 1);
            return last.isEmpty() ? null : (byte[]) ((List<?>) ((List<?>) last.get(0)).get(1)).get(1);
        }

        @Override
        public OptionalLong records(final String resource) {
            return OptionalLong.of(jedis.xlen(resource));
        }

        @Override
        public PeerLock lock(final String name) {
            return new Resource(jedis, name);
        }

        @Override
        public void close() {
            jedis.close();
        }
    }

    /** One client's use of a stream, its lock, and the counter that is its fence. */
    private final class Resource implements PeerLock, FencedWrites {
        private final byte[] owner = bytes(UUID.randomUUID().toString());
        private final Jedis jedis;
        private final byte[] streamKey;
        private final byte[] lockKey;
        private final byte[] fenceKey;
        private byte[] token;

        Resource(final Jedis jedis, final String name) {
            this.jedis = jedis;
            streamKey = bytes(name);
            lockKey = bytes(name + ":lock");
            fenceKey = bytes(name + ":fence");
        }

        @Override
        public long acquire() {
            return tryAcquire().orElseThrow(() -> new IllegalStateException("the lock is held, and has no queue"));
        }

        @Override
        public OptionalLong tryAcquire() {
            final long granted = (Long) jedis.evalsha(acquire, 2, lockKey, fenceKey, owner);
            if (granted == 0) {
                return OptionalLong.empty();
            }
            token = bytes(Long.toString(granted));
            return OptionalLong.of(granted);
        }

        @Override
        public boolean write(final byte[] payload) {
            return isOne(jedis.evalsha(write, 2, fenceKey, streamKey, token, payload));
        }

        @Override
        public Pipeline pipeline() {
            return new Batches(this);
        }

        @Override
        public void release() {
            if (!isOne(jedis.evalsha(release, 1, lockKey, owner))) {
                throw new IllegalStateException("the lock was lost");
            }
        }

        @Override
        public void close() {
            // Nothing is held but the connection.
        }
    }

    /** Pipelines as jedis does: commands are buffered, and the replies of a whole window are read together. */
    private final class Batches implements Pipeline {
        private final Resource resource;
        private final Connection connection;
        private Iterator<Object> replies = Collections.emptyIterator();
        private int unread;

        Batches(final Resource resource) {
            this.resource = resource;
            connection = resource.jedis.getConnection();
        }

        @Override
        public void send(final byte[] payload) {
            connection.sendCommand(
                    Command.EVALSHA, write, TWO_KEYS, resource.fenceKey, resource.streamKey, resource.token, payload);
            unread++;
        }

        @Override
        public boolean receive() {
            if (!replies.hasNext()) {
                replies = connection.getMany(unread).iterator();
                unread = 0;
            }
            return isOne(replies.next());
        }
    }
}
