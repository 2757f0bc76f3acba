package io.fencegate.app;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.fencegate.assembly.output.Terminal;
import io.fencegate.client.FencegateClient;
import io.fencegate.codecs.WireLimits;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Ticket;
import io.fencegate.transport.net.HostAddresses;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;

/**
 * The training run for class data sharing: loads the classes that short commands need, so that the launcher can archive
 * them for a faster start. It prints the help, and runs commands that time out on sockets of its own.
 *
 * <p>One class that is missing from the archive can cost a command 50 ms, because the JVM opens jar after jar to find
 * it. So the classes that only a server's response would load are loaded by name.
 *
 * <p>Runs on the main thread.
 */
final class Rehearsal {
    private static final String HOST = "127.0.0.1";
    private static final String CLASS_SUFFIX = ".class";

    private static final Terminal SILENT = new Terminal(
            InputStream.nullInputStream(),
            new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8),
            new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8),
            Map.of());

    private Rehearsal() {}

    /**
     * Loads the classes and exits.
     *
     * @param args a scratch directory, which the caller removes
     * @throws IOException if a jar cannot be read, or the directory cannot be written
     */
    public static void main(final String[] args) throws IOException, URISyntaxException {
        final Path directory = Path.of(args[0]);
        new Preloader().run();
        Fencegate.run(SILENT, "--help");
        Fencegate.run(SILENT, "leases", "--print-config", "--dir=" + directory);
        for (final Class<?> type : List.of(
                Fencegate.class,
                Terminal.class,
                FencegateClient.class,
                WireLimits.class,
                HostAddresses.class,
                Grant.class,
                Aeron.class)) {
            loadFromJarOf(type, ".*");
        }
        loadFromJarOf(AeronCluster.class, "io/aeron/cluster/(client/|codecs/(Session|Admin|Challenge|NewLeaderEv)).*");
        try {
            runClientCommands(directory);
        } catch (final SocketException noLoopback) {
            // The archive then only lacks the classes of these commands.
            SILENT.printNotice(noLoopback.getMessage());
        }
        System.exit(0);
    }

    /** Runs the most common commands against sockets that never respond, and returns their exit codes. */
    static List<Integer> runClientCommands(final Path directory) throws IOException {
        try (DatagramSocket requests = new DatagramSocket(new InetSocketAddress(HOST, 0));
                DatagramSocket control = new DatagramSocket(new InetSocketAddress(HOST, 0))) {
            final String endpoint = HOST + ":" + requests.getLocalPort();
            final List<String> settings = List.of(
                    "client.timeout=100ms",
                    "client.sequencer.endpoints=0=" + endpoint,
                    "client.gateway.channel=aeron:udp?endpoint=" + endpoint + "|control=" + HOST + ":"
                            + control.getLocalPort());
            final String config = "--config=" + Files.write(directory.resolve("rehearsal.properties"), settings);
            final String dir = "--dir=" + directory;
            final String ticket = Ticket.format(new Grant("x", 1, 1, 1, 0));
            return List.of(
                    Fencegate.run(SILENT, "read", "x", config, dir),
                    Fencegate.run(SILENT, "write", "x", "--ticket", ticket, config, dir),
                    Fencegate.run(SILENT, "release", ticket, config, dir),
                    // Last, because it takes over the handling of signals.
                    Fencegate.run(SILENT, "acquire", "x", "--wait=0s", config, dir));
        }
    }

    /** Loads the classes whose paths match a regular expression from the jar that holds {@code type}. */
    private static void loadFromJarOf(final Class<?> type, final String paths) throws IOException, URISyntaxException {
        final Path path =
                Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
        if (!Files.isRegularFile(path)) {
            return;
        }
        try (JarFile jar = new JarFile(path.toFile())) {
            jar.stream()
                    .map(JarEntry::getName)
                    .filter(name -> name.endsWith(CLASS_SUFFIX) && !name.startsWith("META-INF"))
                    .filter(Pattern.compile(paths).asMatchPredicate())
                    .forEach(name -> load(name.substring(0, name.length() - CLASS_SUFFIX.length())));
        }
    }

    private static void load(final String name) {
        try {
            Class.forName(name.replace('/', '.'), false, Rehearsal.class.getClassLoader());
        } catch (final ClassNotFoundException | LinkageError unloadable) {
            // The class is then only missing from the archive.
            return;
        }
    }
}
