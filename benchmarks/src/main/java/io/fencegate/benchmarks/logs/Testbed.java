package io.fencegate.benchmarks.logs;

import io.aeron.CommonContext;
import io.fencegate.assembly.process.Components;
import io.fencegate.benchmarks.local.WriteStream;
import io.fencegate.benchmarks.peers.client.LoadProcess;
import io.fencegate.benchmarks.peers.load.LogLoad;
import io.fencegate.benchmarks.peers.server.FencegateServer;
import io.fencegate.benchmarks.peers.server.Libraries;
import io.fencegate.benchmarks.peers.server.Programs;
import io.fencegate.benchmarks.peers.server.RedisServer;
import io.fencegate.benchmarks.peers.server.ServerProcess;
import io.fencegate.benchmarks.run.Scratch;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.client.EmbeddedDriver;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.address.LocalEndpoints;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Starts the server processes and the clients of one benchmark, and closes them in reverse order. One thread. */
final class Testbed implements AutoCloseable {
    private static final String REDIS = "redis";

    private final Components components = new Components(() -> false);
    private final RedisServer redisServer = new RedisServer(Programs.ofMachine());
    private final Path home;
    private final Path directory;
    private final String redisClassPath;

    Testbed(final Path home, final Scratch scratch) {
        this.home = home.toAbsolutePath();
        directory = components.add(scratch).directory().toAbsolutePath();
        redisClassPath =
                Libraries.under(this.home.resolve("benchmarks/target/peers")).classPathOf(REDIS);
    }

    /** Closes something with the testbed. */
    <T extends AutoCloseable> T add(final T component) {
        return components.add(component);
    }

    /** Starts a server with the default profile, and settings of the form {@code name=value}. */
    FencegateServer server(final String... settings) throws IOException {
        final List<String> launcher = List.of(home.resolve("fencegate").toString());
        return add(new FencegateServer(launcher, "laptop", newDirectory(), false, settings));
    }

    /** Returns why Redis cannot be measured, or null. */
    String redisMissing() {
        final String missing = redisClassPath == null
                ? "no client library in benchmarks/target/peers/" + REDIS
                : redisServer.missing();
        return missing == null ? null : missing + "; install: benchmarks/peers/install " + REDIS;
    }

    /** Starts Redis and its client's process, and opens an empty stream. */
    LoadProcess redis() throws IOException {
        final ServerProcess server = add(redisServer.start(newDirectory(), false));
        final List<String> command = Programs.java(
                redisClassPath, "io.fencegate.benchmarks.peers.redis.RedisPeer", Integer.toString(server.port()));
        final LoadProcess load = add(new LoadProcess(command, newDirectory()));
        load.call("log");
        return load;
    }

    /** Opens a log with the polling client over IPC. */
    LogLoad log(final FencegateServer server, final String name) {
        final FencegateClient client = client(server, Transport.IPC);
        return add(new LogLoad(new PollingLog(client, client, name)));
    }

    /**
     * Opens a log with each API over each transport. Writer and reader are separate clients.
     *
     * @param names gives the resource for a subject's name
     */
    Map<LogClient, LogLoad> subjects(final FencegateServer server, final UnaryOperator<String> names) {
        final Map<LogClient, LogLoad> loads = new LinkedHashMap<>();
        for (final Transport transport : Transport.values()) {
            final PollingLog polling = new PollingLog(
                    client(server, transport), client(server, transport), names.apply("polling-" + transport));
            loads.put(new LogClient(transport, "polling client"), add(new LogLoad(polling)));
            final ConnectionLog shared = new ConnectionLog(
                    add(connect(server, transport)),
                    add(connect(server, transport)),
                    names.apply("shared-" + transport));
            loads.put(new LogClient(transport, "FencegateConnection"), add(new LogLoad(shared)));
        }
        return loads;
    }

    /** Connects a polling client. Over UDP it has its own media driver. */
    FencegateClient client(final FencegateServer server, final Transport transport) {
        final LocalEndpoints endpoints = endpoints(server);
        final boolean isIpc = transport == Transport.IPC;
        final String driver = isIpc
                ? endpoints.aeronDirectory()
                : add(EmbeddedDriver.launch()).aeronDirectoryName();
        return add(FencegateClient.connect(
                WriteStream.pauseTolerant(driver, isIpc ? CommonContext.IPC_CHANNEL : server.udpChannel())
                        .withSequencer(endpoints.sequencer())));
    }

    /** Connects with the thread-safe API. The caller closes the connection. */
    static FencegateConnection connect(final FencegateServer server, final Transport transport) {
        final LocalEndpoints endpoints = endpoints(server);
        final String driver = URLEncoder.encode(endpoints.aeronDirectory(), StandardCharsets.UTF_8);
        final String gateway =
                transport == Transport.IPC ? "ipc&aeron-dir=" + driver.replace("+", "%20") : server.udpAddress();
        return FencegateConnection.connect(
                "fencegate://" + endpoints.sequencer().replace("0=", "") + "?ttl=1h&timeout=60s&gateway=" + gateway);
    }

    private static LocalEndpoints endpoints(final FencegateServer server) {
        return LocalEndpoints.read(server.endpointsFile().getParent());
    }

    private Path newDirectory() throws IOException {
        return Files.createTempDirectory(directory, "process-");
    }

    @Override
    public void close() {
        components.close();
    }

    /** A Java API over a transport. */
    record LogClient(Transport transport, String api) {
        @Override
        public String toString() {
            return transport.name() + ", " + api;
        }
    }
}
