package io.fencegate.benchmarks.peers.redis;

import static io.fencegate.benchmarks.peers.redis.RedisPeer.bytes;

import io.fencegate.benchmarks.peers.load.PeerLog;
import io.fencegate.benchmarks.peers.load.RecordCheck;
import java.util.Iterator;
import java.util.List;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol.Command;

/**
 * A Redis stream, without fencing. The record with offset N has the ID 0-(N+1) and one field. Replies stay byte arrays,
 * because jedis's typed calls would add a map and strings for each entry.
 */
final class RedisLog implements PeerLog {
    private static final int PAGE = 1000;
    private static final int TIMEOUT_MS = 60_000;
    private static final byte[] FIELD = bytes("v");
    private static final byte[] COUNT = bytes("COUNT");
    private static final byte[] PAGE_COUNT = bytes(Integer.toString(PAGE));
    private static final byte[] BLOCK = bytes("BLOCK");
    private static final byte[] FOREVER = bytes("0");
    private static final byte[] STREAMS = bytes("STREAMS");
    private static final byte[] END = bytes("+");

    private final Jedis writer;
    private final Jedis reader;
    private final byte[] key;
    private long count;

    RedisLog(final int port, final String name) {
        writer = new Jedis("127.0.0.1", port, TIMEOUT_MS);
        reader = new Jedis("127.0.0.1", port, TIMEOUT_MS);
        key = bytes(name);
    }

    @Override
    public void append(final byte[] payload) {
        writer.sendCommand(Command.XADD, key, id(++count), FIELD, payload);
    }

    @Override
    public void appendAll(final Iterator<byte[]> payloads) {
        try (Pipeline pipeline = writer.pipelined()) {
            while (payloads.hasNext()) {
                pipeline.sendCommand(Command.XADD, key, id(++count), FIELD, payloads.next());
                if (count % PAGE == 0) {
                    pipeline.sync();
                }
            }
        }
    }

    @Override
    public void read(final RecordCheck check) {
        List<?> entries;
        do {
            entries = (List<?>) reader.sendCommand(Command.XRANGE, key, id(check.next() + 1), END, COUNT, PAGE_COUNT);
            deliver(entries, check);
        } while (entries.size() == PAGE);
    }

    @Override
    public void follow(final RecordCheck check) {
        while (!check.isComplete()) {
            final byte[] after = id(check.next());
            final Object streams =
                    reader.sendCommand(Command.XREAD, COUNT, PAGE_COUNT, BLOCK, FOREVER, STREAMS, key, after);
            deliver((List<?>) element(element(streams, 0), 1), check);
        }
    }

    private static void deliver(final List<?> entries, final RecordCheck check) {
        for (final Object entry : entries) {
            check.onRecord((byte[]) element(element(entry, 1), 1));
        }
    }

    private static Object element(final Object array, final int index) {
        return ((List<?>) array).get(index);
    }

    private static byte[] id(final long sequence) {
        return bytes("0-" + sequence);
    }

    @Override
    public void close() {
        writer.close();
        reader.close();
    }
}
