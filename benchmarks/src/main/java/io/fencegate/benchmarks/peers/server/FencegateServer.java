package io.fencegate.benchmarks.peers.server;

import io.fencegate.assembly.config.Setting;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.benchmarks.local.FreeEndpoints;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.client.connection.ConnectionString;
import io.fencegate.client.connection.address.LocalEndpoints;
import io.fencegate.tuning.Profile;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** {@code fencegate up} with a shipped profile, in its own process. One thread. */
public final class FencegateServer implements AutoCloseable {
    /** The server may be suspended while others are measured. */
    public static final String URL_TIMEOUTS = "?ttl=1h&timeout=60s";

    private final List<String> udp = FreeEndpoints.find(2);
    private final List<String> launcher;
    private final Path endpointsFile;
    private final ServerProcess process;
    private final boolean spins;

    /**
     * Starts the server, and waits until it is ready.
     *
     * @param launcher the command that stands for {@code fencegate}
     * @param isSynced whether writes and grants are on disk before their responses are sent
     * @param settings further ones, as {@code name=value}; the sequencer has one node unless they say otherwise
     */
    public FencegateServer(
            final List<String> launcher,
            final String profile,
            final Path directory,
            final boolean isSynced,
            final String... settings)
            throws IOException {
        this.launcher = launcher;
        final String durability = isSynced ? "disk" : "process";
        final List<String> command = new ArrayList<>(launcher);
        command.addAll(List.of("up", "--attached", "--profile=" + profile, "--dir=" + directory));
        command.add("--set=" + Settings.SEQUENCER_DURABILITY.name() + "=" + durability);
        Map.of(
                        Settings.JOURNAL_DURABILITY,
                        durability,
                        Settings.GATEWAY_UDP_REQUESTS,
                        udp.get(0),
                        Settings.GATEWAY_UDP_RESPONSES,
                        udp.get(1))
                .forEach((setting, value) -> command.add("--set=" + setting.name() + "=" + value));
        if (!has(settings, Settings.SEQUENCER_NODES)) {
            command.add("--nodes=1");
        }
        for (final String setting : settings) {
            command.add("--set=" + setting);
        }
        endpointsFile = DataDirectory.endpointsFile(directory);
        spins = "spin".equals(Profile.named(profile).values().get(Settings.THREADS_IDLE.name()));
        process = ServerProcess.start(command, directory, 0, started -> Files.exists(endpointsFile));
    }

    private static boolean has(final String[] settings, final Setting<?> wanted) {
        return Stream.of(settings).anyMatch(setting -> setting.startsWith(wanted.name() + "="));
    }

    /** Starts {@code fencegate proxy} over IPC, with a directory for its log and one more JVM flag, and waits for it. */
    public ServerProcess startProxy(final Path directory, final String jvmFlag) throws IOException {
        final int port = ServerProcess.freePort();
        final String jvmFlags = System.getenv().getOrDefault("FENCEGATE_JVM_ARGS", "") + " " + jvmFlag;
        final List<String> command = new ArrayList<>(List.of("env", "FENCEGATE_JVM_ARGS=" + jvmFlags));
        command.addAll(launcher);
        command.addAll(List.of("proxy", "--dir=" + directory(), "--set=proxy.listen=127.0.0.1:" + port));
        return ServerProcess.start(command, directory, port, ServerProcess::hasPrintedReady);
    }

    /** Returns the gateway's channel for a client with its own media driver. */
    public String udpChannel() {
        return "aeron:udp?endpoint=" + udp.get(0) + "|control=" + udp.get(1);
    }

    /** Returns the connection string of an IPC client that finds the server through its data directory. */
    public String localUrl() {
        return ConnectionString.LOCAL + URL_TIMEOUTS + "&dir="
                + encode(directory().toString());
    }

    /** Returns a connection string with the addresses. An IPC client uses the server's media driver. */
    public String url(final Transport transport) {
        final LocalEndpoints endpoints = LocalEndpoints.read(directory());
        final String gateway = transport == Transport.IPC
                ? "ipc&aeron-dir=" + encode(endpoints.aeronDirectory())
                : urlForm(udpChannel());
        return "fencegate://" + endpoints.sequencer().replaceAll("\\d=", "") + URL_TIMEOUTS + "&gateway=" + gateway;
    }

    /** Turns the UDP channel of a gateway into a connection string's parameter. */
    private static String urlForm(final String channel) {
        return channel.replaceAll("aeron:udp\\?endpoint=([^|]+)\\|control=[^:]+:", "$1/");
    }

    private static String encode(final String path) {
        return URLEncoder.encode(path, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Returns the server's data directory. */
    public Path directory() {
        return endpointsFile.getParent();
    }

    /** {@return whether the event loop spins on a core of its own} */
    public boolean spins() {
        return spins;
    }

    public ProcessHandle handle() {
        return process.handle();
    }

    /** Runs a task of a few seconds at most while the server is suspended, and returns its result. */
    public <T> T whileSuspended(final Callable<T> task) throws Exception {
        return process.whileSuspended(task);
    }

    @Override
    public void close() {
        process.close();
    }
}
