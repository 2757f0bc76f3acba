package io.fencegate.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SslOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.ObjectOutput;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.ProtocolVersion;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisProtocol;

/** One connection of Jedis or Lettuce, which logs in over TLS in that library's own way. */
final class StockClient implements AutoCloseable {
    static final String PRINCIPAL = "alice";
    static final String SECRET = "correct-horse-battery";

    private static final int TIMEOUT_MS = 60_000;

    /** A library and a protocol. */
    enum Kind {
        JEDIS_RESP2,
        JEDIS_RESP3,
        LETTUCE_RESP2,
        LETTUCE_RESP3
    }

    private final BiFunction<String, String[], Object> send;
    private final Runnable onClose;

    private StockClient(final BiFunction<String, String[], Object> send, final Runnable onClose) {
        this.send = send;
        this.onClose = onClose;
    }

    static StockClient connect(final Kind kind, final InetSocketAddress address, final TestCertificate server)
            throws GeneralSecurityException, IOException {
        final HostAndPort at = new HostAndPort(address.getAddress().getHostAddress(), address.getPort());
        return switch (kind) {
            case JEDIS_RESP2 -> jedis(at, server, RedisProtocol.RESP2);
            case JEDIS_RESP3 -> jedis(at, server, RedisProtocol.RESP3);
            case LETTUCE_RESP2 -> lettuce(at, server, ProtocolVersion.RESP2);
            case LETTUCE_RESP3 -> lettuce(at, server, ProtocolVersion.RESP3);
        };
    }

    /** Returns null, a long, a string, or a list of these. A map is a list of its keys and values in turn. */
    Object call(final String command, final String... arguments) {
        return plain(send.apply(command, arguments));
    }

    @Override
    public void close() {
        onClose.run();
    }

    @SuppressWarnings("deprecation") // Its replacement reads the trusted certificates only from a key store's file.
    private static StockClient jedis(final HostAndPort at, final TestCertificate server, final RedisProtocol protocol)
            throws GeneralSecurityException, IOException {
        final Jedis jedis = new Jedis(
                at,
                DefaultJedisClientConfig.builder()
                        .protocol(protocol)
                        .user(PRINCIPAL)
                        .password(SECRET)
                        .clientName("jedis")
                        .timeoutMillis(TIMEOUT_MS)
                        .ssl(true)
                        .sslSocketFactory(server.clientContext(null).getSocketFactory())
                        .build());
        return new StockClient(
                (command, arguments) -> jedis.sendCommand(() -> command.getBytes(UTF_8), arguments), jedis::close);
    }

    private static StockClient lettuce(
            final HostAndPort at, final TestCertificate server, final ProtocolVersion protocol)
            throws GeneralSecurityException, IOException {
        final RedisClient client = RedisClient.create(RedisURI.Builder.redis(at.getHost(), at.getPort())
                .withSsl(true)
                .withAuthentication(PRINCIPAL, SECRET)
                .withClientName("lettuce")
                .build());
        client.setOptions(ClientOptions.builder()
                .protocolVersion(protocol)
                .sslOptions(SslOptions.builder().trustManager(server.trust()).build())
                .build());
        final StatefulRedisConnection<String, String> connection = client.connect();
        return new StockClient(
                (command, arguments) -> connection
                        .sync()
                        .dispatch(
                                () -> command.getBytes(UTF_8),
                                new ObjectOutput<>(StringCodec.UTF8),
                                new CommandArgs<>(StringCodec.UTF8).addValues(arguments)),
                client::close);
    }

    private static Object plain(final Object reply) {
        if (reply instanceof byte[] bytes) {
            return new String(bytes, UTF_8);
        }
        if (reply instanceof Map<?, ?> map) {
            return plain(new ArrayList<>(map.entrySet()));
        }
        if (!(reply instanceof List<?> list)) {
            return reply;
        }
        final List<Object> values = new ArrayList<>();
        for (final Object element : list) {
            if (element instanceof Map.Entry<?, ?> entry) {
                values.add(plain(entry.getKey()));
                values.add(plain(entry.getValue()));
            } else {
                values.add(plain(element));
            }
        }
        return values;
    }
}
