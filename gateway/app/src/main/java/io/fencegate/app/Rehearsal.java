package io.fencegate.app;

import io.fencegate.app.cli.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.jar.JarFile;

/**
 * The training run for class data sharing: loads the classes that short commands need, so that the launcher can archive
 * them for a faster start. It prints the help, runs two commands that time out, and changes nothing.
 *
 * <p>Runs on the main thread.
 */
final class Rehearsal {
    /** One class from each jar that is loaded completely. */
    private static final Class<?>[] ONE_CLASS_PER_JAR = {
        Fencegate.class,
        io.fencegate.client.FencegateClient.class,
        io.fencegate.codecs.WireLimits.class,
        io.fencegate.core.grant.Grant.class,
    };

    private Rehearsal() {}

    /**
     * Loads the classes and exits.
     *
     * @throws IOException if a jar cannot be read
     */
    public static void main(final String[] args) throws IOException, URISyntaxException {
        final Terminal silent = new Terminal(
                InputStream.nullInputStream(),
                new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8),
                new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8),
                Map.of());
        Fencegate.run(silent, "--help");
        Fencegate.run(silent, "leases", "--print-config");
        // Port 9 is the discard port, so no Fencegate server responds.
        Fencegate.run(silent, "leases", "--sequencer", "0=localhost:9", "--timeout", "200ms");
        Fencegate.run(silent, "read", "x", "--gateway", "aeron:udp?endpoint=localhost:9", "--timeout", "200ms");
        for (final Class<?> type : ONE_CLASS_PER_JAR) {
            loadAll(type.getProtectionDomain().getCodeSource().getLocation().toURI());
        }
        System.exit(0);
    }

    private static void loadAll(final URI location) throws IOException {
        final Path path = Path.of(location);
        if (!path.toFile().isFile()) {
            return;
        }
        try (JarFile jar = new JarFile(path.toFile())) {
            jar.stream()
                    .map(entry -> entry.getName())
                    .filter(name -> name.endsWith(".class") && !name.startsWith("META-INF"))
                    .forEach(name -> load(name.substring(0, name.length() - ".class".length())));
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
