package io.fencegate.verification.floods;

import io.aeron.Aeron;
import io.fencegate.codecs.GatewayStreams;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.OpenEncoder;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Token;
import io.fencegate.verification.harness.Await;
import io.fencegate.verification.harness.client.GrantIssuer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends one kind of flood to a gateway, as fast as its thread can. It has the seal key, so it makes valid grants where
 * it needs them. One thread.
 */
final class FloodGenerator implements AutoCloseable {
    private static final long CLIENT_ID = 0xBADL;
    private static final long HEIR_ID = 0xBADBADL;
    private static final String RESOURCE = "flood";
    private static final int RECORD_LENGTH = 4096;
    private static final int GARBAGE_LENGTH = 200;
    private static final int HANDLES = 160;
    private static final int CROWD = 200;
    private static final String HISTORY = "flood/history";
    private static final int HISTORY_RECORDS = 200;
    private static final int REPLAYS_AT_ONCE = 8;
    private static final long OLD_TOKEN = Token.of(0, 1);
    private static final long SEQUENCE_AHEAD = 1L << 40;

    private final LongArrayList connections = new LongArrayList();
    private final Queue<WireClient> readers = new ArrayDeque<>();
    private final Random random = new Random(1);
    private final byte[] record;
    private final byte[] line = new byte[64];
    private final Flood flood;
    private final Aeron aeron;
    private final GrantIssuer issuer;
    private final long token;
    private WireClient flooder;
    private long serial;
    private long sent;

    /**
     * Connects, and sends the requests that the flood depends on.
     *
     * @param flood to pour
     * @param aeron client of the gateway's media driver
     * @param issuer seals its grants
     * @param serial above that of every token so far
     */
    FloodGenerator(final Flood flood, final Aeron aeron, final GrantIssuer issuer, final long serial) {
        this.flood = flood;
        this.aeron = aeron;
        this.serial = serial;
        record = new byte[flood == Flood.LONGREADS ? WireLimits.PAYLOAD_LENGTH_MAX : RECORD_LENGTH];
        this.issuer = issuer;
        token = Token.of(1, serial);
        flooder = new WireClient(aeron, CLIENT_ID);
        if (flood != Flood.HELLOS && flood != Flood.CROWDS) {
            prepare();
        }
    }

    private void prepare() {
        enter(flooder);
        await(flooder, () -> open(flooder, RESOURCE, CLIENT_ID));
        await(flooder, () -> flooder.write(token, 1, record));
        if (flood == Flood.HANDLES) {
            for (int i = 0; i < HANDLES; i++) {
                final String resource = RESOURCE + "/of/" + i;
                await(flooder, () -> open(flooder, resource, CLIENT_ID));
            }
        } else if (flood == Flood.STALE) {
            serial++;
            try (WireClient heir = new WireClient(aeron, HEIR_ID)) {
                enter(heir);
                await(heir, () -> open(heir, RESOURCE, HEIR_ID));
            }
        } else if (flood == Flood.REPLAYS) {
            await(flooder, () -> open(flooder, HISTORY, CLIENT_ID));
            for (int i = 1; i <= HISTORY_RECORDS && !flooder.hasHistory(); i++) {
                final int sequence = i;
                await(flooder, () -> flooder.write(token, sequence, record));
            }
        }
    }

    private static void enter(final WireClient client) {
        Await.working(() -> 0, client::isHeard, "the flooding client to connect");
        await(client, client::hello);
    }

    /** Sends one request and waits for its response. */
    private static void await(final WireClient client, final BooleanSupplier request) {
        final long answered = client.answered();
        Await.working(() -> 0, request, "a flood request to be sent");
        Await.working(client::drain, () -> client.answered() > answered, "a response to a flood request");
    }

    private boolean open(final WireClient client, final String resource, final long clientId) {
        final Grant grant = issuer.grant(resource, serial, clientId);
        return client.open(resource, grant.token(), grant.seal());
    }

    /** Sends the next request unless there is back pressure, and polls responses. */
    void pour() {
        switch (flood) {
            case HELLOS -> comeAndGo();
            case CROWDS -> crowd();
            case REPLAYS -> replay();
            default -> request();
        }
    }

    private void request() {
        if (!flooder.isHeard()) {
            flooder.close();
            flooder = new WireClient(aeron, CLIENT_ID);
            enter(flooder);
        }
        sent += next() ? 1 : 0;
        if (flood != Flood.DEAF) {
            flooder.drain();
        }
    }

    private void comeAndGo() {
        if (flooder.isHeard() && flooder.hello()) {
            sent++;
            flooder.close();
            flooder = new WireClient(aeron, CLIENT_ID);
        }
    }

    /** Adds publications one by one, and removes them all once the last is ready. */
    private void crowd() {
        if (connections.size() < CROWD) {
            connections.addLong(
                    aeron.asyncAddExclusivePublication("aeron:ipc?term-length=64k", GatewayStreams.REQUESTS_ID));
            sent++;
        } else if (aeron.getExclusivePublication(connections.getLong(CROWD - 1)) != null) {
            connections.forEachLong(aeron::asyncRemovePublication);
            connections.clear();
        }
    }

    private void replay() {
        if (readers.size() < REPLAYS_AT_ONCE) {
            readers.add(WireClient.replaying(aeron, CLIENT_ID));
            return;
        }
        final WireClient reader = readers.remove();
        if (reader.isReplayed()) {
            reader.close();
            sent++;
            return;
        }
        if (reader.isHeard()) {
            reader.replay(HISTORY);
        }
        reader.drain();
        readers.add(reader);
    }

    private boolean next() {
        return switch (flood) {
            case GARBAGE -> flooder.bytes(garbage());
            case HANDLES -> flooder.write(flooder.handle() - (int) (sent % HANDLES), OLD_TOKEN, 1, line);
            case NAMES -> {
                serial++;
                yield open(flooder, RESOURCE + "/" + serial, CLIENT_ID);
            }
            case FORGERIES -> flooder.open(RESOURCE, Token.of(2, 1), random.nextLong());
            case STALE -> flooder.write(token, 2, line);
            case GAPS -> flooder.write(token, SEQUENCE_AHEAD, line);
            case READS, LONGREADS, DEAF -> flooder.read(RESOURCE);
            case HELLOS, CROWDS, REPLAYS -> throw new IllegalStateException("flood=" + flood);
        };
    }

    private byte[] garbage() {
        final byte[] bytes = new byte[random.nextInt(GARBAGE_LENGTH)];
        random.nextBytes(bytes);
        if (bytes.length >= MessageHeaderEncoder.ENCODED_LENGTH && random.nextBoolean()) {
            new OpenEncoder().wrapAndApplyHeader(new UnsafeBuffer(bytes), 0, new MessageHeaderEncoder());
        }
        return bytes;
    }

    /** Returns the serial of its highest token. The next flood starts above it. */
    long serial() {
        return serial;
    }

    /** Returns the number of requests sent. */
    long sent() {
        return sent;
    }

    @Override
    public void close() {
        connections.forEachLong(aeron::asyncRemovePublication);
        CloseHelper.closeAll(readers);
        CloseHelper.close(flooder);
    }
}
