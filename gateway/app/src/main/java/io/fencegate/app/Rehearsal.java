package io.fencegate.app;

import com.sun.net.httpserver.HttpServer;
import io.fencegate.app.output.Terminal;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Ticket;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.JournalIdentity;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/**
 * The training run for class data sharing: loads the classes that commands and servers need, so that the launcher can archive
 * them for a faster start. It prints the help, and runs commands that time out on sockets of its own.
 *
 * <p>One class that is missing from the archive can cost a command 50 ms, because the JVM opens jar after jar to find
 * it. So the classes that only a server or its response would load are loaded by name.
 *
 * <p>Runs on the main thread.
 */
final class Rehearsal {
    private static final String HOST = "127.0.0.1";
    private static final String CLASS_SUFFIX = ".class";

    private static final int FILE_LENGTH = 1 << 20;

    /** The entries of the class path that are loaded by name. */
    private static final Pattern LOADED = Pattern.compile("(io/fencegate/.*|io/aeron/.*"
            + "|org/agrona/(collections/|concurrent/)?[^/]*"
            + "|io/netty/(bootstrap|buffer|channel(/nio)?|handler/ssl|internal/tcnative|util(/concurrent|/internal)?)/[^/]*"
            + "|tools/jackson/databind/node/[^/]*"
            + "|io/prometheus/metrics/(config|exporter|expositionformats)/.*)[.]class");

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
    public static void main(final String[] args) throws IOException {
        final Path directory = Path.of(args[0]);
        new Preloader().run();
        Fencegate.run(SILENT, "--help");
        Fencegate.run(SILENT, "leases", "--print-config", "--dir=" + directory);
        for (final String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            loadFromJar(Path.of(entry));
        }
        tryServerLibraries(directory);
        try {
            runClientCommands(directory);
        } catch (final SocketException noLoopback) {
            // The archive then only lacks the classes of these commands.
            SILENT.printNotice(noLoopback.getMessage());
        }
        System.exit(0);
    }

    private static void tryServerLibraries(final Path directory) {
        try {
            useServerLibraries(directory);
        } catch (final GeneralSecurityException | IOException | RuntimeException | LinkageError unusable) {
            // As on a full disk. The archive then only lacks the classes of these libraries.
            SILENT.printNotice(unusable.toString());
        }
    }

    /** Runs the code of which a server needs only a small part: Chronicle, JNR, Logback and the JDK's TLS. */
    static void useServerLibraries(final Path directory) throws GeneralSecurityException, IOException {
        final SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(true);
        engine.beginHandshake();
        HttpServer.create().stop(0);
        // This fails if the cache was deleted meanwhile, which the journal would create again.
        final Path journal = Files.createDirectory(directory.resolve("journal"));
        JournalIdentity.declare(new JournalConfig(journal, FILE_LENGTH, 0, FILE_LENGTH), Floor.NOTHING_LOST);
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
                    Fencegate.run(SILENT, "release", ticket, "--json", config, dir),
                    // Last, because it takes over the handling of signals.
                    Fencegate.run(SILENT, "acquire", "x", "--wait=0s", config, dir));
        }
    }

    private static void loadFromJar(final Path path) throws IOException {
        if (!Files.isRegularFile(path)) {
            return;
        }
        try (JarFile jar = new JarFile(path.toFile())) {
            jar.stream()
                    .map(JarEntry::getName)
                    .filter(LOADED.asMatchPredicate())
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
